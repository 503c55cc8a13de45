package engine_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/engine/truncation"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

// progress returns that of the newest truncation.
func (s *stepper) progress() truncation.Progress {
	_, v := s.stake()
	p, _ := new(truncation.Tracker).At(v.Later(s.session.Now()))
	return p
}

// resume replaces the session with one that has repeated its run.
func (s *stepper) resume() {
	j, err := engine.JournalOf(s.view().Later(s.session.Now()))
	if err != nil {
		s.Fatal(err)
	}
	again, err := engine.Resume(s.Context(), j, engine.SessionOptions{})
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(func() { again.Close() })
	s.session = again
}

func TestInjectedTruncationEndsHoweverTimePasses(t *testing.T) {
	tier.Slow(t)
	eachLossSeed(t, func(t *testing.T, seed int) {
		last := randomStepper(t, seed).stepUntilSafe() - 1
		runtest.Sized(t, seed%3 == 1, func(t *testing.T) {
			s := randomStepper(t, seed)
			if steps := min(last, s.random.IntN(1+last*3/2)); steps > 0 {
				s.must(fmt.Sprint("step ", steps))
			}

			s.must("break election")
			if err := s.try(s.truncation() + " wait=off"); err != nil {
				if s.blocked == "" {
					t.Fatal(err)
				}
				return
			}

			ways := []string{"step", "step 20", "advance 700ms", "run timeout=1s", "run until idle timeout=1s"}
			for i := 0; s.progress().InProgress() && i < 500; i++ {
				s.try(ways[s.random.IntN(len(ways))]) // it may time out
				if i == 3 {
					s.resume()
				}
			}

			p := s.progress()
			want := replay.FateTruncated
			if slices.Contains(p.Holders, s.blocked) {
				want = replay.FateLost
			}
			s.mustEndAs(want)
			if p.Stage != truncation.Ended || p.Fate != want || len(s.view().BrokenRules()) > 0 {
				t.Errorf("got %+v, with the violations %v", p, s.view().BrokenRules())
			}
		})
	})
}

func TestTruncateLooksAtItsGoalAfterATimeout(t *testing.T) {
	tier.Slow(t)
	const settled = "run until leader ; run until logs equal and idle ; "
	s := startStepper(t, "cluster nodes=5 leader=n1 seed=1")
	s.must(settled + "freeze n5 for=1s ; write n1 set x 1 ; step 3 ; truncate exec@1 ; truncate exec@1")
	enginetest.Expect(t, s.session.Timeline(), "fate exec@1 truncated", "leader n5")

	s = startStepper(t, "cluster leader=n1")
	err := s.try(settled + "delay disk n2 by=200ms ; delay disk n3 by=200ms ; write n1 set x 1 ; step 3 ; truncate exec@1")
	if err == nil || !strings.Contains(err.Error(), "rule 1 (delay disk n2") {
		t.Errorf("got %v, want the rule that is in the way", err)
	}
}

func TestTruncationOnTheWallClock(t *testing.T) {
	tier.Slow(t)
	s := startStepper(t, "cluster clock=wall")
	s.must("run until leader ; client rate=100 ; advance 200ms ; truncate wait=off ; run until count truncate DONE > 0 timeout=1m")

	if p, _ := new(truncation.Tracker).At(s.view()); p.Fate != replay.FateTruncated || p.Healer != truncation.ByCondition {
		t.Errorf("got %+v", p)
	}
}
