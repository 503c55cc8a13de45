package debuggee

import (
	"bytes"
	"os"
	"reflect"
	"runtime"
	"time"

	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
	"raftscope/internal/base/datadir"
	"raftscope/recorder"
)

// armTrap sets the trap if it comes before the next flush, and reports that. All events so far must then be written,
// so that the session compares them. The trap springs on one of raft's goroutines, and must not change the run. So its
// frame is encoded in advance, and it only uses package rawio.
func (s *server) armTrap() bool {
	if s.trap == nil || s.taken != s.trap.Events {
		return false
	}
	allowAttach()
	var frame bytes.Buffer
	recorder.NewEncoder(&frame).WriteStatus([]byte(protocol.Trapped)) // a Buffer never fails
	s.world.Trace().Reached = func(p peek.ExecutionPoint) {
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

// attached is set by Delve, in engine/stop.star.
var attached bool

// ImportPath returns the path of this package, under which Delve finds the variable attached.
func ImportPath() string { return reflect.TypeFor[server]().PkgPath() }

// awaitDelve calls wait until Delve has attached, and then stops at a breakpoint.
func awaitDelve(wait func()) {
	for !attached {
		wait()
	}
	runtime.Breakpoint()
}
