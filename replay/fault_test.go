package replay_test

import (
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/sm"
)

func TestFaults(t *testing.T) {
	s := recordertest.New()
	for _, line := range []string{"write n1 set x 1", "cut n1 | n2", "heal", "disk n1 full", "disk n1 heal", "crash n2", "restart n2", ""} {
		s.Add(sm.Event{Type: sm.Command, Text: line})
	}
	tl := build(t, [][]sm.Event{s.Events})
	var got []string
	for _, i := range tl.At(5).Faults() {
		got = append(got, tl.Event(int(i)).Text)
	}
	if len(got) != 2 || got[0] != "cut n1 | n2" || got[1] != "disk n1 full" || len(tl.View().Faults()) != 3 {
		t.Errorf("faults %q, and %d in the whole run", got, len(tl.View().Faults()))
	}
}
