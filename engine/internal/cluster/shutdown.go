package cluster

import (
	"errors"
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
