package record

import (
	"time"

	"raftscope/engine/record/calls"
)

// A process that is stopped, throttled or swapped out makes each call in progress look slow. The timer that cuts batches tells
// these apart at no cost. It still fires while raft is idle or waits for a disk. If the process is only busy, it can be late, but
// raft's calls continue. Only in a pause is it overdue while nothing else happens:
//
//	calls   | | || |                    | || |
//	timer                 due - - - - - fires
//	pause          |--------------------|
//
// So a pause of batchTime + pauseMin is always noticed, and a shorter one only if the timer expires early in it.

// pauseMin is for how long the timer must be overdue without any call. Go preempts a busy goroutine after 10 to 20 ms.
const pauseMin = 50 * time.Millisecond

// notePause records the time since the last callback as a pause, if the timer should have fired in it.
func (l *life) notePause(since time.Duration) {
	overdue := l.now - max(since, l.tickDue)
	if overdue >= pauseMin && l.recording && !l.stopping.Load() {
		l.encoder.Pause(calls.Pause{From: since, To: l.now})
		l.urgent = true
	}
}
