package debuggee

import (
	"bytes"
	"sync/atomic"
	"time"

	"raftscope/engine/internal/forkproc"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/recorder"
)

// pulseEvery is how often a debuggee sends a pulse during long work, in real time.
const pulseEvery = int64(100 * time.Millisecond)

// pulse returns the function for cluster.Options.Alive. The frame is encoded in advance, because encoding could draw
// random numbers on one of raft's goroutines, and then the run would depend on real time.
func (s *server) pulse() func() {
	var frame bytes.Buffer
	recorder.NewEncoder(&frame).WriteStatus([]byte(protocol.Pulse)) // a Buffer never fails
	var last atomic.Int64
	return func() {
		now := rawio.Now()
		if now-last.Load() < pulseEvery {
			return
		}
		last.Store(now)
		if s.checkpointer.isCopy {
			forkproc.DieAfter(2 * protocol.StuckAfter)
		}
		s.out(frame.Bytes()) // a pipe takes so few bytes at once. If it is closed, the next report fails.
	}
}
