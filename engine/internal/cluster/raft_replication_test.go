package cluster

import (
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A follower that was cut off catches up after the leader's backoff. Unanswered requests have
// closed its connection.
func TestCutFollowerCatchesUp(t *testing.T) {
	inWorld(t, "cluster nodes=3 seed=1 start=off", func(w *testWorld) {
		w.do("timeouts n1 x0.5", "start all", "run until leader n1", "client rate=50 node=n1", "advance 1s",
			"cut n3 | n1 n2", "advance 2s", "heal", "advance 1s", "client stop", "run until logs equal")
		w.expect("leader n1", "last n3 >= 90", "count replication n1 stuck = 0")
	})
}

// A node that is restoring its snapshot is reachable but does not answer yet.
func TestRequestsWaitForRestore(t *testing.T) {
	inWorld(t, "cluster nodes=3 seed=1 start=off SnapshotInterval=1h", func(w *testWorld) {
		w.do("timeouts n1 x0.5", "start all", "run until leader n1", "write n1 set x 1 wait", "run until states equal", "snapshot n3 wait",
			"delay restore n3 by=5s", "crash n3", "restart n3", "advance 100ms", "write n1 set x 2 wait", "run until append-rpc@last FAILED")
		if reason, _, _ := w.Timeline().View().Newest(catalog.AppendRPC, "n1").Failure(); reason != "rpc timeout after 500ms" {
			t.Errorf("the request failed with %q", reason)
		}
		if !w.Timeline().View().Restoring("n3").Known() {
			t.Error("n3 is not restoring its snapshot")
		}
		w.do("run until states equal")
		w.expect("logs equal", "state n3 follower")
	})
}

// If a follower refuses entries while the leader sends more, raft can deadlock until another node
// leads. This does not happen in every run.
func TestReplicationStuck(t *testing.T) {
	tier.Slow(t)
	stuck := 0
	for _, seed := range []string{"1", "2", "3", "4", "5", "6"} {
		inWorld(t, "cluster nodes=3 start=off seed="+seed, func(w *testWorld) {
			w.do("timeouts n1 x0.5", "start all", "run until leader n1", "delay append n3 by=50ms", "client rate=50 node=n1", "advance 500ms",
				"fail append n3 count=1", "advance 2s", "client stop", "advance 2s")
			behind := w.Timeline().View().Node("n3").Last < w.Timeline().View().Node("n1").Last
			if n := w.Timeline().View().CountOn(catalog.Replication, "n1", catalog.Stuck); (n == 1) != behind {
				t.Errorf("seed %s: %d replications are stuck, n3 is behind: %v", seed, n, behind)
			}
			if behind {
				stuck++
				w.do("transfer n2 wait", "run until logs equal")
			}
		})
	}
	if stuck == 0 || stuck == 6 {
		t.Errorf("%d of 6 runs got stuck", stuck)
	}
}

// Raft does not report when a replication retries or ends, so the probe works that out. What raft
// then sends must agree with it.
func TestReplicationAgreesWithRequests(t *testing.T) {
	tier.Slow(t)
	for name, lines := range map[string][]string{
		"a write during a backoff":  {"crash n3", "advance 7s", "write n1 set x 1 wait", "advance 6s"},
		"removed during a backoff":  {"crash n3", "advance 2s", "remove n3 wait", "advance 15s"},
		"removed during a pipeline": {"cut n3 | n1 n2", "write n1 set x 1 wait", "write n1 set x 2 wait", "remove n3 wait", "advance 3s"},
		"deposed during a backoff":  {"crash n3", "advance 4s", "transfer n2 wait", "advance 6s"},
	} {
		for _, seed := range []string{"1", "2"} {
			t.Run(name+"/"+seed, func(t *testing.T) {
				inWorld(t, "cluster nodes=3 start=off seed="+seed, func(w *testWorld) {
					w.do("timeouts n1 x0.5", "start all", "run until leader n1", "run until commit all = 2")
					w.do(lines...)
					checkRequests(t, w.Timeline())
				})
			})
		}
	}
}

// checkRequests compares each request from n1 to n3 with what its replication showed before.
func checkRequests(t *testing.T, line *replay.Timeline) {
	t.Helper()
	const slack = sm.Time(101 * time.Millisecond) // two CommitTimeouts
	v := line.View()
	for _, m := range v.ByKind(catalog.AppendRPC) {
		if m.Subject() != "n1>n3" {
			continue
		}
		at := line.Event(m.BornEvent()).At
		before := line.AtTime(at - 1)
		for r := range before.Recent(catalog.Replication, "n1", 2) {
			if r.Subject() != "n1>n3" {
				continue
			}
			if !r.Open() {
				t.Errorf("%s leaves at %v, after its replication has ended", m.Name(), at)
			}
			if p, _ := before.PendingOf(r.Machine); r.StateName() == catalog.Backoff && (at > p.Due || at < p.Due-slack) {
				t.Errorf("%s leaves at %v, but was due at %v", m.Name(), at, p.Due)
			}
		}
	}
}
