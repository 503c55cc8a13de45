package kept

import (
	"encoding/hex"
	"errors"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/savetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/notes"
	"raftscope/replay/save"
	"raftscope/sm"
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

// copyOf returns what writes the copy of a run with some commands.
func copyOf(t *testing.T, noted notes.List, commands ...string) func(string) error {
	script := recordertest.New()
	for _, text := range append([]string{"cluster seed=1", "run until leader"}, commands...) {
		script.Add(sm.Event{Type: sm.Command, Text: text})
	}
	run := replay.NewTimeline()
	if err := errors.Join(run.AddKinds(recordertest.Kinds()), run.Append(script.Events)); err != nil {
		t.Fatal(err)
	}

	work := save.InvestigationOf(run.View())
	work.Branches[0].Notes = noted
	return func(path string) error {
		c := Copy{Path: path, From: wholeFiles{}, BytesMax: BytesMax}
		defer c.Close()
		return c.Update(t.Context(), work)
	}
}

// ageBy moves the modification times of some files into the past.
func ageBy(t *testing.T, age time.Duration, paths ...string) {
	t.Helper()
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		os.Chtimes(path, time.Time{}, info.ModTime().Add(-age))
	}
}

func TestQuickTriesDisplaceNothing(t *testing.T) {
	k := Dir(t.TempDir())
	first := keepRun(t, k, copyOf(t, nil, "crash n1", "advance 1s", "restart n1"))
	const tries = 12
	for range tries {
		keepRun(t, k, copyOf(t, nil, "write n1 set x 1"))
	}
	keepRun(t, k, ofSize(BytesMax-1))

	runs, _ := k.Runs()
	if len(runs) != tries+2 || len(k.Expiring()) > 0 {
		t.Fatalf("got %d runs and the warnings %v, want %d and none", len(runs), k.Expiring(), tries+2)
	}
	if oldest := runs[tries+1].Inspect(); oldest.Path != first || oldest.Commands != 2 {
		t.Errorf("got %+v, want %s with 2 commands that act", oldest, first)
	}
}

func TestOldWorkOnlyGoesAfterAWarning(t *testing.T) {
	for name, c := range map[string]struct {
		fill    func(string) error
		hasWork bool
	}{
		"a note":    {copyOf(t, notes.List{{Text: "keep me"}}), true},
		"a command": {copyOf(t, nil, "crash n1"), true},
		"branches": {func(path string) error {
			v := savetest.Investigation(t, 1, "ab", "ac")
			return save.Write(t.Context(), path, v.Main().Run, save.Options{Investigation: v})
		}, true},
		"uncounted": {func(path string) error {
			v := savetest.Investigation(t, 1, "a")
			return save.Write(t.Context(), path, v.Main().Run, save.Options{Investigation: v})
		}, true},
		"only time": {copyOf(t, nil, "advance 1s"), false},
	} {
		t.Run(name, func(t *testing.T) {
			k := Dir(t.TempDir())
			old := keepRun(t, k, c.fill)
			ageBy(t, AgeMax+time.Hour, old)
			if k.prune(); !exists(old) {
				t.Fatal("the newest run is gone")
			}

			newest := keepRun(t, k, ofSize(1))
			os.Chtimes(newest, time.Time{}, time.Now())
			if k.prune(); exists(old) != c.hasWork {
				t.Fatalf("without a warning, it exists: %t", exists(old))
			}
			if !c.hasWork {
				return
			}

			k.Expiring()[0].Warned()
			if k.prune(); !exists(old) || len(k.Expiring()) > 0 {
				t.Fatal("it is gone right after the warning, or gets another one")
			}
			ageBy(t, Grace, stem(old)+warnedEnd)
			if k.prune(); exists(old) {
				t.Error("it stays forever")
			}
		})
	}
}

func TestLargeRunsWithMoreWorkGetRoomFirst(t *testing.T) {
	tier.Slow(t)
	var noise []string // it does not compress
	random := rand.New(rand.NewPCG(1, 2))
	for range smallBytes / 400 {
		value := make([]byte, 450)
		for i := range value {
			value[i] = byte(random.Uint32())
		}
		noise = append(noise, "advance 1s # "+hex.EncodeToString(value))
	}

	k := Dir(t.TempDir())
	worked := keepRun(t, k, copyOf(t, nil, append([]string{"crash n1", "crash n2"}, noise...)...))
	tried := keepRun(t, k, copyOf(t, nil, append([]string{"crash n1"}, noise...)...))
	info, _ := os.Stat(worked)
	keepRun(t, k, ofSize(BytesMax-info.Size()*3/2))

	if expiring := k.Expiring(); len(expiring) != 1 || expiring[0].Path != tried || !exists(worked) {
		t.Errorf("got %+v, want only %s", expiring, tried)
	}
}

func TestFailedCopyDisplacesNothing(t *testing.T) {
	k := Dir(t.TempDir())
	oldest := keepRun(t, k, ofSize(smallBytes))
	failed := keepRun(t, k, ofSize(BytesMax+1))
	if keepRun(t, k, ofSize(1)); !exists(oldest) || exists(failed) {
		t.Errorf("the older run exists: %t, and the oversized one: %t", exists(oldest), exists(failed))
	}
}
