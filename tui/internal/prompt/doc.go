// Package prompt edits, parses and completes the line at the cockpit's prompt. It draws nothing.
//
// The table of the cockpit's commands is in package tui, and the parser gets it as a parameter:
//
//	all, err := prompt.ParserOf(timeline, verbs...).Line(1, "filter kind:append ; run until idle")
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - line: editing the line, breaking it into rows, and keeping earlier lines
//   - parse: splitting a line into commands, and escaping and expanding file names
//   - read: the arguments of the cockpit's own commands
//   - complete: what the grammar accepts at the cursor, with names from the run and the best words first
package prompt
