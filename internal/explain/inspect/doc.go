// Package inspect gives the fields of a machine or a node at one moment, and a node's data. The cockpit's inspector and
// the command print both show them. Everything is derived from events, so looking never changes a run.
//
// [Machine] and [Node] list the fields. A [Printer] writes the output of print, for scenarios and for the cockpit:
//
//	err := inspect.Printer{View: v}.Print(ctx, w, grammar.Print{What: grammar.PrintNodes})
package inspect
