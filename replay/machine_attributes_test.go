package replay_test

import (
	"math/rand/v2"
	"testing"

	"raftscope/replay"
	"raftscope/sm"
)

// Long machines have an index, and short ones are scanned. Both must agree with reading all events, in any order of questions.
func TestNewestEventOfALongMachine(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	keys := []string{"often", "often", "often", "often", "sometimes", "rarely"}

	h := newHistory(t)
	node := h.start("n1", 1, 1)
	for i := range 500 {
		h.Wait(1000)
		switch {
		case i%140 == 50:
			h.Move(node, "candidate")
		case i%140 == 60:
			h.Move(node, "follower")
		default:
			h.Attr(node, keys[r.IntN(len(keys))], int64(i))
		}
	}

	run := h.timeline()
	machine := run.Machine(node)
	for range 300 {
		first := machine.BornEvent() + 1
		m := run.At(first + r.IntN(run.Events()-first+1)).Of(machine)

		moves := m.Moves()
		if last := moves[len(moves)-1]; m.State() != last.State || m.Since() != last.At {
			t.Fatalf("after %d events: %s since %d, expected %+v", len(m.Events()), m.StateName(), m.Since(), last)
		}
		for _, key := range append(keys, "never") {
			got, ok := m.Attr(key)
			if want, exists := attrAmongAll(run, m, key); got != want || ok != exists {
				t.Fatalf("after %d events: %s is %v (%t), expected %v (%t)", len(m.Events()), key, got, ok, want, exists)
			}
		}
	}
}

func attrAmongAll(run *replay.Timeline, m replay.MachineView, key string) (v replay.Value, ok bool) {
	for _, position := range m.Events() {
		if e := run.Event(int(position)); e.Type == sm.Attributed && e.Key == key {
			v = replay.Value{Num: e.Num}
			ok = true
		}
	}
	return v, ok
}
