package engine

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/load"
	"raftscope/sm"
)

// pastRun returns a short run.
func pastRun(t *testing.T, more ...string) *replay.Timeline {
	t.Helper()
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	s := start(t, "cluster seed=7", SessionOptions{})
	do(t, s, "run until leader ; run until leader ; write leader set x 1 ; step ; cut n1 | n2 ; step ; advance 1s")
	do(t, s, more...)
	return s.Timeline()
}

// A journal ends before the command that leaves its instant, and keeps all other commands of that instant.
func TestJournalOf(t *testing.T) {
	run := pastRun(t)
	commands := run.View().Commands()
	for _, test := range []struct {
		events int
		want   string
	}{
		{0, ""},
		{int(commands[2]), "run until leader"},
		{int(commands[3]), "run until leader;run until leader"},
		{int(commands[4]) + 1, "run until leader;run until leader;write leader set x 1"},
		{run.EndOfInstant(int(commands[5])), "run until leader;run until leader;write leader set x 1;step 1;cut n1 | n2"},
	} {
		j, err := JournalOf(run.At(test.events))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, line := range j.Lines {
			got = append(got, line.Command.String())
		}
		if strings.Join(got, ";") != test.want {
			t.Errorf("after %d events: %q, expected %q", test.events, got, test.want)
		}
	}
}

func TestDiverged(t *testing.T) {
	run, forged := pastRun(t), replay.NewTimeline()
	forged.AddKinds(KindSpecs())
	for events := range run.View().Batches() {
		events[200].Due += sm.Time(time.Millisecond)
		events[200].Text += "!"
		forged.Append(events)
	}
	var a EarlyResumer
	defer a.Close()
	if _, err := a.Resume(t.Context(), forged.View()); !errors.Is(err, ErrDiverged) || !strings.Contains(err.Error(), "from event 201 on") {
		t.Errorf("after the forged event: %v", err)
	}
	if s, err := a.Resume(t.Context(), forged.At(100)); err != nil || s.Close() != nil {
		t.Errorf("before it: %v", err)
	}
}

// Whatever was prepared, Resume gives the moment that it is asked for. Close leaves no session behind.
func TestAhead(t *testing.T) {
	run := pastRun(t, "advance 30s ; write leader set y 2 wait")
	var a EarlyResumer
	for _, prepared := range []replay.View{run.At(150), run.At(10), {}} {
		a.Prepare(prepared)
		s, err := a.Resume(t.Context(), run.At(150))
		if err != nil {
			t.Fatal(err)
		}
		if s.Close(); s.Now() != run.At(150).Now() || a.Progress() != 1 {
			t.Errorf("the session is at %d, and the progress is %g", s.Now(), a.Progress())
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := a.Resume(ctx, run.View()); !errors.Is(err, context.Canceled) {
		t.Errorf("when canceled: %v", err)
	}
	a.Prepare(run.View())
	a.Close()
	if _, err := a.Resume(t.Context(), run.View()); !errors.Is(err, context.Canceled) {
		t.Errorf("after Close: %v", err)
	}
}

func TestEndlessWaitGivesUpAndRepeats(t *testing.T) {
	tier.Slow(t)
	s := start(t, "cluster disk-rate=1MB/s snapshot-size=10TB", SessionOptions{})
	do(t, s, "run until leader ; write leader set x 1 wait")
	err := s.Do(grammar.Snapshot{Node: s.Timeline().View().Leader(), Wait: true})
	if err == nil || !strings.Contains(err.Error(), "the sizes need at least") {
		t.Fatalf("got %v", err)
	}
	t.Log(err)
	if race.Enabled { // Go's scheduler picks at random
		return
	}
	var a EarlyResumer
	defer a.Close()
	if again, err := a.Resume(t.Context(), s.Timeline().View().Later(s.Now())); err != nil || again.Close() != nil {
		t.Errorf("it does not repeat: %v", err)
	}
}

func TestOnlyDivergedRunsAreRetried(t *testing.T) {
	for _, c := range []struct {
		results []error // of each try that is expected
		want    error
	}{
		{[]error{ErrDiverged, nil}, nil},
		{[]error{ErrDiverged, ErrDied}, ErrDied},
		{slices.Repeat([]error{ErrDiverged}, TriesMax), ErrDiverged},
	} {
		tries := 0
		err := retryDiverged(func() error {
			tries++
			return c.results[tries-1]
		})
		if err != c.want || tries != len(c.results) {
			t.Errorf("%v: got %v after %d tries", c.results, err, tries)
		}
	}
}

// These recordings show errors of release 0.4.0, so they cannot be re-executed. They still open.
func TestRunsWithCorrectedErrorsOpen(t *testing.T) {
	for _, name := range []string{"bandwidth-overlap", "disk-expiry", "cut-snapshot"} {
		l, err := load.Open("testdata/eb760cf2/"+name+".rsc", load.Options{})
		if err != nil {
			t.Fatal(err)
		}
		run := l.Timeline()
		if err := errors.Join(l.Run(t.Context()), l.Close()); err != nil || run.View().Missing() > 0 || run.Damage().Events > 0 {
			t.Errorf("%s is not intact: %v", name, err)
		}
		if faults := run.View().Faults(); len(faults) < 2 {
			t.Errorf("%s has %d faults, want at least 2", name, len(faults))
		}
	}
}
