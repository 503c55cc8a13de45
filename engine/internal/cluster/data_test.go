package cluster

import "testing"

// Raft restores its snapshot over the data, so no entry is applied twice.
func TestDataWithRestore(t *testing.T) {
	inWorld(t, "cluster nodes=1 fsm=disk", func(w *testWorld) {
		w.do("run until leader", "write n1 set x 1 wait", "snapshot n1 wait", "write n1 incr x wait", "crash n1", "restart n1")
		w.do("run until leader", "read n1 get x wait")
		w.expect("attr node@n1 data = 4", "attr read@last result = 2", "not attr entry n1:2/4 again > 0", "violations 0")
	})
}

// The data shares the fate of the node's folder.
func TestDataAndForge(t *testing.T) {
	inWorld(t, "cluster nodes=3 fsm=disk", func(w *testWorld) {
		w.do("run until leader n2", "write n2 set x 1 wait", "write n2 set y 2 wait", "run until states equal", "crash n1", "crash n3")
		w.do("forge n1 term=2", "forge n3 empty", "start all", "advance 1ms", "advance 5ms", "read n1 get x stale wait", "read n3 get x stale wait")
		w.expect("attr read@3 result = 1", `attr read@4 result = "(none)"`)
		w.do("run until applied n1 = 4")
		w.expect("attr entry n1:2/3 again = 4", "violations 0")
	})
}

// A recovery puts an entry into the snapshot that the data on disk has never seen.
func TestDataAndRecover(t *testing.T) {
	inWorld(t, "cluster nodes=3 fsm=disk NoSnapshotRestoreOnStart=true", func(w *testWorld) {
		w.do("run until leader n2", "write n2 set x 1 wait", "run until states equal", "write n2 set y 1 wait", "crash n1", "crash n2", "crash n3")
		w.do("recover n1 n2 n3", "start all", "run until leader", "write leader set z 1 wait", "run until applied all >= 6")
		w.expect(`attr node@n1 skipped = "4..4"`, "not attr node@n2 skipped != none", "violation state-machine-safety")
	})
}
