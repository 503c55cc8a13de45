package cluster

import (
	"context"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay/rules"
)

// diverged checks that exactly these nodes have diverged, and that the reason contains a text.
func (w *testWorld) diverged(says string, nodes ...string) {
	w.t.Helper()
	for _, node := range w.names {
		d, ok := w.Timeline().View().Diverged(node)
		if ok != slices.Contains(nodes, node) || ok && !strings.Contains(d.Reason, says) {
			w.t.Errorf("%s has diverged: %v, %q. Want %v with %q", node, ok, d.Reason, nodes, says)
		}
	}
}

// notLinearizable checks the reason, and that raft is not blamed for anything.
func (w *testWorld) notLinearizable(says string) {
	w.t.Helper()
	if v := history.CheckRun(context.Background(), w.Timeline().View()); v.OK() || !strings.Contains(v.Keys[0].Reason, says) {
		w.t.Errorf("the history is %v: %s", v.Result, v.Keys[0].Reason)
	}
	if found := knownbugs.Diagnose(w.Timeline().View()); len(found) > 0 {
		w.t.Errorf("raft is blamed: %v", found)
	}
}

func TestApplyFailsOnFollower(t *testing.T) {
	for _, rule := range []string{"fail fsm n1 skip=1 count=1", "fail fsm n1 count=1"} { // the first apply is a configuration
		inWorld(t, "cluster leader=n2", func(w *testWorld) {
			w.do("run until leader", rule, "write n2 set x 1 wait", "write n2 set y 1 wait", "advance 1s")
			w.expect("logs equal", "not states equal", "applied all = 4", "told exec@1 ok", "violations 0")
			w.diverged("an injected fault (rule 1) made n1 fail to apply entry 3 (set x=1)", "n1")
			w.do("transfer n1 wait", "run until leader n1", "read n1 get x wait")
			w.expect(`attr read@last result = "(none)"`)
			w.notLinearizable("n1's data has diverged")
			w.do("write n1 set x 2 wait", "advance 1s")
			w.expect("states equal", "violations 0")
			w.diverged("")
		})
	}
}

func TestApplyFailsOnLeader(t *testing.T) {
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		w.do("run until leader", "fail fsm n2 with=ENOSPC", "write n2 set x 1 retry wait", "advance 1s", "read n2 get x wait")
		w.expect(`attr exec@1 told = "apply entry 2/3: no space left on device"`, "count exec = 1", `attr read@last result = "(none)"`, "last n2 = 3", "violations 0")
		w.diverged("fail to apply entry 3", "n2")
	})
}

func TestFaultOfOneApply(t *testing.T) {
	for verb, result := range map[string]string{"fail": `"(none)"`, "corrupt": "2"} {
		inWorld(t, "cluster leader=n2", func(w *testWorld) {
			w.do("run until leader", "write n2 set x 1", "run until entry n1:1/1 applying")
			w.fails(ErrRefused, verb+" entry n1:1/1", "it is a configuration")
			w.do("run until entry n1:2/3 applying", verb+" entry n1:2/3", "advance 1s", "read n1 get x stale wait")
			w.expect("attr read@last result = "+result, "violations 0")
			w.diverged("an injected fault made n1", "n1")
		})
	}
}

// A replay repairs the data, unless it begins with a snapshot that is wrong.
func TestSnapshotPassesWrongDataOn(t *testing.T) {
	inWorld(t, "cluster leader=n2 TrailingLogs=1", func(w *testWorld) {
		w.do("run until leader", "crash n3", "corrupt fsm all count=2", "write n2 set x a wait", "write n2 set y b wait", "advance 1s")
		w.diverged("with a wrong result", "n1", "n2")
		w.do("crash n1", "restart n1", "snapshot n2 wait", "restart n3", "run until applied all = 4", "read n3 get x stale wait")
		w.expect(`attr read@last result = "a?"`, "violations 0")
		w.diverged("made n2 apply entry 3 (set x=a) with a wrong result", "n2", "n3")
	})
}

