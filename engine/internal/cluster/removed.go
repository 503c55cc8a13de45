package cluster

import (
	"reflect"
	"sync"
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
		switch {
		case o.Data != raft.Shutdown || l.isDead() || l.closing.began():
		case l.world.cfg.Compat || l.stopping.Load(): // or it is stopping abruptly
			l.shut.Store(true)
			l.stopping.Store(true)
			go l.endAfterRemoval()
		default:
			l.probe.Look()
			l.endAfter(removedReason, goroutinesOf(o.Raft).Wait)
		}
		return false
	})
}

// goroutinesOf returns what the future of Raft.Shutdown waits for. Only the first call gets such a future, and raft drops it
// when it shuts itself down.
func goroutinesOf(r *raft.Raft) *sync.WaitGroup {
	field := reflect.ValueOf(r).Elem().FieldByName("routinesGroup")
	return reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Interface().(*sync.WaitGroup)
}

// leavePoll is how often a leaving node checks whether its state machine is done. leaveMax is how
// long it waits for that.
const (
	leavePoll = 50 * time.Microsecond
	leaveMax  = 100 * time.Millisecond
)

// endAfterRemoval abruptly ends the life of a node whose raft has shut itself down. Raft's FSM goroutine can still be
// applying committed entries, including the one that removed the node.
func (l *life) endAfterRemoval() {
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
