package kept

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"raftscope/internal/grammar/notes"
	"raftscope/internal/save"
	"raftscope/replay"
)

// keepRun ends a cockpit by a hang-up, a minute after the last one. fill writes its copy.
func keepRun(t *testing.T, k Dir, fill func(path string) error) string {
	t.Helper()
	ended := time.Now()
	if runs, _ := k.Runs(); len(runs) > 0 {
		ended = runs[0].Ended.Add(time.Minute)
	}
	s, err := k.NewSlot()
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(fill(s.Path), os.Chtimes(s.Path, ended, ended)); err != nil {
		t.Fatal(err)
	}
	s.Release(Interrupted)
	return s.Path
}

func ofSize(bytes int64) func(string) error {
	return func(path string) error { return errors.Join(os.WriteFile(path, nil, 0o600), os.Truncate(path, bytes)) }
}

func withBranches(all ...save.Branch) func(string) error {
	return func(path string) error {
		file, err := save.Begin(path, replay.NewTimeline(), save.Options{})
		if err != nil {
			return err
		}
		if len(all) > 0 {
			err = save.NewWriter(file).Attach(context.Background(), save.Investigation{Recorded: 1, Branches: all})
		}
		return errors.Join(err, file.Close())
	}
}

func TestKeptWorkOnlyGoesAfterAWarning(t *testing.T) {
	withWork := []func(string) error{
		withBranches(save.Branch{Number: 1, Notes: notes.List{{Text: "keep me"}}}),
		withBranches(save.Branch{Number: 1}, save.Branch{Number: 2}),
	}
	sizes := []int64{1, BytesMax - 1, BytesMax + 1}
	k, rnd := Dir(t.TempDir()), rand.New(rand.NewPCG(1, 2))
	var paths []string
	for range 2 * RunsMax {
		paths = append(paths, keepRun(t, k, withWork[rnd.IntN(len(withWork))]))
		keepRun(t, k, ofSize(sizes[rnd.IntN(len(sizes))]))
		for _, r := range k.Expiring() {
			r.Warned()
		}
	}
	keepRun(t, k, ofSize(1))
	for i, path := range paths {
		if !exists(path) {
			t.Errorf("run %d is gone before its time", i)
		}
	}
	yesterday := time.Now().Add(-Grace)
	for _, path := range k.files(warnedEnd) {
		os.Chtimes(path, yesterday, yesterday)
	}
	unnamed := len(k.Expiring())
	k.prune()
	if runs, _ := k.Runs(); len(runs) != RunsMax+unnamed || unnamed > 1 {
		t.Errorf("a day later, got %d runs and %d without a warning, want %d and at most one more", len(runs), unnamed, RunsMax)
	}
}

func TestFailedCopyDisplacesNothing(t *testing.T) {
	for name, failed := range map[string]func(string) error{"oversized": ofSize(BytesMax + 1), "interrupted": withBranches()} {
		k := Dir(t.TempDir())
		oldest := keepRun(t, k, ofSize(1))
		for range RunsMax - 1 {
			keepRun(t, k, ofSize(1))
		}
		if keepRun(t, k, failed); !exists(oldest) {
			t.Errorf("an %s copy has displaced a run", name)
		}
	}
}