func TestReplayOfAdd(t *testing.T) {
	for op, want := range map[string]string{"incr": "2", "add": "4"} {
		inWorld(t, "cluster nodes=1 fsm=disk NoSnapshotRestoreOnStart=true", func(w *testWorld) {
			w.do("run until leader", "write n1 "+op+" n wait", "write n1 "+op+" n wait", "crash n1", "restart n1", "run until leader", "read n1 get n wait")
			w.expect("attr exec@2 result = 2", "attr read@last result = "+want)
			if op == "incr" {
				w.expect("violations 0")
				return
			}
			w.expect("violations " + rules.StateMachineSafety + " = 1")
			w.notLinearizable("a restart made n1 apply entries twice, from entry 3 (add n 1) on")
		})
	}
}

func TestAdd(t *testing.T) {
	inWorld(t, "cluster leader=n2", func(w *testWorld) {
		w.do("run until leader", "write n2 add n 5 x10", "write n2 incr n x3", "write n2 add n -1", "run until answered", "read n2 get n wait")
		w.expect("attr read@last result = 52")
		w.do("write n2 set s a wait", "write n2 add s retry wait")
		w.expect(`attr exec@last told = "add s: the value is not a number: it is a"`, "attr exec@last stored = yes")
		w.do("client rate=300 keys=2 add=3 incr=1 get=1 calls=60", "advance 1s")
		w.expect("states equal", "violations 0")
		if v := history.CheckRun(t.Context(), w.Timeline().View()); v.Result != history.Linearizable {
			t.Errorf("got %+v, want a linearizable history", v)
		}
	})
}

func TestBatchCostsOneApply(t *testing.T) {
	for batch, want := range map[string]string{"off": "count exec DONE < 5", "on": "count exec DONE = 20"} {
		inWorld(t, "cluster nodes=1 apply=100ms fsm-batch="+batch, func(w *testWorld) {
			w.do("run until leader", "run until applied n1 = 1", "write n1 add n x20", "advance 450ms")
			w.expect(want, "violations 0")
		})
	}
}

// Raft passes configurations to ApplyBatch, and not to StoreConfiguration.
func TestBatchStoresConfiguration(t *testing.T) {
	inWorld(t, "cluster leader=n2 fsm-batch=on", func(w *testWorld) {
		w.do("run until leader", "demote n3 wait", "advance 1s")
		if applied := w.nodes["n2"].life.store.Applied(); applied != 3 {
			t.Errorf("the state machine is at entry %d, want 3", applied)
		}
	})
}

func TestFaultHitsWholeBatch(t *testing.T) {
	inWorld(t, "cluster leader=n2 fsm-batch=on", func(w *testWorld) {
		w.do("run until leader", "run until applied all = 1", "cut n1 | n2 n3", "write n2 add n x5 wait", "heal", "run until entry n1:2/7 applying")
		w.do("hold entry n1:2/7", "advance 1s")
		w.expect("entry n1:2/3 applying", "attr entry n1:2/3 held = 1")
		w.do("fail entry n1:2/5", "write n2 add n wait", "advance 1s", "read n1 get n stale wait")
		w.expect("attr read@last result = 1", "attr exec@last result = 6", "violations 0")
		w.diverged("fail to apply entry 3", "n1")
	})
}

// Raft's snapshot goroutine waits for FSM.Snapshot even after a shutdown, so the call must return when the node goes down.
func TestDownInFSMSnapshot(t *testing.T) {
	inWorld(t, "cluster nodes=1 fsm-snapshot=1s", func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1 wait", "snapshot n1", "advance 100ms", "crash n1", "restart n1")
		w.do("run until leader", "write n1 set x 2 wait", "snapshot n1", "stop n1", "advance 900ms")
		w.expect("not state n1 STOPPED")
		w.do("advance 200ms")
		w.expect("state n1 STOPPED")
	})
}
