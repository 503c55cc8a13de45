package cluster

import (
	"time"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// removedReason is why the life of a leader ends after it has removed itself.
const removedReason = "it is no voter any more, so raft has shut it down (ShutdownOnRemove)"

// shutdownObserver returns an observer that notices when raft shuts itself down. With
// ShutdownOnRemove, a leader does that when it has removed itself (raft.go, leaderLoop).
func (l *life) shutdownObserver() *raft.Observer {
	return raft.NewObserver(nil, false, func(o *raft.Observation) bool {
		if o.Data == raft.Shutdown && !l.isDead() && !l.closing.began() {
			l.shut.Store(true)
			l.stopping.Store(true)
			go l.leave()
		}
		return false
	})
}

// leavePoll is how often a leaving node checks whether its state machine is done. leaveMax is how
// long it waits for that.
const (
	leavePoll = 50 * time.Microsecond
	leaveMax  = 100 * time.Millisecond
)

// leave ends the life of a node whose raft has shut itself down. Raft's FSM goroutine can still be
// applying committed entries, including the one that removed the node.
func (l *life) leave() {
	l.probe.Look()
	index := l.raft.CommitIndex()
	for until := time.Now().Add(leaveMax); time.Now().Before(until) && !l.hasApplied(index); {
		if !l.sleep(leavePoll) {
			return // it crashed
		}
	}
	if l.sleep(leavePoll) { // so that the client gets its response
		l.end(catalog.NodeStopped, removedReason)
	}
}
