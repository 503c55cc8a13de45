//go:build slow

package engine

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
	"raftscope/replay/window"
)

// isGuessed reports whether an EarlyResumer runs the commands up to a moment before anybody waits for them.
func isGuessed(t *testing.T, at replay.View) (guessed bool) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()

		j, err := (&resumeAttempt{hurry: make(chan struct{})}).awaitJournal(ctx, at, nil)
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			t.Fatal(err)
		}
		guessed = j != nil
	})
	return guessed
}

func TestAheadOnlyReadsFilesWhenItIsAsked(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	first := start(t, "cluster seed=7", SessionOptions{})
	do(t, first, "run until leader ; advance 1s")
	fails(t, first, "forge n1 from=raft.db")
	do(t, first, "advance 1s")

	run := first.Timeline()
	if isGuessed(t, run.View()) || !isGuessed(t, run.At(100)) {
		t.Error("expected a guess only before the command that reads a file")
	}

	var a EarlyResumer
	defer a.Close()
	a.Prepare(run.View())
	if s, err := a.Resume(t.Context(), run.View()); err != nil || s.Close() != nil {
		t.Errorf("when it is asked: %v", err)
	}
}

func TestLongRecordingIsPreparedWithoutItsOldWindows(t *testing.T) {
	tier.Slow(t)
	whole := pastRun(t, "heal ; crash n3 for=1s ; client rate=30 set=1 ; advance 10s")
	end := windowtest.Roll(t, whole, 1000, nil).Newest()
	if end.FirstEvent() == 0 || !isGuessed(t, end.View()) {
		t.Errorf("the timeline from event %d on is not prepared", end.FirstEvent())
	}

	noLoads, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := commandOf(noLoads, end, window.Commands(end.View(), 0)[0]); err != nil {
		t.Errorf("the options of the cluster need old windows: %v", err)
	}
}
