// Package inspect gives the fields of a machine or a node at one moment, and a node's data. The cockpit's inspector and
// the command print both show them. Everything is derived from events, so looking never changes a run.
//
// [Machine] and [Node] list the fields. A [Printer] writes the output of print, for scenarios and for the cockpit:
//
//	err := inspect.Printer{View: v}.Print(ctx, w, grammar.Print{What: grammar.PrintNodes})
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - field: a name with its value, and tables of fields
//   - machine: the fields of an operation or a message
//   - node: the fields of a node, with its vote, its timers and its settings
//   - data: the contents of a node's state machine
//   - print: the output of the command print
package inspect
