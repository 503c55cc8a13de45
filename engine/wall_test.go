package engine

import (
	"context"
	"errors"
	"testing"
	"time"

	"raftscope/engine/datadir"
)

// On the wall clock, a node wins its election although no command runs.
func TestFollow(t *testing.T) {
	t.Setenv(datadir.Env, t.TempDir())
	s := start(t, "cluster clock=wall nodes=1 HeartbeatTimeout=50ms LeaderLeaseTimeout=50ms", SessionOptions{Checkpoints: NewCheckpoints()})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	err := s.Follow(ctx, func() {
		if s.Timeline().View().Leader() != "" {
			cancel()
		}
	})
	if err != nil || !errors.Is(ctx.Err(), context.Canceled) {
		t.Fatalf("no leader: %v, %v", err, ctx.Err())
	}
	do(t, s, "write leader set x 1 wait")
	if err := Resumable(s.Timeline().View()); !errors.Is(err, ErrWallClock) {
		t.Errorf("Resumable: got %v, want %v", err, ErrWallClock)
	}
	s.Kill()
	if err := s.Follow(t.Context(), func() {}); !errors.Is(err, ErrDied) {
		t.Errorf("after a kill: got %v, want %v", err, ErrDied)
	}
}
