package copies_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/blame"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// obstacle is a fault that keeps entries from n3.
type obstacle struct {
	commands string
	blamed   string           // a part of the event that stands for it
	cause    facts.LackCause  // if that lasts, or else nothing
	wait     latency.Resource // of the replication
}

var crash = obstacle{"crash n3", "CRASHED", facts.LackDown, latency.OnDown}

var obstacles = []obstacle{
	crash,
	{"stop n3", "stop n3", facts.LackDown, latency.OnDown},
	{"crash n3 ; address n3 10.0.0.9 ; restart n3", "address n3", facts.LackAddress, latency.OnAddress},
	{"freeze n3", "freeze n3", facts.LackFrozen, latency.OnFreeze},
	{"cut n3", "cut n3", facts.LackCut, latency.OnCut},
	{"cut n1 > n3", "cut n1", facts.LackCut, latency.OnCut},
	{"cut n3 > n1", "cut n3", facts.LackCut, latency.OnCut},
	{"bandwidth n1>n3 1Kbit", "bandwidth", facts.LackOversized, latency.OnBandwidth},
	{"hold append n3", "hold append n3", facts.LackBusyDisk, latency.OnDisk},
	{"delay append n3 by=3s", "delay append n3", facts.LackBusyDisk, latency.OnDisk},
	{"hold fsm n3", "hold fsm n3", facts.LackFullQueue, latency.OnFullQueue},
	{"disk n3 full", "", facts.NoLack, latency.OnDisk},
	{"fail append n3", "", facts.NoLack, latency.OnDisk},
	{"drop append-rpc n1>n3", "", facts.NoLack, latency.OnRPCTimeout},
	{"drop append-rpc n1>n3 answers", "", facts.NoLack, latency.OnRPCTimeout},
	{"hold append-rpc n1>n3", "", facts.NoLack, latency.OnNetwork},
	{"fail append-rpc n1>n3", "", facts.NoLack, latency.OnBackoff},
}

// TestExplanationsAgreeOnAnyPair injects two obstacles one after the other, under load.
func TestExplanationsAgreeOnAnyPair(t *testing.T) {
	tier.SlowSweep(t)
	for i := range len(obstacles) * len(obstacles) {
		first, second := obstacles[i/len(obstacles)], obstacles[i%len(obstacles)]
		needsRunningNode := slices.Contains([]facts.LackCause{facts.LackDown, facts.LackAddress, facts.LackFrozen}, second.cause)
		if first == second || first.cause == facts.LackDown && needsRunningNode {
			continue
		}

		t.Run(first.commands+" ; "+second.commands, func(t *testing.T) {
			tier.SampleFew(t, i)
			t.Parallel()
			script := fmt.Sprintf("cluster leader=n1 nodes=%d seed=%d\nrun until leader ; client rate=100 set=1 ; advance 200ms\n"+
				"%s ; advance 2s\n%s ; advance 2s", 3+2*(i%3), i+1, first.commands, second.commands)
			end := scenariotest.Breaking(t, script).View()
			for at := sm.Time(0); at < end.Now(); at += sm.Time(100 * time.Millisecond) {
				checkAgreement(t, facts.ViewAt(end, at), first, second)
			}
		})
	}
}

func checkAgreement(t *testing.T, v replay.View, pair ...obstacle) {
	lack := facts.LackOf(v, "n1", "n3")
	if !lack.Cause.Lasts() || lack.Cause == facts.LackDeadlock || v.NewestLeader() != "n1" {
		return
	}

	if lack.Cause == facts.LackDown { // raft also panics by itself, when it restarts on a full disk
		pair = append(pair, crash)
	}

	var blamed []string
	for _, position := range blame.Follower(v, "n3") {
		blamed = append(blamed, v.Timeline().Describe(position, false))
	}
	isBlamedCause := func(o obstacle) bool {
		return o.cause == lack.Cause && strings.Contains(strings.Join(blamed, "\n"), o.blamed)
	}
	if !slices.ContainsFunc(pair, isBlamedCause) {
		t.Errorf("at %v, with cause %d: %q are to blame", v.Now(), lack.Cause, blamed)
	}

	// The last stretch of a wait ends with the view, so a cause that begins at that time has none yet.
	if facts.LackOf(facts.ViewAt(v, v.Now()-1), "n1", "n3").Cause != lack.Cause {
		return
	}
	got := latency.PendingPeer(v, "n1", "n3").Cause
	if !mayWaitFor(got.Resource, lack, pair) {
		t.Errorf("at %v, with cause %d: the replication waits for %s", v.Now(), lack.Cause, got.Awaited())
	}
}

// mayWaitFor says what the time of a replication can go to. While requests get through, each try meets any of the obstacles.
func mayWaitFor(r latency.Resource, lack facts.FollowerLack, pair []obstacle) bool {
	if lack.Cause.Separates() {
		return slices.ContainsFunc(pair, func(o obstacle) bool { return o.wait == r && o.cause == lack.Cause })
	}

	isPartOfAnyTry := r == latency.OnReplication || r == latency.OnNetwork || r == latency.OnBackoff
	return isPartOfAnyTry || slices.ContainsFunc(pair, func(o obstacle) bool { return o.wait == r })
}
