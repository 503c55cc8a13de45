package cluster

import (
	"raftscope/engine/internal/fault"
	"raftscope/sm/catalog"
)

// pause stops the goroutines of a frozen node, as SIGSTOP would. Its timers still expire, but
// nothing reacts to them before resume.
//
// Raft's main goroutine can step down without calling our code, so it is held now. All other
// goroutines stop at their next call to the log or the network, and clients stop before and after
// they call raft: see awake.
func (l *life) pause() {
	resumed := make(chan struct{})
	l.paused.Store(&resumed)
	l.probe.Machine().Attr(catalog.AttrPaused, 1)
	go l.probe.HoldMain(resumed, func() { l.awake() })
}

// resume ends a pause, if there is one.
func (l *life) resume() {
	if resumed := l.paused.Swap(nil); resumed != nil {
		l.probe.Machine().Attr(catalog.AttrPaused, 0)
		close(*resumed)
	}
}

// awake waits until the node's pause or its life is over, and reports whether it had to wait. Do
// not call it under a lock.
//
// After a pause, each goroutine needs up to as long as a message to continue. So the overdue timers
// race with the messages that have waited, and either can win.
func (l *life) awake() (waited bool) {
	for resumed := l.paused.Load(); resumed != nil && !l.isDead(); resumed = l.paused.Load() {
		waited = true
		late := l.node.wake.Draw(fault.DurationRange{Hi: l.world.cfg.Net.Hi})
		select {
		case <-*resumed:
			l.wait(late)
		case <-l.dead:
		}
	}
	if waited {
		l.seed()
	}
	return waited
}
