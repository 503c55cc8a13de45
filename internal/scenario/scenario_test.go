package scenario

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

var scenarios = repo.Root + "/testdata/scenarios"

func parse(t *testing.T, path string) *grammar.File {
	t.Helper()
	in, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	f, err := grammar.ParseFile(filepath.Base(path), in)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// ran is a run of a scenario file. Several tests share it.
type ran struct {
	verdict    Verdict
	transcript string
	err        error
}

// ranOnce has a func() ran for each path.
var ranOnce sync.Map

func runOnce(t *testing.T, path string) ran {
	t.Helper()
	file := parse(t, path)
	once, _ := ranOnce.LoadOrStore(path, sync.OnceValue(func() ran {
		var out bytes.Buffer
		verdict, err := Run(context.Background(), file, &out, Options{})
		return ran{verdict, out.String(), err}
	}))
	return once.(func() ran)()
}

// longScenarios each take as long as five to twenty others.
var longScenarios = []string{"background.txt", "batching.txt", "large-snapshot.txt", "leftover-entries.txt", "slow-write.txt",
	"stale-entries.txt", "stress.txt", "stuck-transfer.txt", "wide-network.txt"}

func isLesson(path string) bool { return filepath.Base(filepath.Dir(path)) == "lessons" }

// overridesRaft reports whether an operator does something that raft's promises do not cover.
// Then the schedule decides which of them break.
func overridesRaft(f *grammar.File) bool {
	return slices.ContainsFunc(f.Commands(), func(cmd grammar.Command) bool {
		switch cmd.(type) {
		case grammar.Recover, grammar.Restore, grammar.Address, grammar.CorruptRaft:
			return true
		}
		return false
	})
}

// runWithRandomSchedule checks a scenario under the race detector, which makes each run different. A command may then be refused
// or time out, but no rule may break, and the cluster's process must survive. Only a run that reaches its last line passes.
func runWithRandomSchedule(t *testing.T, f *grammar.File) {
	const attempts = 5
	var stops []error
	for range attempts {
		v, err := Run(t.Context(), f, io.Discard, Options{})
		if v.Violations > 0 && !overridesRaft(f) {
			t.Fatalf("%d violations, %v", v.Violations, err)
		}
		if err == nil {
			return
		}
		processFailed := errors.Is(err, engine.ErrDied) || errors.Is(err, engine.ErrStuck) || errors.Is(err, engine.ErrHost)
		if processFailed || !errors.As(err, new(*PlaceError)) {
			t.Fatal(err)
		}
		stops = append(stops, err)
	}
	t.Skipf("it needs its own schedule, since no run reached the end:\n%v", errors.Join(stops...))
}

// TestScenarios compares the transcript of each scenario with its golden file.
func TestScenarios(t *testing.T) {
	for i, path := range golden.Scenarios(t) {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			tier.SlowIf(t, i%8 != 0 || slices.Contains(longScenarios, filepath.Base(path)))
			if race.Enabled && isLesson(path) {
				t.Skip("lessons need their seed, and use nothing that the scenarios do not")
			}
			t.Parallel()
			if race.Enabled {
				runWithRandomSchedule(t, parse(t, path))
				return
			}
			r := runOnce(t, path)
			v, err := r.verdict, r.err
			if err != nil {
				t.Errorf("%v", err)
			}
			if !v.OK() {
				t.Errorf("%d expectations failed, %d violations", v.Failed, v.Violations)
			}
			if damage := v.Kept.Damage(); damage.Events > 0 {
				t.Errorf("the timeline left out %d events: %v", damage.Events, damage.Reasons)
			}
			golden.Same(t, strings.TrimSuffix(path, ".txt")+".golden", r.transcript)
		})
	}
}
