// Package rundiff compares two runs side by side.
//
// It begins with what went wrong in each, what made writes slower, and the table of periods of each run with trouble.
// Then it finds the moment at which they part, and compares what clients were told, the entries and the leaders.
// Files are compared whole, and branches over the time that both have: see diff_span.go.
// It never aligns messages or disk operations: one retry, or another leader, shifts them all.
//
//	d, err := rundiff.Of(ctx, rundiff.NamedRun{Name: "a.rsc", View: a}, rundiff.NamedRun{Name: "b.rsc", View: b})
//	if err == nil && !d.Same() {
//		fmt.Print(d.Text(80, "To list all differences, add --json."))
//	}
//
// # Topics
//
// The name of each file begins with its topic:
//
//   - diff: the comparison of two runs, the time that it covers, and its verdict
//   - divergence: the first event in which the runs differ
//   - items: the calls, entries and leaders of each run, and how they are paired
//   - writes: how the writes of a branch are counted by their answers
//   - text: the comparison as text: the overview, and the lists of differences
//   - json: the comparison for programs
package rundiff
