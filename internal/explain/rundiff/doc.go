// Package rundiff compares two runs side by side.
//
// It begins with what went wrong in each, what made writes slower, and the table of periods of each run with trouble.
// Then it finds the moment at which they part, and compares what clients were told, the entries and the leaders.
// Files are compared whole, and branches over the time that both have: see span.go.
// It never aligns messages or disk operations: one retry, or another leader, shifts them all.
//
//	d, err := rundiff.Of(ctx, rundiff.NamedRun{Name: "a.rsc", View: a}, rundiff.NamedRun{Name: "b.rsc", View: b})
//	if err == nil && !d.Same() {
//		fmt.Print(d.Text(80, "To list all differences, add --json."))
//	}
package rundiff
