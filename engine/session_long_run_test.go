package engine

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"
	"weak"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm/catalog"
)

const underLoad = "run until leader ; write leader set x 1 wait ; client rate=20 set=1 ; advance 1s ; stop n1 ; advance 2s ; restart n1 ; advance 12s"

// longRun returns a session whose first timelines are gone.
func longRun(t *testing.T, opt SessionOptions) *Session {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	windowtest.Tiny(t, 1000)
	s := start(t, "cluster seed=7", opt)
	if do(t, s, underLoad); !s.Run().Long() {
		t.Fatal("the run is not long")
	}
	return s
}

func TestLongRunResumesAnywhere(t *testing.T) {
	tier.Slow(t)
	s := longRun(t, SessionOptions{})
	var a EarlyResumer
	defer a.Close()
	for _, events := range []int{500, s.Timeline().Events() / 2, s.Timeline().Events()} {
		at, err := s.Run().At(t.Context(), events)
		if err != nil {
			t.Fatal(err)
		}
		branch, err := a.Resume(t.Context(), at)
		if err != nil {
			t.Fatalf("after %d events: %v", events, err)
		}
		do(t, branch, "advance 100ms")
		digest, err := window.Digest(t.Context(), branch.Timeline().View())
		if branch.Close(); err != nil || digest.String() != branch.Status().Digest || a.Progress() != 1 {
			t.Errorf("after %d events: the branch has digest %s and %v at progress %g, expected %s", events, digest, err, a.Progress(), branch.Status().Digest)
		}
	}
	j, err := JournalOf(presentOf(s))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Resume(ctx, j, SessionOptions{}); !errors.Is(err, context.Canceled) {
		t.Errorf("when canceled: %v", err)
	}
}

func TestLongRunHasOldStacks(t *testing.T) {
	tier.Slow(t)
	s, l := longRun(t, SessionOptions{}), NewStackReader(SessionOptions{})
	defer l.Close()
	early, err := s.Run().At(t.Context(), 2000)
	if err != nil {
		t.Fatal(err)
	}
	event := early.ByKind(catalog.Append)[5].BornEvent()
	if stack, err := l.Stack(t.Context(), presentOf(s), event); err != nil || len(stack) == 0 {
		t.Errorf("event %d, before %d: %v", event, s.Timeline().FirstEvent(), err)
	}
}

func TestOldTimelinesAreGarbage(t *testing.T) {
	tier.Slow(t)
	s, l := longRun(t, SessionOptions{}), NewStackReader(SessionOptions{})
	defer l.Close()
	var a EarlyResumer
	defer a.Close()
	old := func() weak.Pointer[replay.Timeline] {
		nodeAt(t, l, presentOf(s), "n2")
		branch, err := a.Resume(t.Context(), presentOf(s))
		if err != nil {
			t.Fatal(err)
		}
		branch.Close()
		return weak.Make(s.Timeline())
	}()
	do(t, s, "advance 6s")
	// A goroutine that is about to end may still refer to it.
	for deadline := time.Now().Add(tier.Patience()); old.Value() != nil; runtime.GC() {
		if time.Now().After(deadline) {
			t.Fatal("something keeps a timeline that is replaced")
		}
	}
}

func TestFullDiskPauses(t *testing.T) {
	tier.Slow(t)
	windowtest.Tiny(t, 1000)
	s := start(t, "cluster seed=7", SessionOptions{})
	blocked := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(blocked, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"XDG_CACHE_HOME", "TMPDIR", "TMP", "HOME", "LocalAppData"} {
		t.Setenv(name, blocked)
	}
	do(t, s, "run until leader ; client rate=20 set=1")
	for range 2 {
		if err := fails(t, s, "advance 1h"); !errors.Is(err, ErrFull) || !errors.Is(err, window.ErrDisk) {
			t.Fatalf("got %v, expected a full disk", err)
		}
	}
	if err := os.Remove(blocked); err != nil {
		t.Fatal(err)
	}
	do(t, s, "advance 8s")
	if digest, err := window.Digest(t.Context(), s.Timeline().View()); err != nil || digest != s.Digest() || !s.Run().Long() {
		t.Errorf("the events have digest %s and %v, expected %s from a long run", digest, err, s.Digest())
	}
}

func TestBranchSharesThePastOfALiveRun(t *testing.T) {
	tier.Slow(t)
	s := longRun(t, SessionOptions{})
	j, err := JournalOf(presentOf(s))
	if err != nil {
		t.Fatal(err)
	}
	branch, err := Resume(t.Context(), j, SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer branch.Close()

	if &branch.Run().Windows()[0].Commands[0] != &s.Run().Windows()[0].Commands[0] {
		t.Error("the branch has built its first window again")
	}

	noLoads, cancel := context.WithCancel(t.Context())
	cancel()
	for _, run := range []*replay.Timeline{s.Timeline(), branch.Timeline()} {
		if _, err := commandOf(noLoads, run, window.Commands(run.View(), 0)[0]); err != nil {
			t.Errorf("the options of the cluster need old windows: %v", err)
		}
	}
}
