package sim

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/planted"
	"raftscope/internal/testing/tier"
)

// disturbedOnce returns an app whose first node gets its state machine from disturbed. Real neighbors would depend on timing.
func disturbedOnce(t *testing.T, a App, disturbed func() (raft.FSM, error)) App {
	const env = "RAFTSCOPE_TEST_DISTURBED"
	if os.Getenv(env) == "" { // a cluster's process inherits it
		t.Setenv(env, filepath.Join(t.TempDir(), "done"))
	}

	undisturbed := a.New
	a.New = func(node, dir string) (raft.FSM, error) {
		if os.Mkdir(os.Getenv(env), 0o700) == nil {
			return disturbed()
		}
		return undisturbed(node, dir)
	}
	return a
}

// confirmed returns a finished search that takes itself for parallel, and what it has said.
func confirmed(t *testing.T, a App, length time.Duration) (s *failureSearch, said string) {
	t.Helper()
	s = &failureSearch{app: register(t, a), first: 1, jobs: func() int { return 1 }}
	if err := s.runConfirmed(t.Context(), length, func(text string) { said += text }); err != nil {
		t.Fatal(err)
	}
	return s, said
}

func portInUse() (raft.FSM, error) { return nil, errors.New("port in use") }

func TestFailureThatPassesAlone(t *testing.T) {
	for name, disturbed := range map[string]func() (raft.FSM, error){
		"at the start": portInUse,
		"in Apply":     func() (raft.FSM, error) { return panicking("file in use"), nil },
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			s, said := confirmed(t, disturbedOnce(t, correct(), disturbed), time.Second)
			if s.failure != nil || s.jobs != nil || s.virtual < time.Second {
				t.Errorf("got %+v after %s, want a whole search, one at a time", s.failure, s)
			}
			if !strings.Contains(said, "one at a time") || !strings.Contains(said, " in use") {
				t.Errorf("it said %q", said)
			}
		})
	}
}

func TestErrorThatPassesAlone(t *testing.T) {
	var hasFailed atomic.Bool
	a := correct()
	a.Command = func(r *rand.Rand) []byte {
		if hasFailed.CompareAndSwap(false, true) {
			panic("file in use")
		}
		return correct().Command(r)
	}
	if s, said := confirmed(t, a, time.Second); s.failure != nil || !strings.Contains(said, "file in use") {
		t.Errorf("got %+v, and it said %q", s.failure, said)
	}
}

func TestDisturbanceHidesNoBug(t *testing.T) {
	s, _ := confirmed(t, disturbedOnce(t, public(planted.Named("alias")), portInUse), time.Minute)
	if s.failure == nil || s.failure.Class.Rule != "snapshot-frozen" {
		t.Errorf("got %+v, want the planted bug", s.failure)
	}
}

func TestFailureThatRepeatsAlone(t *testing.T) {
	saveInto(t)
	a := correct()
	a.New = func(string, string) (raft.FSM, error) { return portInUse() }
	s, said := confirmed(t, a, time.Second)
	if s.failure == nil || s.failure.unrepeated != nil || said != "" {
		t.Fatalf("got %+v, and it said %q", s.failure, said)
	}

	late, cancel := context.WithCancel(t.Context())
	cancel()
	s.repeatAlone(late)
	if s.failure == nil || !strings.Contains(s.failure.report(t), "not run again alone") {
		t.Errorf("without time to repeat it, got %+v", s.failure)
	}
}
