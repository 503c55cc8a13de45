//go:build slow

package engine

import (
	"context"
	"errors"
	"strings"
	"testing"

	"raftscope/internal/base/datadir"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// On the wall clock, a node wins its election although no command runs.
func TestFollow(t *testing.T) {
	tier.Slow(t)
	t.Setenv(datadir.Env, t.TempDir())
	s := start(t, "cluster clock=wall nodes=1 HeartbeatTimeout=50ms LeaderLeaseTimeout=50ms", SessionOptions{Checkpoints: NewCheckpoints()})
	ctx, cancel := context.WithTimeout(t.Context(), tier.Patience())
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
	for _, state := range s.Timeline().View().Newest(catalog.Append, "").Kind().States() {
		if strings.Contains(state.Doc, "is simulated") || state.Doc == "" {
			t.Errorf("the state %s of a real disk write has the doc %q", state.Name, state.Doc)
		}
	}
	if err := Resumable(s.Timeline().View()); !errors.Is(err, ErrWallClock) {
		t.Errorf("Resumable: got %v, want %v", err, ErrWallClock)
	}
	s.Kill()
	if err := s.Follow(t.Context(), func() {}); !errors.Is(err, ErrDied) {
		t.Errorf("after a kill: got %v, want %v", err, ErrDied)
	}
}
