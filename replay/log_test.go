package replay_test

import (
	"slices"
	"testing"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TestLogSpan compares the answers of the binary searches with a walk over whole logs, at every
// event.
func TestLogSpan(t *testing.T) {
	writing := 0
	for name, h := range map[string]*history{"truncated": truncated(t, false), "restarted": restarted(t)} {
		tl := h.timeline()
		for n := range tl.Events() + 1 {
			v := tl.At(n)
			for _, node := range append(v.Nodes(), "n7") {
				var want replay.LogSpan
				log := v.Log(node)
				got := v.LogSpan(node)
				want.Life, want.Compacted = v.Node(node).Life, got.Compacted
				for _, m := range log {
					_, index, _ := m.Position()
					if want.First == 0 {
						want.First = index
					}
					want.Last = index
					if v.Of(m).StateName() != catalog.Created {
						want.Stored = index
					} else {
						writing++
					}
				}
				if got != want {
					t.Fatalf("%s after %d events: span of %s is %+v, want %+v", name, n, node, got, want)
				}
				some := v.AppendLog(nil, node, 2, 4)
				if !slices.Equal(some, slices.DeleteFunc(log, func(m *replay.Machine) bool { _, i, _ := m.Position(); return i < 2 || i > 4 })) {
					t.Fatalf("%s after %d events: %s has %d entries from 2 to 4", name, n, node, len(some))
				}
			}
		}
	}
	if writing == 0 {
		t.Error("the histories show nothing that is being written")
	}
}

// TestPosition checks that only entries have a position, although requests are found by a number,
// too.
func TestPosition(t *testing.T) {
	tl := truncated(t, true).timeline()
	if term, index, ok := tl.View().Entry("n1", 2, 4).Position(); term != 2 || index != 4 || !ok {
		t.Errorf("entry at %d/%d, %t", term, index, ok)
	}
	if _, _, ok := tl.View().Exec(1).Position(); ok {
		t.Error("an exec has a position")
	}
}
