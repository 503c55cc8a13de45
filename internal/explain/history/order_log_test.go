package history

import (
	"fmt"
	"testing"

	"raftscope/sm"
)

// In an overloaded cluster, each read waits while many writes pass. The order of the log must still decide within the budget.
func TestLateReadsCostLittle(t *testing.T) {
	const calls = 300
	for last, want := range map[string]bool{fmt.Sprint(calls - 1): true, noValue: true, "never-written": false} {
		s := newScript()
		var reads []sm.ID
		for range calls {
			reads = append(reads, s.begin("get x"))
		}
		for i := range calls {
			s.do(fmt.Sprint("set x ", i), fmt.Sprint(i))
		}
		s.do("del x", "")
		for i, read := range reads[:calls-1] {
			s.end(read, fmt.Sprint(calls-1-i%7))
		}
		s.end(reads[calls-1], last)

		h := Of(s.view(t))
		g := keyCheck{orderChecker: &orderChecker{left: 20 * calls}}
		for i := range h.Calls {
			h.Calls[i].index = uint64(i + 1)
			g.calls = append(g.calls, &h.Calls[i])
		}
		if got := g.explainedByLog(g.operations(open-1, nil)); got != want || g.left < 0 {
			t.Errorf("if the last read sees %s, the log explains all: %t, with %d steps left", last, got, g.left)
		}
	}
}
