package engine

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

func wantAllEvents(t *testing.T, s *Session) {
	t.Helper()
	if digest, err := window.Digest(t.Context(), s.Timeline().View()); err != nil || digest != s.Digest() {
		t.Errorf("the run has the digest %v (%v), and the debuggee's events %v", digest, err, s.Digest())
	}
}

// So many events move to a copy of the run.
func TestLongTrialIsKeptWhole(t *testing.T) {
	tier.Slow(t)
	s := start(t, "cluster seed=7", SessionOptions{})
	do(t, s, "run until leader", "client rate=1000 set=1")
	before := presentOf(s)

	trial := s.Try()
	for trial.copy == nil {
		do(t, s, "advance 500ms")
	}
	if presentOf(s) != before {
		t.Errorf("the run has grown to %d events during the trial", s.Timeline().Events())
	}
	if err := trial.Keep(); err != nil || s.Now() != trial.Now() {
		t.Errorf("kept until %v of %v: %v", s.Now(), trial.Now(), err)
	}
	wantAllEvents(t, s)
}

func TestTrialStaysOpenIfTheRunDoesNotRepeat(t *testing.T) {
	tier.Slow(t)
	opt := SessionOptions{Base: t.TempDir(), Sources: new(SourceChecksums)}
	source := filepath.Join(opt.Base, "a.db")
	data, err := os.ReadFile("../testdata/stores/alpha.db")
	if err := cmp.Or(err, os.WriteFile(source, data, 0o600)); err != nil {
		t.Fatal(err)
	}
	s := start(t, "cluster start=off", opt)
	do(t, s, "forge n1 from=a.db")
	before, trial := s.Now(), s.Try()
	do(t, s, "advance 1s")

	if err := os.Remove(source); err != nil {
		t.Fatal(err)
	}
	if _, err := trial.Discard(t.Context()); err == nil {
		t.Fatal("the run repeats without its file")
	}
	if err := trial.Keep(); err != nil || s.Now() != before+1e9 {
		t.Errorf("kept until %v: %v", s.Now(), err)
	}
	do(t, s, "advance 1s")
	wantAllEvents(t, s)
}

func TestCanceledDiscardLeavesNothing(t *testing.T) {
	s := start(t, "cluster seed=7", SessionOptions{})
	do(t, s, "run until leader")
	before, trial := presentOf(s), s.Try()
	do(t, s, "write leader set x 1 wait")

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := trial.Discard(ctx); err == nil || s.Close() != nil || presentOf(s) != before {
		t.Errorf("got %v and %d events, want %d", err, s.Timeline().Events(), before.Events())
	}
}

func TestDeathKeepsTheTrial(t *testing.T) {
	s := start(t, "cluster seed=7", SessionOptions{})
	do(t, s, "run until leader")
	s.Try()
	do(t, s, "write leader set x 1 wait")

	s.Kill()
	s.Close()
	wantAllEvents(t, s)
}
