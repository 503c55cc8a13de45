package record

import (
	"time"

	"raftscope/engine/record/calls"
)

// Raft reports a shutdown before its goroutines have ended. They can still store entries and respond, and clients get their errors
// even later. So a life ends in two steps: it records the shutdown when raft is idle, and then lingers for the clients.

const (
	// lingerTime is how long a life is recorded after raft was told to shut down.
	lingerTime = 5 * time.Second
	// clientsTimeout is how long Close waits for clients to wake up. Raft never answers some of them after a shutdown.
	clientsTimeout = 100 * time.Millisecond
)

// recordShutdown records the shutdown once, if there is one. It gets its own time, or that of the last record.
func (l *life) recordShutdown() {
	if !l.stopping.Load() || !l.on.Load() || l.down {
		return
	}
	l.keep(0)
	l.now = max(l.stoppedAt, l.encoder.Time())
	add(l, calls.Become{Role: calls.Shutdown})
	l.down, l.state.Role = true, calls.Shutdown
	l.cut()
}

// linger is the tick of a life whose raft was told to shut down.
func (l *life) linger() {
	l.settle()
	l.lock()
	over := !l.on.Load() || l.now-l.stoppedAt >= lingerTime
	if !over {
		if l.unfinished == 0 && !l.applying {
			l.recordShutdown()
		}
		l.cut()
		l.tickLater()
	}
	l.unlock()
	if over {
		l.end()
	}
}

// awaitClients lets the clients that a shutdown has woken record their answers. It runs once, so it polls.
func (l *life) awaitClients() {
	for start := time.Now(); l.stopping.Load() && l.waiting.Load() > 0 && time.Since(start) < clientsTimeout; {
		time.Sleep(time.Millisecond)
	}
}

// end ends the recording. If raft still runs, the wrappers keep passing its calls on.
func (l *life) end() {
	l.settle()
	l.lock()
	l.ended = true
	l.switchOff(calls.StopClosed)
	l.spare = nil
	l.unlock()
	l.recorder.lives.remove(l)
}
