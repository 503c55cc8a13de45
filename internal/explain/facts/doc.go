// Package facts answers questions about a moment of a run with values. Each answer is derived here once, and the other packages of
// explain only select and word it. A view may have its own threshold, but not its own measurement.
//
// The package has no sentences, so it must not import package human. Each file answers one question. Texts in the values come from
// the recording, and are not yet safe to print.
package facts
