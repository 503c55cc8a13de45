package engine

import (
	"errors"
	"fmt"
	"testing"

	"raftscope/internal/testing/enginetest"
	"raftscope/replay"
	"raftscope/sm"
)

// doAny runs commands, which may be refused or time out.
func doAny(t *testing.T, s *Session, text string) {
	t.Helper()
	for _, cmd := range enginetest.Commands(t, text) {
		if err := fatalError(s.Do(cmd)); err != nil {
			t.Fatalf("%s: %v", cmd, err)
		}
	}
}

// wantResultsOfRerun checks that all knows the results up to a moment, and that a re-execution gives the same.
func wantResultsOfRerun(t *testing.T, all *ResultCache, v replay.View) {
	t.Helper()
	j, err := JournalOf(v)
	if err != nil {
		t.Fatal(err)
	}
	want, err := j.Rerun(t.Context(), SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := all.of(t.Context(), j.past, j.Lines); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("up to event %d, got %v (%v),\nexpected %v", v.Events(), got, err, want)
	}
}

func TestResultsAreThoseOfARerun(t *testing.T) {
	opt := SessionOptions{Results: new(ResultCache)}
	s := start(t, "cluster seed=7", opt)
	doAny(t, s, "run until leader ; crash n3 ; crash n3 ; run until last n1 = 99 timeout=300ms")
	doAny(t, s, "break kind:append state:writing node:n1 ; write leader set x 1 ; run ; delete all")
	doAny(t, s, "restart n3 ; advance 1s ; truncate wait=off ; advance 2s")
	end := s.Timeline().View().Later(s.Now())
	wantResultsOfRerun(t, opt.Results, end)

	// A branch forks in the last command.
	fork := s.Timeline().AtTime(s.Now() - 1e9)
	wantResultsOfRerun(t, opt.Results, fork)
	j, err := JournalOf(fork)
	if err != nil {
		t.Fatal(err)
	}
	branch, err := Resume(t.Context(), j, opt)
	if err != nil {
		t.Fatal(err)
	}
	defer branch.Close()
	doAny(t, branch, "write leader set y 2 wait")

	wantResultsOfRerun(t, opt.Results, branch.Timeline().View().Later(branch.Now()))
	wantResultsOfRerun(t, opt.Results, end)
}

func TestVariationIsTheSameWithKnownResults(t *testing.T) {
	opt := SessionOptions{Results: new(ResultCache)}
	s := start(t, "cluster seed=7", opt)
	doAny(t, s, "run until leader ; crash n3 ; crash n3 ; run until last n1 = 99 timeout=300ms ; write leader set x 1 wait ; advance 1s")
	j := journalAtEnd(t, s)
	c, err := j.Cluster.With("nodes=5")
	if err != nil {
		t.Fatal(err)
	}

	digestWith := func(opt SessionOptions) sm.Digest {
		varied, err := j.With(c).Run(t.Context(), opt)
		if err != nil {
			t.Fatal(err)
		}
		defer varied.Close()
		return varied.Digest()
	}
	if known, repeated := digestWith(opt), digestWith(SessionOptions{}); known != repeated {
		t.Errorf("got the digest %v, but %v after a re-execution", known, repeated)
	}
}

func TestResultsOfAnotherRunDoNotCount(t *testing.T) {
	opt := SessionOptions{Results: new(ResultCache)}
	doAny(t, start(t, "cluster seed=7", opt), "run until leader")
	other := start(t, "cluster seed=8", SessionOptions{})
	doAny(t, other, "run until leader")

	j, err := JournalOf(other.Timeline().View())
	if err != nil {
		t.Fatal(err)
	}
	if got, err := opt.Results.of(t.Context(), j.past, j.Lines); !errors.Is(err, errUnknownResult) {
		t.Errorf("got %v, %v", got, err)
	}
	if got, err := j.Results(t.Context(), opt); err != nil || len(got) != 1 || got[0].Interrupted {
		t.Errorf("got %v, %v", got, err)
	}
}
