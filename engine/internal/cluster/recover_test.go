package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/history"
	"raftscope/sm/catalog"
)

// wantRecovery checks what the newest life of a node committed, and what it lacked.
func (w *testWorld) wantRecovery(node string, commits, lacks catalog.Range) {
	w.t.Helper()
	r, ok := w.Timeline().RecoveryOf(w.last(catalog.Node, node))
	if !ok || r.Commits != commits || r.Lacks != lacks {
		w.t.Errorf("the recovery of %s is %+v (%v), want commits %v and lacks %v", node, r, ok, commits, lacks)
	}
}

// A recovery that keeps a complete log loses nothing, so it breaks no rule.
func TestRecoverWithoutLoss(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader n2", "write n2 set x 1 wait", "snapshot n2 wait", "cut n3 | n1 n2", "write n2 set x 2 wait", "crash n1", "crash n2", "stop n3", "heal")
		w.do("recover n3 n2")
		w.wantRecovery("n2", catalog.Range{}, catalog.Range{})
		w.wantRecovery("n3", catalog.Range{}, catalog.Range{First: 4, Last: 4})
		if logs := w.stored("n2"); len(logs) != 0 {
			t.Errorf("n2 still has %d entries", len(logs))
		}
		w.do("recover n2 peers=n3,n2", "start n2 n3", "run until leader n2", "write n2 incr x wait", "run until states equal")
		w.do("forge n1 empty", "start n1", "add voter n1 wait", "run until applied n1 >= 7")
		w.expect("attr exec@3 result = 3", "fate exec@2 applied", "states equal", "violations 0")
	})
}

func TestRecoverRefusals(t *testing.T) {
	inWorld(t, "cluster nodes=4 voters=3", func(w *testWorld) {
		w.do("run until commit all = 2")
		w.fails(ErrRefused, "recover n1", "n1 is running")
		w.do("crash n1", "crash n2", "crash n4")
		w.fails(ErrRefused, "recover n1 n4", "n4 is empty", "refused to recover cluster with no initial state")
		w.do("disk n2 unreadable 2")
		w.fails(ErrRefused, "recover n1 n2", "raft cannot recover n2: failed to get log at index 2")
		w.do("disk n2 full")
		w.fails(ErrRefused, "recover n2", "the disk of n2 is full")
		if logs := w.stored("n1"); len(logs) != 2 {
			t.Errorf("a refused command has left %d entries on n1, want 2", len(logs))
		}
	})
}

func TestRecoverForged(t *testing.T) {
	inWorld(t, "cluster nodes=3 start=off", func(w *testWorld) {
		w.do("forge n1 terms=1,2,2,3 snapshot=4 from-index=5", "forge n2 terms=1,2,2,2,2", "forge n3 empty", "recover n1 peers=n1,n3")
		if got := w.Timeline().View().Cluster().Voters; !slices.Equal(got, []string{"n1", "n3"}) {
			t.Errorf("the voters are %v", got)
		}
		w.do("start n1 n3", "run until leader n1", "read n1 get index4 wait", "run until states equal")
		w.expect("attr read@1 result = term3", "voters n3 = 2", "violations 0")
	})
}

// The recovered log is longer than the committed one, but from an older term.
func TestRecoverOldLeader(t *testing.T) {
	inWorld(t, "cluster nodes=3", func(w *testWorld) {
		w.do("run until leader n2", "run until commit all = 2", "cut n2 | n1 n3", "write n2 set y old x3", "run until leader n1 or leader n3")
		w.do("write leader set x new wait", "crash n1", "crash n2", "crash n3", "recover n2")
		w.wantRecovery("n2", catalog.Range{First: 3, Last: 5}, catalog.Range{First: 3, Last: 4})
		w.do("start n2", "run until state n2 leader", "crash n2", "start n2", "run until state n2 leader", "read n2 get x wait")
		w.expect("fate exec@1 applied", "fate exec@4 lost", "violations acknowledged-write = 1", "violations state-machine-safety = 1")
		got, lost := history.CheckRun(context.Background(), w.Timeline().View()), w.call(4).Name()
		if want := ". The recovery of n2 lost " + lost; got.OK() || !strings.HasSuffix(got.Keys[1].Reason, want) {
			t.Errorf("the history is %v: %s", got.Result, got.Keys[1].Reason)
		}
	})
}
