package sm_test

import (
	"testing"

	"raftscope/sm"
)

func TestParkedMachineContinues(t *testing.T) {
	tracker, k, _ := newTracker(true)
	b := tracker.Buffer("n1", 1)
	m := b.Born(job, start, 0, "", "")
	tracker.Flush()
	if _, ok := m.Park(); ok {
		t.Error("an open machine was parked")
	}

	m.Move(done)
	if _, ok := m.Park(); ok {
		t.Error("a machine was parked before its flush")
	}

	tracker.Flush()
	p, ok := m.Park()
	if !ok {
		t.Fatal("a finished machine was not parked")
	}

	b.Unpark(p, job).Move(busy)
	tracker.Flush()
	wantLines(t, k.events[2:], "0 n1/1 move #1<0 2>1 |||0")
}

func TestParkNoMachine(t *testing.T) {
	tracker, _, _ := newTracker(true)
	var none *sm.Machine
	p, ok := none.Park()
	if m := tracker.Buffer("n1", 1).Unpark(p, job); ok || m != nil {
		t.Errorf("got ok=%v and machine %v, want neither", ok, m)
	}
}
