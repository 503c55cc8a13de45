// Package prompt edits the line at a prompt and keeps the history of earlier lines, in a file.
// It does not draw, and does not know what a line means.
//
// It also reads what you type at the cockpit's prompt: it splits and joins lines, and reads the arguments of the
// cockpit's own commands.
//
// It does not know which commands there are. Their table is in package tui, and the parser gets it as a parameter:
//
//	all, err := command.ParserOf(timeline, verbs...).Line(1, "filter kind:append ; run until idle")
//
// It also completes what you type at the prompt.
//
// The parser of the grammar reads the line up to the cursor, and says what it accepts there. This
// package adds the names from the run, such as machines and keys, and puts the best words first.
//
//	r := complete.Complete("run until le", 12, complete.Scope{Parser: command.ParserOf(t), View: t.View()})
package prompt
