package health_test

import (
	"errors"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay/window"
)

// Only the writes of the failed test count, and the nodes are described as they were at its first failure. The same holds for a long run.
func TestOutcomeAtAFailure(t *testing.T) {
	tier.Slow(t)
	for seed := range max(4, tier.Size(40)) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		writes := 1 + random.IntN(12)
		isCutOff := seed%2 == 0

		var victim string
		whole := servertest.Join(t, servertest.Record(t, servertest.Options{InTest: true, Tell: true}, func(c *servertest.Cluster) {
			c.Write(1, random.IntN(12))
			c.Sleep(time.Millisecond)
			passed := time.Now()

			follower := c.Followers()[0]
			victim = follower.ID()
			follower.Cut(isCutOff)
			c.Write(1, writes)
			c.Sleep(200 * time.Millisecond)
			c.Fail(calls.Fail{Test: "TestA/b", Line: "a_test.go:7", Message: "first"}, passed)

			follower.Stop()
			c.Write(1, 30)
			c.Fail(calls.Fail{Test: "TestA/c", Message: "second"}, passed)
		})...)

		for _, run := range []*window.Run{window.RunOf(whole), windowtest.Roll(t, whole, 300, nil)} {
			var s health.Survey
			if err := run.Scan(t.Context(), 0, math.MaxInt, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
				t.Fatal(err)
			}
			f := s.Outcome.Failure
			if f == nil {
				t.Fatalf("seed %d: there is no failure", seed)
			}

			text := strings.Join(s.Outcome.Lines(2), "\n")
			isWrong := func(n outcome.NodeEnd) bool {
				if n.Name == victim && isCutOff {
					return n.Standing != outcome.NotStored
				}
				return n.Standing != outcome.Current
			}
			if f.Then.Counts != (outcome.AnswerCounts{OK: writes}) || slices.ContainsFunc(f.Then.Test.Nodes, isWrong) {
				t.Errorf("seed %d: want %d writes, and %s behind: %t\n%s", seed, writes, victim, isCutOff, text)
			}

			place, _ := s.Outcome.Opening()
			if h, _ := outcome.FailureHeadline(whole.At(place.Events)); h.Text != `TestA/b failed at a_test.go:7: "first".` || !strings.HasPrefix(text, h.Text) {
				t.Errorf("seed %d: it opens on %q, and says\n%s", seed, h.Text, text)
			}
		}
	}
}

// A deferred call can break a store before the recorder sees the panic. A reported failure is the control.
func TestAPanicHasNoKnownMoment(t *testing.T) {
	for how, isDated := range map[calls.How]bool{calls.Panicked: false, calls.Reported: true} {
		whole := servertest.Join(t, servertest.Record(t, servertest.Options{InTest: true, Tell: true}, func(c *servertest.Cluster) {
			c.Write(1, 2)
			c.Leader().FailSnapshot(errors.New("database is closed"))
			c.Sleep(time.Millisecond)
			c.Fail(calls.Fail{How: how, Test: "TestA", Line: "a_test.go:7"}, time.Time{})
		})...)

		for _, run := range []*window.Run{window.RunOf(whole), windowtest.Roll(t, whole, 300, nil)} {
			var s health.Survey
			if err := run.Scan(t.Context(), 0, math.MaxInt, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
				t.Fatal(err)
			}
			if _, hasSuspect := s.Outcome.Failure.Suspect(); hasSuspect != isDated {
				t.Errorf("failure %d has a suspect: %t", how, hasSuspect)
			}

			text := strings.Join(s.Outcome.TestLines(), "\n")
			for part, want := range map[string]bool{
				"database is closed":                true,
				"At the failure":                    isDated,
				"unknown moment.\nWhat follows may": !isDated,
				"after its deferred calls, n1 led":  !isDated,
			} {
				if strings.Contains(text, part) != want {
					t.Errorf("want %q: %t, got\n%s", part, want, text)
				}
			}
		}
	}
}
