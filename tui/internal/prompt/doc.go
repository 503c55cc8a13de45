// Package prompt edits, parses and completes the line at the cockpit's prompt. It draws nothing.
//
// The table of the cockpit's commands is in package tui, and the parser gets it as a parameter:
//
//	all, err := prompt.ParserOf(timeline, verbs...).Line(1, "filter kind:append ; run until idle")
package prompt
