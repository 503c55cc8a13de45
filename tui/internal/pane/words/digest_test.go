package words

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
)

func TestDigestHasOneLineForAThaw(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 100ms; freeze n2; advance 10ms; thaw n2; advance 10ms")
	var d notableEvents
	d.read(run.View())

	thawed := run.View().Now() - 10e6
	lines := 0
	for _, i := range d.events {
		if run.Event(i).At == thawed {
			lines++
		}
	}
	if lines != 1 {
		t.Errorf("got %d lines, want 1", lines)
	}
}
