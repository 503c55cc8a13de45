package cluster

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// busy is a cluster whose timers all expire during a pause of 3 s.
const busy = "cluster nodes=3 SnapshotInterval=1s SnapshotThreshold=5"

func TestPausedNodeDoesNothing(t *testing.T) {
	tier.Slow(t)
	for name, before := range map[string][]string{
		"leader":            {"advance 300ms", "transfer n1 wait"},
		"leader that sends": {"advance 300ms", "transfer n1 wait", "run until kind:append-rpc node:n1 state:sent"},
		"snapshot is due":   {"client stop", "run until idle", "write leader set x 1 x10 wait", "run until states equal"},
		"follower":          {"advance 300ms", "run until kind:append-follower node:n1"},
		"candidate":         {"cut n1 | n2 n3", "run until state n1 candidate", "heal"},
	} {
		t.Run(name, func(t *testing.T) {
			inTrio(t, busy, func(w trio) {
				w.do("client rate=50")
				w.do(before...)
				w.do("freeze n1 fully", "advance 10ms") // until the others have answered what they already got
				from := w.Timeline().Events()
				w.do("advance 3s")
				for i := from; i < w.Timeline().Events(); i++ {
					// Calls of clients belong to no life.
					if e := w.Timeline().Event(i); e.Node == w.name("n1") && (e.Life > 0 || e.Type == sm.Moved) {
						t.Fatalf("during the pause: %+v", e)
					}
				}
				w.do("thaw n1", "write leader set x 2 retry wait")
				w.expect("told exec@last ok")
			})
		})
	}
}

// The order of a leader's overdue lease and a waiting write depends on the seed.
func TestPauseEndsInARace(t *testing.T) {
	tier.Slow(t)
	told := map[string]bool{}
	for _, seed := range "12345678" {
		inWorld(t, "cluster seed="+string(seed), func(w *testWorld) {
			w.do("run until leader", "run until idle")
			leader := w.leads()
			w.do("freeze "+leader+" fully", "advance 3s", "write "+leader+" set x 1", "advance 1ms", "thaw "+leader, "run until answered")
			told[textAttr(w.call(1), "told")] = true
		})
	}
	if !told["node is not the leader"] || !told["leadership lost while committing log"] {
		t.Errorf("the clients were only told %v", told)
	}
}

func TestPauseEndsWithTheLife(t *testing.T) {
	for _, end := range []string{"crash n1", "stop n1", "thaw n1 ; freeze n1 fully ; advance 1s ; crash n1"} {
		inTrio(t, "cluster nodes=3", func(w trio) {
			w.do("freeze n1 fully", "write n1 set x 1", "advance 3s", end, "run until answered", "restart n1", "run until logs equal")
		})
	}
}
