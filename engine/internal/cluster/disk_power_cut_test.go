package cluster

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/internal/forge"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
)

// cacheAnEntry leaves n2 with the durable entries 1 and 2, and with entry 3 in its cache.
const cacheAnEntry = "run until leader ; run until logs equal and idle ; disk n2 nosync ; write n1 set x 1 wait ; advance 200ms"

// isLeftWith checks the end of the log of a node that is down, in its file and in the events. Its cache must be empty.
func (w *testWorld) isLeftWith(node string, last uint64) {
	w.t.Helper()
	v := w.Timeline().View()

	var inFile uint64
	if logs := w.stored(node); len(logs) > 0 {
		inFile = logs[len(logs)-1].Index
	}
	if is := v.Node(node); inFile != last || is.Last != max(last, is.Snapshot) {
		w.t.Errorf("the log of %s ends at %d in its file, and at %d in the events; want %d", node, inFile, is.Last, last)
	}

	if _, err := os.Stat(filepath.Join(w.nodes[node].dir, nodedir.Durable)); err == nil || v.Cache(node).IsDirty {
		w.t.Errorf("%s still has a cache", node)
	}
}

func TestWhatAPowerCutLeaves(t *testing.T) {
	for _, c := range []struct {
		options, before string
		last            uint64
	}{
		{"", "", 2},
		{"", "crash n2", 2},
		{"", "stop n2", 2},
		{"", "hold append n2 count=1 ; write n1 set y 1 wait ; stop n2 ; advance 10ms", 2},
		{"", "freeze n2 ; write n1 set y 1 wait", 2},
		{"", "freeze n2 fully ; write n1 set y 1 wait", 2},
		{"", "crash n2 ; start n2", 2},
		{"", "crash n2 ; restart n2 ; advance 100ms", 2},
		{"", "crash n2 ; address n2 10.0.0.9 ; address n2 n2", 2},
		{"", "crash n2 power", 2},
		{"", "crash n2 ; advance 29s", 2},
		{"", "crash n2 ; advance 30s", 3},
		{"", "disk n2 heal", 3},
		{"", "disk n2 full ; disk n2 heal full", 2},
		{"", "disk n2 heal nosync ; disk n2 nosync ; write n1 set y 1 x50 wait", 3},
		{"", "disk n2 heal ; disk n2 nosync for=1s ; write n1 set y 1 ; advance 1s", 4},
		{"", "crash n2 ; forge n2 term=2", 3},
		{"", "crash n2 ; recover n2 peers=n1,n2,n3", 0},
		{"TrailingLogs=0", "snapshot n2 wait", 2},
		{"TrailingLogs=0 log-store=monotonic", "crash n2 ; write n1 set y 1 wait ; snapshot n1 wait ; restart n2 ; run until states equal", 2},
		{"fsm=disk file-size=on log-cache=8", "", 2},
		{"disk-mode=pipelined", "write n1 set y 1 x5 ; run until append@n2 writing", 2},
		{"disk-mode=pipelined", "crash n2 ; disk-queue n2 append 1", 3},
	} {
		t.Run(c.options+" "+c.before, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			inWorld(t, "cluster leader=n1 "+c.options, func(w *testWorld) {
				w.do(cacheAnEntry, c.before, "crash n2 power")
				w.isLeftWith("n2", c.last)
				w.do("restart n2", "write n1 set z 1 wait", "run until applied n2 >= 4 and states equal")
			})
		})
	}
}

func TestARefusedEditKeepsTheCache(t *testing.T) {
	inWorld(t, "cluster leader=n1 disk-mode=pipelined", func(w *testWorld) {
		w.do(cacheAnEntry, "disk n2 unreadable 2 ; crash n2")
		for _, line := range []string{"forge n2 from=missing", "recover n2", "disk-queue n2 truncate from=9"} {
			w.fails(ErrRefused, line)
		}
		w.do("crash n2 power")
		w.isLeftWith("n2", 2)
	})
}

func TestADiskThatSyncsAgainStaysFull(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do(cacheAnEntry, "disk n2 full ; crash n2 ; disk n2 heal nosync")
		if looksFull, _ := facts.BadDisk(w.Timeline().View(), "n2"); !looksFull || !w.faults.Full("n2") {
			t.Errorf("full in the events: %v, in the cluster: %v", looksFull, w.faults.Full("n2"))
		}
	})
}

