package copies_test

import (
	"testing"

	"raftscope/internal/testing/scenariotest"
)

// The leader no longer counts a node that it has removed, whatever that had stored.
func TestRemovedNodeContradictsNoLeader(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader ; write n1 set x 1 wait ; run until idle ; "+
		"crash n3 ; forge n3 empty ; remove n3 wait ; advance 1s").View()
	for _, l := range v.LogViews() {
		if len(l.Differences) > 0 {
			t.Errorf("%s: %s", l.Node.Name, l.Differences[0].Text)
		}
	}
}
