package simnet

import (
	"sync"
	"time"
)

// deadlockDetector notices when raft has blocked its own pipeline (hashicorp/raft v1.7.3). After a
// refusal, raft stops reading answers (replication.go, pipelineDecode). If it sends once
// more before it notices that, the sender waits for room in the pipeline, and the pipeline
// waits for raft to take an answer.
type deadlockDetector struct {
	report func() // called once both have waited for deadlockAfter
	wall   bool   // see Options.Wall

	mu     sync.Mutex
	sender bool // raft waits for room in the pipeline
	reader bool // the pipeline waits for raft to take an answer
	timer  *time.Timer
}

// deadlockAfter is longer than raft ever needs to take an answer. Raft computes in no
// virtual time.
const deadlockAfter = time.Millisecond

// deadlockAfterWall is deadlockAfter on the wall clock, where a busy computer can delay raft.
const deadlockAfterWall = 2 * time.Second

// waits notes that a side begins to wait, and returns what to call when it no longer does.
func (d *deadlockDetector) waits(side *bool) (ended func()) {
	d.set(side, true)
	return func() { d.set(side, false) }
}

func (d *deadlockDetector) set(side *bool, waits bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	*side = waits
	if d.sender && d.reader {
		after := deadlockAfter
		if d.wall {
			after = deadlockAfterWall
		}
		d.timer = time.AfterFunc(after, d.report)
	} else if d.timer != nil {
		d.timer.Stop()
		d.timer = nil
	}
}
