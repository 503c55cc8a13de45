package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

const n1Replicates = "cluster leader=n1 TrailingLogs=2\nrun until leader ; write n1 set a 1 wait ; run until idle ; "

func TestLackOf(t *testing.T) {
	const (
		write    = " ; write n1 set x 1 ; advance 200ms"
		full     = "disk n3 full" + write + " ; advance 3s"
		backlog  = "crash n3 ; write n1 set a 1 x10 wait ; snapshot n1 wait ; "
		reelects = " ; advance 500ms ; transfer n2 wait ; run until leader n2 ; hold append-rpc n1>n3 ; transfer n1 wait ; run until leader n1 ; advance 20ms"
	)
	for i, c := range []struct {
		commands string
		want     facts.LackCause
	}{
		{"advance 1ms", facts.NoLack},
		{full, facts.LackFailure},
		{full + " ; cut n3", facts.LackCut},
		{full + " ; cut n3 ; heal", facts.LackFailure},
		{"freeze n1", facts.LackLeaderFrozen},
		{"crash n1", facts.LackLeaderDown},
		{"hold append-rpc n1>n3" + write, facts.LackAnswer},
		{"delay append n3 by=300ms" + write, facts.LackBusyDisk},
		{"drop append-rpc n1>n3" + write, facts.LackLost},
		{backlog + "fail restore n1 ; restart n3 ; advance 2s", facts.LackUnreadableSnapshot},
		{"fail append-rpc all>n3" + write, facts.LackFailure},
		{"fail append n3" + write + reelects, facts.LackAnswer}, // the failures have ended with their term
	} {
		t.Run(c.commands, func(t *testing.T) {
			tier.SlowIf(t, !tier.Has(i))
			if got := facts.LackOf(scenariotest.Lines(t, n1Replicates+c.commands).View(), "n1", "n3"); got.Cause != c.want {
				t.Errorf("got the cause %d, want %d", got.Cause, c.want)
			}
		})
	}
}

func TestSnapshotOnItsWayIsNoBusyDisk(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1 TrailingLogs=2 snapshot-size=200MB bandwidth=800Mbit\n"+
		"run until leader ; crash n3 ; write n1 set a 1 x10 wait ; snapshot n1 wait ; restart n3 ; "+
		"run until kind:snapshot node:n3 ; advance 1500ms").View()
	if got := facts.LackOf(v, "n1", "n3").Cause; got != facts.LackSnapshot {
		t.Errorf("got the cause %d", got)
	}
}

func TestRefusalOfARunningNode(t *testing.T) {
	for commands, want := range map[string]catalog.DisconnectCause{
		"advance 1ms":                      catalog.PeerDown,
		"restart n3":                       catalog.PeerRestarted,
		"address n3 10.0.0.9 ; restart n3": catalog.PeerUnknown,
	} {
		v := scenariotest.Lines(t, n1Replicates+"crash n3 ; "+commands+" ; write n1 set x 1 ; advance 20ms").View()
		request := facts.FailuresOf(v, "n1", "n3").Last
		if got := facts.TripOf(v, request).Request; got.Fate != facts.ReceiverDown || got.Refusal != want {
			t.Errorf("%s: got %+v, want the refusal %d", commands, got, want)
		}
	}
}
