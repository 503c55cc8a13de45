//go:build slow

package engine

import (
	"math"
	"testing"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

// Asking the session and decoding its answer must leave no trace in the run.
func TestBorrowingDrawsEqually(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	windowtest.Tiny(t, 1000)

	const cluster = "cluster SnapshotInterval=3s SnapshotThreshold=20"
	never := protocol.FormatTrap(peek.ExecutionPoint{Events: math.MaxInt32, At: math.MaxInt64})
	borrows := start(t, cluster, SessionOptions{})
	builds := start(t, cluster, SessionOptions{trap: never}) // a process for Delve has no lender

	for _, line := range []string{
		"run until leader ; client rate=10 set=1 ; advance 20s ; truncate",
		"advance 20s ; finish exec@2 ; advance 3s",
		"break violation ; advance 5s",
	} {
		do(t, borrows, line)
		do(t, builds, line)
		if got, want := outcomeOf(borrows), outcomeOf(builds); got != want {
			t.Fatalf("after %s: got %+v, want %+v", line, got, want)
		}
	}
	if got, all := borrows.Status().Built, builds.Status().Built; got > all/2 {
		t.Errorf("the cluster has built %d of %d events", got, all)
	}
}

// The write is acknowledged before the events that the cluster skips, and lost after them.
func TestBorrowedRulesKnowThePast(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 500)
	s := start(t, "cluster leader=n1", SessionOptions{})
	do(t, s,
		"run until leader ; advance 1s ; cut n1 | n2 n3 ; cut n2 | n3",
		"corrupt raft n1 commitment.matchIndexes[n2]=3 ; write n1 set x 1 wait",
		"advance 2s ; client rate=60 set=1 ; advance 30s ; client stop",
		"heal n2 | n3 ; run until violation leader-completeness",
	)

	if s.Stop() == nil {
		t.Error("the violation came too early")
	}
	if built, all := s.Status().Built, s.Timeline().Events(); built > all/2 {
		t.Errorf("the cluster has built %d of %d events", built, all)
	}
}
