package cluster

import (
	"reflect"
	"strings"
	"sync/atomic"
	"testing"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/tap"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// disguise lets a node's probe see other variables than its raft has, as if raft were changed.
func (w *testWorld) disguise(node string, change func(seen *tap.Inside, real tap.Inside)) {
	l := w.nodes[node].life
	seen := peek.Inside(l.raft, w.atRest)
	change(seen, *seen)
	l.probe.Attach(seen)
}

func (w *testWorld) expectDifference(rule, says string) {
	w.t.Helper()
	all := w.Timeline().View().BrokenRules()
	if len(all) == 0 || all[0].Rule != rule || all[0].App || !strings.Contains(all[0].Sentence, says) {
		w.t.Errorf("got %v, expected %s: %s", all, rule, says)
	}
}

// lostChange leaves n1 with configuration 3, which it must truncate after a heal.
const lostChange = "run until leader and commit all >= 2 ; cut n1 | n2 n3 ; remove n2 ; advance 8s"

func TestRollbackIsObserved(t *testing.T) {
	for _, cluster := range []string{"cluster leader=n1", "cluster leader=n1 disk-mode=pipelined"} {
		inWorld(t, cluster, func(w *testWorld) {
			w.do(lostChange)
			w.disguise("n1", func(seen *tap.Inside, real tap.Inside) {
				latest, committed := real.Members()
				seen.Members = func() (_, _ tap.Members) { return latest, committed }
			})
			w.do("heal ; run until logs equal and idle")
			w.expect("config n1 = 3")
			w.expectDifference(rules.StoredConfiguration, "(3: n1 n3), where raftscope expects (1: n1 n2 n3)")
			if told := textAttr(w.last(catalog.Truncate, "n1"), catalog.AttrRollsBack); told != "" {
				t.Errorf("%s: the truncation rolls back %s", cluster, told)
			}
		})
	}
}

func TestRollbackWithoutVariables(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(lostChange)
		w.disguise("n1", func(seen *tap.Inside, _ tap.Inside) { seen.Members = nil })
		w.do("heal ; run until logs equal and idle")
		w.expect("config n1 = 1", "violations = 0")
	})
}

func TestNoRollbackAfterFailedTruncation(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(lostChange, "fail truncate n1 after ; heal ; run until kind:truncate state:FAILED ; advance 1ms")
		w.expect("config n1 = 3", "violations stored-configuration = 1")
	})
}

func TestOtherProgressIsObserved(t *testing.T) {
	for says, has := range map[string]tap.Progress{"next index 1,": {Next: 1, Match: 2}, "match index 9,": {Next: 3, Match: 9}} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader and commit all >= 2 and idle")
			w.disguise("n1", func(seen *tap.Inside, _ tap.Inside) {
				seen.Progress = func(peer string, _ uint64) (tap.Progress, bool) { return has, peer == "n2" }
			})
			w.do("write n1 set x 1 wait ; advance 1s")
			w.expectDifference(rules.Catalogue, says)
			w.expect("violations = 1")
			if p := w.Timeline().View().Progress("n1", "n2"); p.Next != has.Next || p.Match != has.Match {
				t.Errorf("the views have %+v, and raft has %+v", p, has)
			}
		})
	}
}

func TestOtherCommitIndexIsObserved(t *testing.T) {
	for says, commit := range map[string]uint64{"at least 2": 0, "at most 2": 7} {
		inWorld(t, "cluster leader=n1", func(w *testWorld) {
			w.do("run until leader and commit all >= 2 and idle")
			field := reflect.ValueOf(w.nodes["n2"].life.raft).Elem().FieldByName("commitIndex")
			atomic.StoreUint64((*uint64)(field.Addr().UnsafePointer()), commit)
			w.do("cut n2 | n1 n3")
			w.expectDifference(rules.Catalogue, says)
			if got := w.Timeline().View().Node("n2").Commit; got != commit {
				t.Errorf("the views have %d, and raft has %d", got, commit)
			}
		})
	}
}

// The old replication sends a snapshot while the new one has a pipeline.
func TestPeerAddedAgainIsNoDifference(t *testing.T) {
	const cluster = "cluster seed=801 schedule=5 HeartbeatTimeout=500ms ElectionTimeout=500ms BatchApplyCh=true TrailingLogs=2 " +
		"SnapshotInterval=500ms SnapshotThreshold=5 PreVoteDisabled=true"
	inWorld(t, cluster, func(w *testWorld) {
		w.do("advance 2.091241606s ; crash n2 ; run until leader ; write leader incr y x21 wait",
			"delay install-rpc all>all by=2s count=1 ; restart n2 ; remove n2 wait ; add voter n2 ; advance 8s")
		w.expect("violations = 0")
	})
}
