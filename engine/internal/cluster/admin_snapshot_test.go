package cluster

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// trio is a cluster of three nodes. In its commands, n3 is whichever node leads first, because that
// differs with the race detector.
type trio struct {
	*testWorld
	name func(string) string
}

// inTrio runs f once there is a leader.
func inTrio(t *testing.T, cluster string, f func(w trio)) {
	t.Helper()
	inWorld(t, cluster, func(w *testWorld) {
		w.do("run until leader")
		others := map[string][]string{"n1": {"n3", "n2"}, "n2": {"n3", "n1"}, "n3": {"n1", "n2"}}[w.leads()]
		f(trio{w, strings.NewReplacer("n3", w.leads(), "n1", others[0], "n2", others[1]).Replace})
	})
}

func (w trio) do(lines ...string) {
	w.t.Helper()
	for _, line := range lines {
		w.testWorld.do(w.name(line))
	}
}

func (w trio) expect(conds ...string) {
	w.t.Helper()
	for _, c := range conds {
		w.testWorld.expect(w.name(c))
	}
}

func (w trio) fails(want error, line, says string) {
	w.t.Helper()
	w.testWorld.fails(want, w.name(line), w.name(says))
}

const snapshotCluster = "cluster nodes=3 seed=7 SnapshotInterval=1h TrailingLogs=1"

func TestSnapshotRefused(t *testing.T) {
	inTrio(t, snapshotCluster, func(w trio) {
		w.do("write leader set x 1 wait", "run until states equal", "hold snapshot n3", "snapshot n3")
		w.fails(ErrRefused, "snapshot n3", "is already taking a snapshot")
		w.do("run until attr snapshot@n3 held = 1")
		w.fails(ErrRefused, "snapshot n3", "is already taking a snapshot")
		w.fails(ErrRefused, "stop n3 abruptly", "is held")
		w.do("release snapshot@n3", "run until snapshot@n3 DONE", "clear all", "advance 10ms", "snapshot n3 wait")
		w.expect("count snapshot n3 DONE = 2")
		w.do("stop n1", "run until state n1 STOPPED")
		w.fails(ErrRefused, "snapshot n1", "is not running")
		w.do("hold fsm n2", "write leader set x 2", "advance 1s", "snapshot n2")
		w.expect("snapshot@n2 start") // it waits for the state machine
		w.do("clear all", "run until snapshot@n2 DONE")
	})
}

// A node can stop or crash at any moment of a snapshot, an install or a restore, and can start
// again.
func TestEndsDuringSnapshots(t *testing.T) {
	for _, kind := range []string{"snapshot", "restore", "compact"} {
		for _, end := range []string{"crash n1", "freeze n1 ; advance 1s ; crash n1"} {
			t.Run(kind+", "+end, func(t *testing.T) {
				inTrio(t, snapshotCluster, func(w trio) {
					w.do("write leader set x 1 x4 wait", "run until states equal", "cut n1 | n2 n3",
						"write n3 set x 2 x4 wait", "snapshot n3 wait", "heal", "hold "+kind+" n1", "run until attr "+kind+"@n1 held = 1", end,
						"clear all", "restart n1", "run until states equal", "write leader set x 3 wait", "run until states equal", "snapshot n1 wait")
					w.expect("logs equal", "snapshot@n1 DONE")
				})
			})
		}
	}
	t.Run("stop", func(t *testing.T) {
		tier.SlowAfterFirst(t)
		inTrio(t, snapshotCluster, func(w trio) {
			w.do("write leader set x 1 x4 wait", "run until states equal", "snapshot n1 wait", "crash n1", "delay restore n1 by=1s", "restart n1",
				"run until restore@n1 writing", "stop n1", "run until state n1 STOPPED")
			w.expect("restore@n1 DONE") // raft was started first
			w.do("clear all", "restart n1", "run until states equal")
		})
	})
}

// If a leader's snapshot arrives while raft compacts the log after its own, it waits for the disk
// only when it removes entries itself. Each removal belongs to its own snapshot.
func TestCompactionDuringInstall(t *testing.T) {
	inTrio(t, snapshotCluster, func(w trio) {
		w.do("write leader set x 1 x4 wait", "run until states equal", "cut n1 | n2 n3",
			"write n3 set x 2 x4 wait", "snapshot n3 wait", "hold compact n1 count=1", "snapshot n1", "run until attr compact@n1 held = 1", "heal",
			"run until install@n1 processing", "advance 100ms")
		w.expect("install@n1 processing", "restore@n1 DONE", "count compact n1 = 2", "count compact n1 start = 2")
		w.do("release all", "run until install@n1 DONE", "run until states equal")
		w.expect("count compact n1 DONE = 2", "logs equal")
		var causes []string
		for _, m := range w.Timeline().View().ByKind(catalog.Compact) {
			for _, l := range m.Now().Causes() {
				if m.Node() == w.name("n1") {
					causes = append(causes, l.Machine.Kind().Name())
				}
			}
		}
		if got := strings.Join(causes, " "); got != "snapshot install" {
			t.Errorf("the removals belong to %q, want the node's own snapshot and the install", got)
		}
	})
}

// If the newest snapshot cannot be read, raft starts with the one before. It would panic on the
// entries that the log no longer has.
func TestOlderSnapshot(t *testing.T) {
	for _, c := range []struct{ trailing, want, reason string }{
		{"100", "follower", ""},
		{"1", "CRASHED", "raft would panic here: start from entry 7: log not found"},
	} {
		t.Run("TrailingLogs="+c.trailing, func(t *testing.T) {
			inTrio(t, "cluster nodes=3 seed=7 SnapshotInterval=1h TrailingLogs="+c.trailing, func(w trio) {
				w.do("write leader set x 1 x4 wait", "run until states equal", "snapshot n1 wait",
					"write leader set x 2 x4 wait", "run until states equal", "snapshot n1 wait", "crash n1", "fail restore n1 count=1", "restart n1",
					"run until count restore n1 DONE = 1", "advance 5ms")
				w.expect("state n1 " + c.want)
				if c.reason != "" {
					w.expect(`attr node@n1 reason = "` + c.reason + `"`)
					return
				}
				w.do("run until states equal")
				w.expect("logs equal", "attr restore@n1 index = 6")
			})
		})
	}
}

// A node that starts without restoring its snapshot shows this. Raft counts the snapshot as
// applied.
func TestNoRestoreAtStart(t *testing.T) {
	inTrio(t, snapshotCluster+" NoSnapshotRestoreOnStart=true", func(w trio) {
		w.do("write leader set x 1 x4 wait", "run until states equal", "snapshot n1 wait", "crash n1", "restart n1",
			"write leader set x 2 wait", "run until applied n1 = 7")
		w.expect("count restore n1 = 0", "attr node@n1 snapshot = 2/6", "logs equal")
	})
}
