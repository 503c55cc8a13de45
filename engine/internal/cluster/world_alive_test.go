package cluster

import "testing"

// Work that grows with the run must say again and again that the process is alive.
func TestLongWorkIsAlive(t *testing.T) {
	inWorld(t, "cluster nodes=1", func(w *testWorld) {
		calls := 0
		count := func() { calls++ }
		w.alive, w.timeline.alive, w.nodes["n1"].alive = count, count, count
		w.do("run until leader", "write n1 set x 1 x1000", "advance 10s")
		for _, work := range []struct {
			line  string
			calls int
		}{
			{"run until idle", 2}, // one for each frame of the past
			{"crash n1; advance 1s; restart n1; advance 10ms", 2000},
			{"crash n1; recover n1", 3000},
		} {
			calls = 0
			if w.do(work.line); calls < work.calls {
				w.t.Errorf("%s: %d signs of life, expected at least %d", work.line, calls, work.calls)
			}
		}
	})
}
