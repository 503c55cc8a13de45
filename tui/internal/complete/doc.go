// Package complete completes what you type at the prompt.
//
// The parser of the grammar reads the line up to the cursor, and says what it accepts there. This
// package adds the names from the run, such as machines and keys, and puts the best words first.
//
//	r := complete.Complete("run until le", 12, complete.Scope{Parser: command.ParserOf(t), View: t.View()})
package complete
