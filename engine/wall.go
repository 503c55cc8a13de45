package engine

import (
	"cmp"
	"context"
	"errors"
	"os/signal"
	"syscall"

	"raftscope/engine/internal/rawio"
)

// wallEnv is set for a debuggee whose cluster runs on the wall clock. It is an ordinary Go program: no
// bubble, all processors, and no checkpoints.
const wallEnv = "RAFTSCOPE_WALL"

// ErrWallClock is why a run on the wall clock has no journal.
var ErrWallClock = errors.New("it ran on the wall clock, so it cannot be repeated")

// newWallServer returns a server that lets the cluster run while it reads and writes.
func newWallServer(dir string) *server {
	signal.Ignore(syscall.SIGPIPE) // the server removes its folder if a write fails
	in := rawio.QueueStdin()
	return &server{dir: dir, in: &lineReader{in: in}, arrived: in.Arrived(), out: rawio.Output().Write, copier: new(copier)}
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
		if err := s.report("idle", failed); err != nil || failed != nil {
			return err
		}
	}
	return nil
}

// Follow adds what a cluster on the wall clock does between commands to the timeline. It calls reported
// after each status, about ten times a second. It returns nil when ctx ends. After an error, the session
// only has the events so far.
//
// If nobody follows for a few seconds, the background clients pause.
func (s *Session) Follow(ctx context.Context, reported func()) error {
	for !s.over {
		select {
		case <-ctx.Done():
			return nil
		case r, ok := <-s.frames:
			if !ok || r.err != nil {
				return s.died(r.err)
			}
			if _, err := s.take(r); err != nil {
				return errors.Join(err, s.Close())
			}
			if err := s.checkRoom(); err != nil {
				return err
			}
			if r.status == nil {
				continue
			}
			if s.status.Error != "" {
				return commandError(s.status)
			}
			reported()
		}
	}
	return cmp.Or(s.full, ErrDied)
}
