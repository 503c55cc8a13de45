package window_test

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/load"
	"raftscope/replay/window"
	"raftscope/sm"
)

func TestRunOutlivesTheNamesOfItsFiles(t *testing.T) {
	tier.Slow(t)
	const size = 500
	whole := scenariotest.Lines(t, "cluster\nrun until leader\nclient rate=5\nadvance 12s")
	windowtest.Tiny(t, size)
	plain := windowtest.Save(t, whole)
	indexed := windowtest.Save(t, windowtest.Roll(t, whole, size, nil).Newest())

	rolled, _ := open(t, plain)
	byCache, _ := open(t, plain)
	byOwnIndex, _ := open(t, indexed)
	if rolled.Indexed() || !byCache.Indexed() || !byOwnIndex.Indexed() {
		t.Fatal("the three readers have not opened the run in three ways")
	}

	err := errors.Join(
		os.Remove(indexed),
		os.Rename(plain, plain+".old"),
		os.WriteFile(plain, []byte("another file"), 0o600),
		os.RemoveAll(filepath.Dir(window.CachePath())),
	)
	if err != nil {
		t.Fatal(err)
	}

	middle := whole.Events() * 2 / 3
	for name, r := range map[string]*window.Reader{"no index": rolled, "a cached index": byCache, "its own index": byOwnIndex} {
		v, err := r.Run().At(t.Context(), middle)
		if err != nil {
			t.Fatalf("with %s: %v", name, err)
		}

		got, err := window.Digest(t.Context(), v)
		want, _ := window.Digest(t.Context(), whole.At(middle))
		if got != want {
			t.Errorf("with %s: the digest is %s, want %s (%v)", name, got, want, err)
		}
	}
}

// failingSink fails at its first events.
type failingSink struct {
	load.Sink
	calls int
}

func (*failingSink) AddKinds([]sm.KindSpec) error { return nil }
func (*failingSink) Reached(_, _ int64)           {}

func (s *failingSink) Take([]sm.Event) error {
	s.calls++
	return errors.ErrUnsupported
}

func TestReadingAheadEndsAtTheFirstError(t *testing.T) {
	tier.Slow(t)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	file, err := window.OpenFile(windowtest.Save(t, faultyRun(t)))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()

	var sink failingSink
	read, err := file.Stream(t.Context(), &sink, true)

	if sink.calls != 1 || !errors.Is(err, errors.ErrUnsupported) || read.Frames() < 2 {
		t.Errorf("%d calls for %d frames, and then %v", sink.calls, read.Frames(), err)
	}
}
