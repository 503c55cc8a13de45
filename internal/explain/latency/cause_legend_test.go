package latency_test

import (
	"slices"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
)

func TestLegendFollowsTheFaults(t *testing.T) {
	v := scenariotest.Lines(t, `cluster leader=n2
run until leader ; run until idle
hold fsm n3 ; clear 1
delay disk n2 by=90ms ; write n2 set a "rule 1" wait ; clear 2
hold truncate n1`).View()

	var path, hits latency.RuleLegend
	path.AddPath(latency.Path(v, v.LastExec().Machine))
	hits.AddHits(v, 0)

	got := slices.Concat(path.Lines(v), hits.Lines(v))
	want := []string{"rule 2: delay disk n2 by=90ms", "rule 2: delay disk n2 by=90ms"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
