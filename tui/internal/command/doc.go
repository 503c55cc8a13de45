// Package command reads what you type at the cockpit's prompt: it splits and joins lines, and reads the arguments of the
// cockpit's own commands.
//
// It does not know which commands there are. Their table is in package tui, and the parser gets it as a parameter:
//
//	all, err := command.ParserOf(timeline, verbs...).Line(1, "filter kind:append ; run until idle")
package command
