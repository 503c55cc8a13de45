//go:build slow

package tree_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/pages"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
)

// withPages returns the tree of a store call, once the work in the background is done.
func withPages(t *testing.T, v replay.View, op replay.MachineView) (*tree.Tree, *pane.Scene) {
	view, s := tree.New(), scene(v, op.Machine)
	s.Pages = new(pane.TransactionFinder)
	t.Cleanup(s.Pages.Close)
	if first := draw(view, s, 80, 12); !strings.Contains(first, "store calls on a scratch file: 0%") {
		t.Errorf("the first frame has no progress:\n%s", first)
	}

	for step := view.Scan(s); step.Of != nil; step = view.Scan(s) {
		if err := step.Run(t.Context())(); err != nil {
			t.Fatal(err)
		}
		s.Scanned++
	}
	return view, s
}

func TestEveryStepCanBeSeen(t *testing.T) {
	tier.Slow(t)
	large := " set big " + strings.Repeat("v", 900) + " x40"
	v := scenariotest.Lines(t, `cluster leader=n1 TrailingLogs=5
		run until leader ; advance 100ms
		cut n1 ; write n1`+large+` ; run until leader n2 or leader n3
		write leader`+large+` ; advance 100ms ; heal ; advance 3s
		snapshot n1 wait`).View()

	unfolded := 0
	for _, kind := range []*sm.Kind{catalog.Append, catalog.Truncate, catalog.Compact, catalog.Meta} {
		for _, height := range []int{6, 12, 30} {
			op := v.Newest(kind, "n1")
			view, s := withPages(t, v, op)
			seen := draw(view, s, 80, height)
			if height >= 12 && !strings.Contains(seen, "durable from here on") {
				t.Errorf("%s does not fit into %d rows:\n%s", op.Name(), height, seen)
			}

			for range 80 {
				press(view, s, pane.Down)
				if view.IsOnFold() {
					press(view, s, pane.Open)
					unfolded++
				}
				seen += draw(view, s, 80, height)
			}
			seen = strings.Join(strings.Fields(seen), " ")
			for _, r := range pages.SectionOf(v, op, s.Pages.Known(v, op), false).Rows {
				if want := r.Pages + " " + r.What; !strings.Contains(seen, want) {
					t.Errorf("%s in %d rows never shows %q", op.Name(), height, want)
				}
			}
		}
	}
	if unfolded == 0 {
		t.Error("no pages have shared a row")
	}
}
