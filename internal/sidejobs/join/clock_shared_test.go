package join

import (
	"testing"
	"time"

	"raftscope/engine/record/calls"
)

// Messages that are slow in one direction mislead a fit, and n3 has none at all.
func TestOneProcessNeedsNoFit(t *testing.T) {
	for _, clockOfN3 := range []string{"shared", "other"} {
		w := newWorld(t, 1, "n1", "n2", "n3")
		w.there = 20 * ms
		n1, n2, n3 := w.start(0, 0, 3*sec), w.start(1, 3*ms, 3*sec), w.start(2, 7*ms, 3*sec)
		for p, name := range map[*proc]string{n1: "shared", n2: "shared", n3: clockOfN3} {
			p.add(p.born, calls.Clock{Name: name, Start: time.Hour + p.born})
		}
		w.lead(n1, 2, 10*ms, 2*sec, 50*ms, n2)

		r := open(t, w.files()...)
		var off time.Duration
		for step, err := range r.Steps(t.Context()) {
			if err != nil {
				t.Fatal(err)
			}
			if c, ok := step.Call.(calls.Receive); ok {
				off = max(off, (time.Duration(step.At) - w.times[c.Op]).Abs())
			}
		}

		isShared := clockOfN3 == "shared"
		if (off == 0) != isShared || (serverOf(r, n2).Margin == 0) != isShared || (serverOf(r, n3).ClockOf != "") != isShared {
			t.Errorf("%s: the times are off by %v, and the servers are %+v", clockOfN3, off, r.Servers())
		}
	}
}
