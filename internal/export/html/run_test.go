package html

import (
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/testing/scenariotest"
)

func TestRunHasIncidentsOfSurveyAndCensus(t *testing.T) {
	timeline := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; crash n3; write n2 set a 1 wait")
	b := builder{v: timeline.View(), t: timeline}
	n, err := b.readRun(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, kind := range []health.Kind{health.Down, health.FailedWrites} {
		if len(n.Of(kind)) != 1 {
			t.Errorf("got %d incidents of the kind %s, want 1", len(n.Of(kind)), kind)
		}
	}
}
