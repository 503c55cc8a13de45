package cluster

import (
	"errors"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// shutdownCall is a call of Raft.Shutdown, by a user or by raft itself.
type shutdownCall struct {
	returned atomic.Pointer[chan struct{}] // closed when raft's goroutines have ended; nil before the call
	clean    atomic.Bool                   // the life ends because of that, and not by a crash
}

func (s *shutdownCall) began() bool { return s.returned.Load() != nil }

// await waits for the call, if there is one. A second call of Raft.Shutdown would not wait.
func (s *shutdownCall) await() {
	if returned := s.returned.Load(); returned != nil {
		<-*returned
	}
}

// stopTimeWall is stopTime on the wall clock. It lets clients take the answers that raft has given.
const stopTimeWall = 5 * time.Millisecond

// shutdown calls Raft.Shutdown. It does not block.
func (l *life) shutdown() {
	l.endAfter("", func() {
		<-l.ready // there is nothing to call before NewRaft has returned
		if l.probe.AwaitsRestore() {
			l.crash(catalog.Crash{Cause: catalog.PanicOther, Text: "Shutdown during the restore of a user's snapshot"}.String())
		}
		if l.raft != nil && !l.isDead() {
			l.raft.Shutdown().Error()
		}
	})
}

// endAfter ends the life when await returns, which is when raft's goroutines have ended. Until then, the node's disk, state
// machine and transport work as before. It does not block.
func (l *life) endAfter(reason string, await func()) {
	l.stopping.Store(true)
	l.probe.Machine().Attr(catalog.AttrStopping, 1)
	l.resume()
	returned := make(chan struct{})
	l.closing.returned.Store(&returned)
	go func() {
		defer close(returned)
		l.labels.Set("")
		if await(); l.raft == nil || l.isDead() {
			return
		}
		grace := stopTime
		if l.world.cfg.Wall {
			grace = stopTimeWall
		}
		if l.wait(grace) {
			l.closing.clean.Store(true)
			l.end(catalog.NodeStopped, reason)
		}
	}()
}

// orLost returns raft's answer to a call. If the life has ended instead, it returns false, and errConnection or errNoAnswer.
func (l *life) orLost(err error) (_ error, answered bool) {
	switch {
	case !l.isDead():
	case !l.closing.clean.Load():
		return errConnection, false
	case errors.Is(err, raft.ErrRaftShutdown): // from endWith
		return errNoAnswer, false
	}
	return err, true
}

// callerError returns the error that the caller of a failed call gets. For errNoAnswer, it abandons the call's machine: a real
// caller would wait forever. The life may be nil for other errors than that and errConnection.
func (l *life) callerError(call *sm.Machine, err error) error {
	if !errors.Is(err, errConnection) && !errors.Is(err, errNoAnswer) {
		return err
	}
	call.After(l.probe.Machine()) // show the end of the node first, and then its effect
	switch {
	case errors.Is(err, errNoAnswer):
		call.Abandon()
	case l.closing.clean.Load(): // it was still on its way to raft
		return raft.ErrRaftShutdown
	}
	return err
}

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
