// Package inspect gives the fields of a machine or a node at one moment, and a node's data. The cockpit's inspector and
// the command print both show them. Everything is derived from events, so looking never changes a run.
//
// It also writes the output of the command print, for scenarios and for the cockpit.
//
//	err := printout.Printer{View: v}.Print(ctx, w, grammar.Print{What: grammar.PrintNodes})
package inspect
