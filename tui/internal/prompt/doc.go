// Package prompt edits, parses and completes the line at the cockpit's prompt. It draws nothing.
//
//   - line.go edits the line, and line_layout.go breaks it into rows.
//   - history.go keeps earlier lines.
//   - split.go splits a line into commands, and read*.go read the arguments of the cockpit's own commands.
//   - filenames.go adds escapes to a path of Windows, so that the parser can read it.
//   - complete*.go ask the grammar what it accepts at the cursor. They add names from the run, and put the best words first.
//
// The table of the cockpit's commands is in package tui, and the parser gets it as a parameter:
//
//	all, err := prompt.ParserOf(timeline, verbs...).Line(1, "filter kind:append ; run until idle")
package prompt
