package scenario_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/explore/random"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

var derivedSeeds = flag.Int("derived-seeds", 12, "how many random clusters TestDerivedInRandomRuns compares with raft")

// The probes compare their facts with raft after each instant. What readers derive from the events is compared at samples.
func TestDerivedInRandomRuns(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs cannot be repeated with the race detector")
	}
	compared := map[string]int{}
	for seed := range uint64(tier.Size(*derivedSeeds)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			err := random.Run(t.Context(), seed, time.Second, random.Options{Runs: true, Scenarios: true}, func(r random.Trial) {
				for i := range r.Run.Events() {
					if e := r.Run.Event(i); e.Key == catalog.AttrBroken {
						t.Errorf("event %d: %s", e.Seq, e.Text)
					}
				}
				if scenario.CompareVariables(t, r.Run, compared); t.Failed() {
					t.Log(r.Scenario)
				}
			})
			if err != nil {
				t.Fatal(err)
			}
		})
	}
	t.Log("comparisons: ", compared)
	for _, what := range []string{"configurations.latest", "configurations.committed", "commitIndex", "nextIndex", "matchIndexes"} {
		if compared[what] == 0 {
			t.Errorf("%s was never compared", what)
		}
	}
}
