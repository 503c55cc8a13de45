package facts_test

import (
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestOnlyTheStoredEntryIsACopy(t *testing.T) {
	for name, commands := range map[string]string{
		"writes in flight":           "hold append n2 ; hold append n3 ; write n1 set x 1 ; advance 50ms",
		"a later entry at its index": "cut n1 ; write n1 set x 1 ; advance 5s",
	} {
		v := scenariotest.Lines(t, "cluster"+settled+commands).View()
		if got := facts.SafetyOf(v, v.Entry("n1", 2, 3).Machine); got.Risk == facts.Safe || !slices.Equal(got.Holders, []string{"n1"}) {
			t.Errorf("%s: got %+v, want the only copy on n1", name, got)
		}
	}
}

func TestSnapshotCarriesWhatWasCommitted(t *testing.T) {
	tier.Slow(t)
	// n1 loses its first write to a snapshot, which ends with the second one. Then it leads again, and sends that snapshot to n5.
	v := scenariotest.Lines(t, "cluster nodes=5 TrailingLogs=0"+settled+"crash n5 ; cut n1 ; write n1 set x 1 ; advance 4s\n"+
		"write leader set y 2 wait ; snapshot leader wait ; advance 1s ; heal ; advance 12s ; transfer n1 ; advance 2s ; restart n5 ; advance 12s").View()
	for write, want := range map[int]int{1: 0, 2: 2} {
		if got := v.InstallsOf(v.Outcome(v.Exec(write).Machine).Entry); len(got) != want {
			t.Errorf("%d snapshots carry write %d, want %d", len(got), write, want)
		}
	}
}
