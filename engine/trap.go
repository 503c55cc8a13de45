package engine

import (
	"bytes"
	"encoding/json"
	"os"
	"time"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/rawio"
	"raftscope/internal/base/datadir"
	"raftscope/recorder"
)

// trapEnv is the peek.Point at which a debuggee waits for Delve, as JSON, or empty.
const trapEnv = "RAFTSCOPE_TRAP"

// trappedStatus says that the debuggee waits for Delve. Like pulseStatus, it comes in the middle of an instant.
const trappedStatus = "trapped"

// trapPoint returns the point of trapEnv, or nil.
func trapPoint() (p *peek.Point) {
	if text := os.Getenv(trapEnv); text == "" || json.Unmarshal([]byte(text), &p) != nil {
		return nil
	}
	return p
}

// armTrap sets the trap if it comes before the next flush, and reports that. All events so far must then be written,
// so that the session compares them. The trap springs on one of raft's goroutines, and must not change the run. So its
// frame is encoded in advance, and it only uses package rawio.
func (s *server) armTrap() bool {
	if s.trap == nil || s.taken != s.trap.Events {
		return false
	}
	allowAttach()
	var frame bytes.Buffer
	recorder.NewEncoder(&frame).WriteStatus([]byte(trappedStatus)) // a Buffer never fails
	s.world.Trace().Reached = func(p peek.Point) {
		if p == *s.trap {
			s.out(frame.Bytes())
			awaitDelve(s.doze)
		}
	}
	return true
}

// doze stops the whole process for a moment. It exits if the session has ended.
func (s *server) doze() {
	if s.in.pending() {
		datadir.Remove(s.dir)
		os.Exit(0)
	}
	rawio.Sleep(5 * time.Millisecond)
}
