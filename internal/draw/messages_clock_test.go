//go:build slow

package draw

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

// TestMessagesTime checks that time never runs backwards, neither between the lanes nor in the words of one.
func TestMessagesTime(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"truncation", "message-faults", "freeze", "stress"} {
		t.Run(name, func(t *testing.T) {
			run := scenariotest.Run(t, name)
			p := newMessages(run.View(), 0, run.Now(), Options{})
			last := 0.0
			for i := range run.Events() {
				y := p.clock.height(run.Event(i).At)
				if y < last {
					t.Fatalf("event %d at %d is at height %f, above the one before it at %f", i, run.Event(i).At, y, last)
				}
				last = y
			}
			free := make([]float64, len(p.nodes))
			for _, n := range p.notes {
				if n.y < free[n.lane] || n.y < p.clock.height(n.At) {
					t.Errorf("%q at %d is at height %f, but its lane is taken up to %f", n.Text, n.At, n.y, free[n.lane])
				}
				free[n.lane] = n.y + noteHeight
			}
		})
	}
}
