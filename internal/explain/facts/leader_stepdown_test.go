//go:build slow

package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestLastStepDown(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		options, commands string
		want              facts.StepDownCause
	}{
		{"LeaderLeaseTimeout=300ms", "cut n1 | n2 n3", facts.LeaseExpired},
		{"", "transfer n3 wait", facts.HandedOver},
		{"", "demote n1 wait", facts.RemovedItself},
		{"", "remove n1 wait", facts.RemovedItself},
		{"", "fail append n1 count=1; write n1 set a 1 wait", facts.StoreError},
		{"PreVoteDisabled=true", "cut n3 | n1 n2; advance 4s; heal; run until node@n1 follower", facts.NewerAnswer},
		{"", "crash n1", facts.NodeCrashed},
		{"", "stop n1", facts.NodeStopped},
	} {
		v := scenariotest.Lines(t, "cluster leader=n1 "+c.options+"\nrun until leader; advance 200ms\n"+c.commands+"\nadvance 900ms").View()
		got, ok := facts.LastStepDown(v, "n1")
		if !ok || got.Cause != c.want || got.Term != 2 {
			t.Errorf("%s: got %+v, want cause %d", c.commands, got, c.want)
		}
		if c.want == facts.LeaseExpired && (got.Lease != 300e6 || len(got.Silent) != 2) {
			t.Errorf("lease %d, silent %v", got.Lease, got.Silent)
		}
		if early, ok := facts.LastStepDown(v.Timeline().At(got.Event), "n1"); ok {
			t.Errorf("%s: known before it happens: %+v", c.commands, early)
		}
	}
}