func TestPowerCutAroundTheFirstStart(t *testing.T) {
	inWorld(t, "cluster start=off", func(w *testWorld) {
		w.fails(ErrRefused, "crash n2 power", "n2 is not running")
		w.do("disk n2 nosync ; crash n2 power", "start all ; run until commit all = 2", "crash n2 power")
		w.isLeftWith("n2", 1) // the bootstrap is durable
		w.expect("term n2 = 1")
	})
}

// A node that is about to start needs a moment to close its files.
func TestAnInterruptedPowerCutStillHappens(t *testing.T) {
	for _, next := range []string{"advance 1m", "crash n2 power", "disk n2 heal", "forge n2 term=2", "restart n2 ; advance 1ms ; crash n2 power"} {
		t.Run(next, func(t *testing.T) {
			inWorld(t, "cluster leader=n1", func(w *testWorld) {
				w.do(cacheAnEntry, "cut n2 | n1 n3 ; crash n2 ; start n2")
				if w.DoUntil(enginetest.Commands(t, "crash n2 power")[0], Moment{At: w.Now()}) == nil {
					t.Fatal("the cut has not waited")
				}
				w.do(next)
				w.isLeftWith("n2", 2)
			})
		})
	}
}

func TestSyncsThatResumeDuringAPowerCutComeTooLate(t *testing.T) {
	inWorld(t, "cluster leader=n1", func(w *testWorld) {
		w.do("run until leader ; run until logs equal and idle", "disk n2 nosync for=1s ; write n1 set x 1 ; advance 999999us")
		w.do("crash n2 ; start n2 ; crash n2 power")
		w.isLeftWith("n2", 2)
		w.fails(ErrRefused, "disk n2 heal nosync", "already syncs")
	})
}

func TestPowerCutUndoesTheCompactionOfUntrackedEntries(t *testing.T) {
	tier.Slow(t)
	const untracked = 100
	a := alien{servers: []string{"n1"}, first: 1, term: 1, config: 1, terms: slices.Repeat([]uint64{1}, forge.TrackedMax+untracked)}
	path := a.write(t, filepath.Join(t.TempDir(), "a"))

	inWorld(t, "cluster nodes=1 start=off TrailingLogs=0", func(w *testWorld) {
		w.do("forge n1 from="+path, "disk n1 nosync ; start n1 ; run until leader ; write n1 set x 1 wait ; snapshot n1 wait ; crash n1 power")
		w.isLeftWith("n1", forge.TrackedMax+untracked)
		for _, line := range []string{"advance 1ms", "restart n1 ; advance 20ms"} {
			w.do(line)
			if got := w.Timeline().View().LogSpan("n1").Untracked; got.Last != untracked {
				t.Errorf("after %s, the untracked entries are %v", line, got)
			}
		}
	})
}

// The snapshot survives the cut, so it still replaces the entries that come back.
func TestRevivedEntriesStayReplaced(t *testing.T) {
	for _, catchUp := range []string{"snapshot n2 n3 wait ; heal ; run until states equal", "heal ; run until states equal ; snapshot n1 wait"} {
		inWorld(t, "cluster leader=n1 TrailingLogs=0", func(w *testWorld) {
			w.do("run until commit all = 2 ; cut n1 | n2 n3 ; write n1 set x 1 wait ; run until commit-term >= 3 ; write leader set x 2 wait ; advance 200ms")
			w.do("disk n1 nosync", catchUp, "advance 100ms ; crash n1 power")
			w.isLeftWith("n1", 3)
			w.do("restart n1 ; advance 100ms")
			w.expect("entry n1:2/3 REPLACED", "states equal")
		})
	}
}

func TestPowerCutOfAnApp(t *testing.T) {
	withApp(t, counting(noHook), "", func(w *testWorld) {
		w.do("run until leader ; run until logs equal and idle", "disk n2 nosync ; write n1 apply a wait ; advance 200ms ; crash n2 power")
		w.isLeftWith("n2", 2)
		w.do("restart n2 ; run until applied n2 = 3")
	})
}

func TestAnAppsOwnStoreAlwaysSyncs(t *testing.T) {
	withApp(t, planted.Named("store"), "", func(w *testWorld) {
		w.fails(ErrRefused, "disk n2 nosync for=1s", "has its own log store")
		w.do("power off n2")
		w.expect("state n2 CRASHED")
	})
}
