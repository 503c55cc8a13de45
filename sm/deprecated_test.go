package sm_test

import (
	"errors"
	"testing"

	"raftscope/sm"
)

func TestBufferNodeAndLife(t *testing.T) {
	tr, _, _ := newTracker(true)
	if b := tr.Buffer("n2", 3); b.Node() != "n2" || b.Life() != 3 {
		t.Errorf("got %s/%d, want n2/3", b.Node(), b.Life())
	}
	var b *sm.Buffer
	if b.Node() != "" || b.Life() != 0 {
		t.Errorf("a nil buffer is %s/%d", b.Node(), b.Life())
	}
}

func TestAbandon(t *testing.T) {
	tr, k, _ := newTracker(false)
	b := tr.Buffer("n1", 1)
	m := b.Born(job, start, 0, "", "")
	m.Abandon()
	b.AbandonAll() // finds nothing open
	m.Move(busy)
	(*sm.Machine)(nil).Abandon()
	flush(t, tr)
	wantLines(t, k.events[1:3],
		"0 n1/1 abandon #1<0 0>0 |||0",
		"0 n1/1 violation #1<0 0>0 ||moved start > busy after it was abandoned|0",
	)
}

func TestInvariant(t *testing.T) {
	tr, k, _ := newTracker(false)
	m := tr.Buffer("n1", 1).Born(job, start, 0, "", "")
	m.Invariant(func(s sm.State) error {
		if s == busy && m.State() == busy { // State would block if a lock were held
			return errors.New("too busy")
		}
		return nil
	})
	m.Move(busy)
	m.Move(done)
	m.Invariant(nil)
	m.Move(busy)
	(*sm.Machine)(nil).Invariant(nil)
	flush(t, tr)
	wantLines(t, k.events[1:],
		"0 n1/1 move #1<0 0>1 |||0",
		"0 n1/1 violation #1<0 0>0 ||broke its invariant after the move to busy: too busy|0",
		"0 n1/1 violation #1<0 0>0 ||broke its invariant before the move to DONE: too busy|0",
		"0 n1/1 move #1<0 1>2 |||0",
		"0 n1/1 move #1<0 2>1 |||0",
	)
}
