package debuggee

import (
	"errors"
	"os/signal"
	"syscall"

	"raftscope/engine/internal/protocol"
	"raftscope/engine/internal/rawio"
)

// newWallServer returns a server that lets the cluster run while it reads and writes.
func newWallServer(dir string) *server {
	signal.Ignore(syscall.SIGPIPE) // the server removes its folder if a write fails
	in := rawio.QueueStdin()
	return &server{dir: dir, in: &lineReader{in: in}, arrived: in.Arrived(), out: rawio.Output().Write, checkpointer: new(checkpointer)}
}

// onWallClock reports whether the server's cluster also runs between commands.
func (s *server) onWallClock() bool { return s.arrived != nil }

// idle reports what a cluster on the wall clock does, until there is input or the cluster cannot continue.
func (s *server) idle() error {
	for s.onWallClock() && !s.in.pending() {
		failed := s.world.Idle(s.arrived)
		if errors.Is(failed, errOutput) {
			return failed
		}
		if err := s.report(protocol.Idle, failed); err != nil || failed != nil {
			return err
		}
	}
	return nil
}
