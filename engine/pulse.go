package engine

import (
	"bytes"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/rawio"
	"raftscope/recorder"
)

// pulseStatus only says that the debuggee is working. Unlike a Status, it can come in the middle of an instant.
const pulseStatus = "alive"

// pulseEvery is how often a debuggee sends it during long work, in real time.
const pulseEvery = int64(100 * time.Millisecond)

// pulse returns the function for cluster.Options.Alive. The frame is encoded in advance, because encoding could draw
// random numbers on one of raft's goroutines, and then the run would depend on real time.
func (s *server) pulse() func() {
	var frame bytes.Buffer
	recorder.NewEncoder(&frame).WriteStatus([]byte(pulseStatus)) // a Buffer never fails
	var last atomic.Int64
	return func() {
		now := rawio.Now()
		if now-last.Load() < pulseEvery {
			return
		}
		last.Store(now)
		if s.copier.isCopy {
			forkproc.DieAfter(2 * stuckAfter)
		}
		s.out(frame.Bytes()) // a pipe takes so few bytes at once. If it is closed, the next report fails.
	}
}
