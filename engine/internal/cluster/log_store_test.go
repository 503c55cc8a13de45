package cluster

import (
	"errors"
	"slices"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/explain/knownbugs"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

func TestMonotonicRules(t *testing.T) {
	s := monotonicLog{raft.NewInmemStore()}
	store := func(indexes ...uint64) error {
		var logs []*raft.Log
		for _, i := range indexes {
			logs = append(logs, &raft.Log{Index: i})
		}
		return s.StoreLogs(logs)
	}
	for _, step := range []struct {
		name    string
		err     error
		refused bool
	}{
		{"an empty log begins anywhere", store(5, 6, 7, 8, 9), false},
		{"overwrite", store(9), true},
		{"gap", s.StoreLog(&raft.Log{Index: 11}), true},
		{"gap within a write", store(10, 12), true},
		{"delete in the middle", s.DeleteRange(6, 8), true},
		{"delete a prefix", s.DeleteRange(5, 5), false},
		{"delete a suffix", s.DeleteRange(8, 9), false},
		{"continue", store(8), false},
	} {
		if errors.As(step.err, new(storeRefusal)) != step.refused || !step.refused && step.err != nil {
			t.Errorf("%s: %v", step.name, step.err)
		}
	}
}

func TestWrappersOfferWhatTheOptionsSay(t *testing.T) {
	for options, want := range map[string]struct{ batching, monotonic bool }{
		"":                                {},
		"fsm-batch=on log-cache=4":        {batching: true},
		"log-store=monotonic":             {monotonic: true},
		"log-store=monotonic log-cache=4": {monotonic: true},
	} {
		inWorld(t, "cluster nodes=1 "+options, func(w *testWorld) {
			w.do("run until leader")
			l := w.nodes["n1"].life
			logs, _ := l.stores()
			m, offered := logs.(raft.MonotonicLogStore)
			_, batching := l.fsm().(raft.BatchingFSM)
			_, configurations := l.fsm().(raft.ConfigurationStore)
			if batching != want.batching || (offered && m.IsMonotonic()) != want.monotonic || !configurations {
				t.Errorf("%q: raft gets %T and %T", options, l.fsm(), logs)
			}
		})
	}
}

// A follower's write reports a timeout, but lands.
func TestLateWrite(t *testing.T) {
	for store, commit := range map[string]string{"bolt": "commit n1 = 4", "monotonic": "commit n1 = 3"} {
		inWorld(t, "cluster leader=n2 log-store="+store, func(w *testWorld) {
			w.do("run until leader", "write n2 set a 1 wait", "run until applied all = 3", "fail append n1 with=ETIMEDOUT after count=1")
			w.do("write n2 set b 2 wait", "advance 2s")
			w.expect(commit, "commit n3 = 4")
			if store == "monotonic" {
				w.expect(`attr append-follower@n1 reason = "store failed: non-monotonic log entries: tried to append index 4 after 4"`)
				w.do("advance 20s")
				w.expect("violation follower-catches-up")
				for _, d := range knownbugs.Diagnose(w.Timeline().View()) {
					if !slices.Equal(d.Class.Findings, []string{"stuck-follower"}) {
						t.Errorf("got %v, want the bug stuck-follower", d.Class)
					}
				}
			}
			w.do("crash n1", "restart n1", "run until applied n1 = 4")
		})
	}
}

// An install empties a monotonic store, even beyond the snapshot.
func TestMonotonicInstall(t *testing.T) {
	inWorld(t, "cluster leader=n2 log-store=monotonic log-cache=16 TrailingLogs=1", func(w *testWorld) {
		w.do("run until leader", "write n2 set a 1 wait", "run until applied all = 3", "cut n2 | n1 n3", "write n2 set lost 1 x8")
		w.do("run until leader n1 or leader n3", "write leader set b 1 x3 wait", "snapshot leader wait", "heal", "run until compact@n2 DONE")
		w.expect("entry n2:2/7 COMPACTED", "entry n2:2/8 TRUNCATED", "entry n2:2/11 TRUNCATED", "fate exec@9 truncated")
		if n := w.Timeline().View().CountBroken(rules.DurableLog); n > 0 {
			t.Errorf("durable-log is broken %d times", n)
		}
	})
}

func TestMonotonicRestore(t *testing.T) {
	inWorld(t, "cluster leader=n2 log-store=monotonic", func(w *testWorld) {
		w.do("run until leader", "write n2 set a 1 wait", "snapshot n2 wait", "write n2 set a 2 wait", "restore from=n2 wait")
		w.do("write n2 set b 1 wait", "run until applied all = 7", "read n2 get a wait")
		w.expect("attr read@last result = 1", "states equal", "count compact DONE = 3", "violations 0")
		if by := w.last(catalog.Compact, "n2").Now().Causes(); len(by) == 0 || by[0].Machine != w.last(catalog.UserRestore, "n2") {
			t.Error("the restore is not the cause of the leader's compaction")
		}
	})
}

// The cache hides an unreadable entry until a newer one takes its place.
func TestLogCache(t *testing.T) {
	for size, last := range map[string]string{"0": "last n1 < 3", "1": "last n1 < 3", "8": "last n1 = 4"} {
		inWorld(t, "cluster leader=n2 log-cache="+size, func(w *testWorld) {
			w.do("run until leader", "run until idle and logs equal", "crash n1", "write n2 set a 1 wait", "write n2 set b 2 wait")
			w.do("disk n2 unreadable 3", "restart n1", "advance 2s")
			w.expect(last)
		})
	}
}
