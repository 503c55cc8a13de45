package cluster

import (
	"runtime"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// untilApplied waits until the leader's FSM has got the first configuration. A rule for the FSM would hit that entry instead of a write.
const untilApplied = "run until entry n3:1/1 applied ; run until idle"

// told counts the answers to writes. Those that will never come count as "never".
func (w *testWorld) told() map[string]int {
	v, all := w.Timeline().View(), map[string]int{}
	for _, m := range v.ByKind(catalog.Exec) {
		if o := v.Outcome(m); o.Never {
			all["never"]++
		} else {
			all[o.Told]++
		}
	}
	return all
}

// After each apply, raft's select picks between the shutdown and the next entry. So some of 40 are left.
func TestShutdownLeavesQueue(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do(untilApplied, "delay fsm n3 by=1s")
		for range 40 {
			w.do("write n3 set x 1", "advance 20ms")
		}
		w.do("run until commit n3 = 42", "stop n3", "write n3 set late 1 wait")
		if told := textAttr(w.call(41), catalog.AttrTold); told != raft.ErrRaftShutdown.Error() {
			t.Errorf("a write during the shutdown is told %q", told)
		}
		w.expect("told exec@1 nothing", "not leader n3")
		w.do("run until state n3 STOPPED timeout=1m")
		w.expect("told exec@1 ok", "told exec@40 nothing", "answered")
		if told := w.told(); told["never"] == 0 || told["ok"]+told["never"] != 40 {
			t.Errorf("the clients were told %v", told)
		}
	})
}

// Raft's select picks between the shutdown and the buffer of BatchApplyCh.
func TestShutdownLeavesBuffer(t *testing.T) {
	inTrio(t, "cluster BatchApplyCh=true", func(w trio) {
		w.do(untilApplied, "hold fsm n3", "write n3 set x 1", "advance 200ms", "stop n3", "advance 1ms", "write n3 set y 1 x40", "advance 1s",
			"clear all", "run until state n3 STOPPED")
		told := w.told()
		if refused := told[raft.ErrRaftShutdown.Error()]; told["ok"] != 1 || told["never"] == 0 || refused == 0 || told["never"]+refused != 40 {
			t.Errorf("the clients were told %v", told)
		}
		if fate := w.Timeline().View().Outcome(w.call(41)).Fate; fate != replay.FateNeverStored {
			t.Errorf("the last write is %s", fate)
		}
	})
}

// Raft would refuse a call that arrives after Shutdown has returned.
func TestShutdownBeforeCall(t *testing.T) {
	inWorld(t, "cluster nodes=1 exec=1s", func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1", "stop n1", "run until answered")
		w.expect("state n1 STOPPED", `attr exec@1 told = "raft is already shutdown"`)
	})
}

func TestShutdownWaits(t *testing.T) {
	for _, kind := range []string{"append", "fsm"} {
		hang := func(w trio) {
			w.do("run until idle", "hold "+kind+" n3", "write n3 set x 1", "advance 200ms", "stop n3", "advance 2s")
			w.expect("not state n3 STOPPED", "told exec@1 nothing")
			w.fails(ErrRefused, "stop n3", "is already stopping")
		}
		t.Run(kind+" released", func(t *testing.T) {
			inTrio(t, "cluster", func(w trio) {
				hang(w)
				w.fails(ErrTimeout, "restart n3", "is held")
				w.do("clear all", "restart n3", "run until leader and states equal")
				w.expect("count node n3 STOPPED = 1", "not told exec@1 nothing")
			})
		})
		t.Run(kind+" crashed", func(t *testing.T) {
			inTrio(t, "cluster", func(w trio) {
				hang(w)
				w.do("crash n3")
				w.expect("state n3 CRASHED", "told exec@1 error")
				w.do("clear all", "restart n3", "run until leader and states equal")
			})
		})
	}
	t.Run("heartbeat", func(t *testing.T) {
		tier.SlowAfterFirst(t)
		inTrio(t, "cluster rpc-timeout=5s", func(w trio) {
			w.do("run until idle", "cut n3 | n1", "advance 300ms", "stop n3", "advance 4s")
			w.expect("not state n3 STOPPED")
			w.do("run until state n3 STOPPED timeout=1m")
		})
	})
}

func TestShutdownDuringRestore(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do("write n3 set x 1 wait", "snapshot n3 wait", "delay restore n3 by=1s", "restore from=n3", "run until restore@n3 writing", "stop n3")
		w.expect("state n3 CRASHED")
	})
}

func TestShutdownLeaksNothing(t *testing.T) {
	inWorld(t, "cluster nodes=1 apply=20ms BatchApplyCh=true", func(w *testWorld) {
		var first int
		for i := range 5 {
			w.do("run until leader", "write n1 set x 1 x5", "advance 10ms", "write n1 set x 2 x5", "advance 10ms", "stop n1", "write n1 set x 3 x5", "read n1 get x",
				"run until state n1 STOPPED", "advance 1s")
			if n := runtime.NumGoroutine(); i == 0 {
				first = n
			} else if n > first {
				t.Fatalf("%d goroutines after stop %d, and %d after the first", n, i+1, first)
			}
			w.do("restart n1")
		}
	})
}

// A leader that removes itself calls Shutdown, and its state machine may be far behind.
func TestRemovedLeaderShutsDown(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do(untilApplied, "delay fsm n3 by=2s")
		for range 40 {
			w.do("write n3 set x 1", "advance 20ms")
		}
		w.do("remove n3", "advance 500ms", "write n3 set late 1 wait")
		if told := textAttr(w.Timeline().View().LastExec().Machine, catalog.AttrTold); told != raft.ErrRaftShutdown.Error() {
			t.Errorf("a write during the shutdown is told %q", told)
		}
		w.expect("not state n3 STOPPED", "told exec@1 nothing")
		w.do("run until state n3 STOPPED timeout=2m")
		w.expect("told exec@1 ok", "told config-change@last nothing", "answered")
		if told := w.told(); told["never"] == 0 || told["ok"]+told["never"] != 40 {
			t.Errorf("the clients were told %v", told)
		}
		w.do("clear all", "restart n3", "run until leader")
	})
}

func TestRemovedLeaderCrashesInShutdown(t *testing.T) {
	inTrio(t, "cluster", func(w trio) {
		w.do("run until idle", "hold fsm n3", "demote n3", "advance 5s")
		w.expect("not state n3 STOPPED", "leader")
		w.do("crash n3")
		w.expect("state n3 CRASHED", "told config-change@last error")
		w.do("clear all", "restart n3", "run until leader and states equal")
	})
}
