//go:build slow

package facts_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestAccountHasTheCourseOfEachCopy(t *testing.T) {
	tier.Slow(t)
	type kinds = []facts.SetbackKind
	const write = " ; write n1 set x 1 ; advance 200ms"
	for _, c := range []struct {
		commands, node, reached string
		setbacks                kinds
	}{
		{"advance 1ms" + write, "n3", "arrived stored confirmed committed applied", nil},
		{"cut n1 > n3" + write, "n3", "", kinds{facts.Undelivered}},
		{"cut n3 > n1" + write, "n3", "arrived stored", kinds{facts.AnswerLost}},
		{"hold append n3" + write, "n3", "arrived", kinds{facts.SlowWrite}},
		{"disk n3 full" + write, "n3", "arrived", kinds{facts.DiskError}},
		{"crash append n1 before count=1" + write, "n1", "arrived", kinds{facts.CrashedWriting}},
		{"cut n3 for=8s ; advance 8100ms" + write, "n3", "", kinds{facts.NotSent}},
		{"fail fsm n3 count=1" + write, "n3", "arrived stored confirmed committed applied", kinds{facts.FailedApply}},
		{"cut n1 for=4s ; fail truncate n1 count=1" + write + " ; advance 9s", "n1", "arrived stored removed", kinds{facts.FailedRemoval}},
		{"reload TrailingLogs=0" + write + " ; snapshot n1 wait ; advance 1s", "n1", "arrived stored committed applied", nil},
		{"reload TrailingLogs=0 ; cut n3 for=400ms" + write + " ; snapshot n1 wait ; advance 3s", "n3", "stored applied", kinds{facts.Undelivered}},
	} {
		v := scenariotest.Lines(t, "cluster leader=n1 retransmit=off\nrun until leader ; advance 200ms ; run until idle\n"+c.commands).View()
		row := facts.AccountOf(v, v.Outcome(v.LastExec().Machine).Entry).On(c.node)

		var reached []string
		names := strings.Fields("arrived stored confirmed committed applied removed")
		for i, m := range []facts.Milestone{row.Arrived, row.Stored, row.Confirmed, row.Committed, row.Applied, row.Removed} {
			if m.Reached {
				reached = append(reached, names[i])
			}
		}
		var setbacks kinds
		for _, s := range row.Setbacks {
			setbacks = append(setbacks, s.Kind)
		}
		if strings.Join(reached, " ") != c.reached || !slices.Equal(setbacks, c.setbacks) {
			t.Errorf("%s: %s has %q and the setbacks %v, want %q and %v", c.commands, c.node, reached, setbacks, c.reached, c.setbacks)
		}
	}
}
