package engine

import (
	"context"
	"errors"
)

// ErrWallClock is why a run on the wall clock has no journal.
var ErrWallClock = errors.New("it ran on the wall clock, so it cannot be reproduced")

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
			if _, err := s.handleFrame(r); err != nil {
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
	return s.whyOver()
}
