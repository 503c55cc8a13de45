package cluster

import (
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/peek"
)

// Go cannot kill the user's goroutines with their node. So they get the errors of a raft that has shut down, or they stay blocked.

// pendingFutures has raft's futures for the entries that a server has stored as the leader, and that raft may not have answered.
type pendingFutures struct {
	mu  sync.Mutex
	all []peek.Future
}

// add takes the entries of dispatchLogs.
func (f *pendingFutures) add(logs []*raft.Log) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for len(f.all) > 0 && !f.all[0].IsOpen() {
		f.all = f.all[1:]
	}
	for _, log := range logs {
		f.all = append(f.all, peek.FutureOf(log))
	}
}

// failIfDead runs on raft's FSM goroutine, after the entries up to index. Raft reports them as applied even if the node's end has
// skipped them or ends the goroutine (fsm.go, runFSM). Only a future's first answer counts.
func (s *server) failIfDead(index uint64) {
	if s == nil || !s.life.isDead() {
		return
	}
	s.futures.mu.Lock()
	defer s.futures.mu.Unlock()
	for _, f := range s.futures.all {
		// Raft's main goroutine still owns the later ones, and fails them itself.
		if f.Index() <= max(index, s.life.raft.AppliedIndex()) {
			f.Fail(raft.ErrRaftShutdown)
		}
	}
}

// holdIfDead blocks a goroutine of a node that is gone, so that a loop of retries does not spin. runtime.Goexit would run its
// deferred calls, and so tell others that a result is there. While the node is closing, Close may wait for the goroutine.
func (s *server) holdIfDead() {
	if !s.life.isDead() {
		return
	}
	time.Sleep(time.Millisecond)
	if isClosed(s.life.gone) {
		select {}
	}
}
