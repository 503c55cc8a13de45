package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestPowerCutLeavesMilestones(t *testing.T) {
	v := scenariotest.Breaking(t, "run until leader ; disk all nosync ; write leader set x 1 wait ; crash all power").View()
	p, _ := facts.ProgressOf(v, v.LastExec())
	if !p.Committed.Reached || !p.Applied.Reached || p.Safe.Reached || !p.HasLostMajority {
		t.Errorf("got %+v", p)
	}
}

// n1 has another entry 2/3 than n2 and n3, and leads in the end.
func TestTwinIsNeitherCopyNorLoss(t *testing.T) {
	v := scenariotest.Run(t, "forgotten-vote").View()
	p, _ := facts.ProgressOf(v, v.LastExec())
	_, stored, ok := v.Timeline().AtTime(p.Committed.At).CopyOn("n2", p.Entry).Entered(catalog.EntryStored)
	if !ok || p.Majority.At != stored {
		t.Errorf("the majority is not n2's write: %+v", p)
	}
	if facts.IsTakenBack(v, v, v.LastExec().Machine) {
		t.Error("a write on two of three nodes counts as lost")
	}
}
