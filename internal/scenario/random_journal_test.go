package scenario

import (
	"context"
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// again runs the journal of a run.
func again(t *testing.T, kept *replay.Timeline) *engine.Session {
	t.Helper()
	j, err := engine.JournalOf(kept.View())
	if err != nil {
		t.Fatal(err)
	}
	s, err := engine.Resume(t.Context(), j, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// TestJournalsRunAgain: the journal of a run gives the same run again. After that, all databases
// contain what the machines show.
func TestJournalsRunAgain(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	for i, path := range slices.DeleteFunc(golden.Scenarios(t), isLesson) { // the tests of homework run those again
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if filepath.Base(path) != "truncation.txt" {
				tier.Slow(t)
				tier.SampleFew(t, i-2) // the first scenarios are long
			}
			t.Parallel()
			first := runOnce(t, path).verdict
			s := again(t, first.Kept)
			if s.Digest().String() != first.Digest {
				t.Errorf("the journal's run parts at %s", difference(t.Context(), first.Kept, s.Timeline()))
			}
			sameDatabases(t, s, parse(t, path).Cluster.NodeNames())
		})
	}
}

// TestInterruptedJournalsRunAgain does the same with interrupted commands.
func TestInterruptedJournalsRunAgain(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	const lines = `advance 24h ; write leader set x 1 ; advance 24h ; run until count exec DONE >= 100000 ; step 100000
		hold append n2 ; write leader incr x retry wait ; cut n1 | n2 n3 ; write leader set y 1 x20 wait ; clear 1 ; heal
		truncate ; stop n2 ; restart n2 ; finish exec@last ; break kind:truncate ; run timeout=20s ; client rate=500 ; step exec@last ; advance 24h`
	cmds, err := grammar.ParseLine(1, strings.ReplaceAll(lines, "\n", ";"))
	if err != nil {
		t.Fatal(err)
	}
	interrupted := 0
	// How many commands end before their interruption depends on the machine, so more rounds may be needed.
	const roundsMax = 100
	const enough = 40
	for round := 0; round < 6 || interrupted < enough && round < roundsMax; round++ {
		s, err := engine.Start(clusterOf(uint64(round)), engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		if err := s.Do(grammar.Advance{Duration: 5 * time.Second}); err != nil {
			t.Fatal(err)
		}
		for i, cmd := range cmds {
			ctx, cancel := context.WithTimeout(context.Background(), time.Duration((round*7+i*3)%23)*250*time.Microsecond)
			err := s.DoContext(ctx, cmd)
			cancel()
			var refused *engine.CommandError
			switch {
			case errors.Is(err, engine.ErrInterrupted):
				interrupted++
			case err != nil && !errors.As(err, &refused):
				t.Fatalf("%s: %v", cmd, err)
			}
		}
		if other := again(t, s.Timeline()); other.Digest() != s.Digest() {
			t.Errorf("round %d: the journal's run parts at %s", round, difference(t.Context(), s.Timeline(), other.Timeline()))
		}
	}
	if interrupted < enough {
		t.Errorf("only %d commands were interrupted", interrupted)
	}
}

func clusterOf(seed uint64) grammar.Cluster {
	c := grammar.DefaultCluster()
	c.Seed = seed
	return c
}
