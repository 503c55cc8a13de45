package catalog

import "raftscope/sm"

// The states of DiskBarrier.
const (
	DiskBarrierSet sm.State = iota
	DiskBarrierDraining
	DiskBarrierBlocking
	DiskBarrierReleased
)

// DiskBarrier orders a removal of entries with the writes around it, in the queue of a disk
// that works in the background.
var DiskBarrier = sm.MustBuild(sm.KindSpec{
	Name: "disk-barrier",
	Doc: "A barrier in the queue of a disk that works in the background (disk-mode=pipelined), like UvBarrier in dqlite. A removal of entries sets it: " +
		"earlier operations finish first, and later writes wait until the removal is done. A removal after a snapshot that keeps trailing entries does not block later writes.",
	States: []sm.StateSpec{
		DiskBarrierSet: {
			Name: "set", Flags: sm.Initial, Next: []string{"draining", "blocking", "RELEASED"},
			Doc: "DeleteRange was called. From now on, reads do not see the entries, and new ones take their indexes.",
		},
		DiskBarrierDraining: {
			Name: "draining", Next: []string{"blocking", "RELEASED"},
			Doc: "The removal waits for writes that were queued earlier: they are not canceled. Raft itself never gets here, because its main goroutine waits for each write.",
		},
		DiskBarrierBlocking: {
			Name: "blocking", Next: []string{"RELEASED"},
			Doc: "All earlier operations are done, and only the removal uses the log. New writes of entries stay pending.",
		},
		DiskBarrierReleased: {
			Name: "RELEASED", Flags: sm.Final,
			Doc: "The removal is done or has failed. The next write continues, or fails too. A barrier that does not block writes is released when its removal begins.",
		},
	},
})
