package engine

import (
	"errors"
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftscope/engine/internal/cluster"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// oldRun is a model of a run of release 0.5.0. A timer moves at each of its places, unless the pool is as it was then.
type oldRun []struct {
	events, shows int
	full          bool
}

func (run oldRun) try(refills cluster.Refills) error {
	for _, place := range run {
		passed, _ := slices.BinarySearch(refills, place.events+1)
		if full := passed%2 == 1; full != place.full {
			return &divergence{error: ErrDiverged, equal: place.shows}
		}
	}
	return nil
}

func TestSearchFindsRefills(t *testing.T) {
	for name, run := range map[string]oldRun{
		"one":   {{200_000, 260_000, true}},
		"mixed": {{10_000, 30_000, false}, {90_000, 100_000, true}, {150_000, 260_000, false}},
	} {
		if err := repeatWith(nil, run.try); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSearchGivesUp(t *testing.T) {
	tooClose := oldRun{{50_000, 60_000, true}, {50_001, 70_000, false}}
	if err := repeatWith(nil, tooClose.try); !errors.Is(err, ErrDiverged) || !strings.Contains(err.Error(), "Up to release 0.5.0") {
		t.Errorf("if refills matter, got %v", err)
	}

	tries := 0
	err := repeatWith(nil, func(cluster.Refills) error {
		tries++
		return &divergence{error: ErrDiverged, equal: 100_000}
	})
	if !errors.Is(err, ErrDiverged) || strings.Contains(err.Error(), "0.5.0") || tries != TriesMax+1 {
		t.Errorf("if they do not, got %v after %d tries", err, tries)
	}
}

// Release 0.5.0 gave this digest on a busy machine, where its reports kept the pool full.
func TestRunOfBusyMachineResumes(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled || !strings.HasPrefix(runtime.Version(), "go1.26") {
		t.Skip("select picks differently than in that run")
	}
	const digest = "1a6f76e6f645d88d"

	opt := SessionOptions{Whole: true, refills: cluster.Refills{0}}
	old := start(t, "cluster nodes=5 SnapshotInterval=20s SnapshotThreshold=200 TrailingLogs=100", opt)
	doLimited := func(line string) { // a command without a limit would end the refills
		for _, cmd := range enginetest.Commands(t, line) {
			if err := old.DoUntil(cmd, Moment{At: math.MaxInt64, Events: math.MaxInt}); err != nil {
				t.Fatal(err)
			}
		}
	}
	doLimited("run until leader ; client rate=40 ; advance 60s")
	doLimited("crash " + old.Timeline().View().Leader() + " ; advance 2s")
	if got := old.Digest().String(); got != digest {
		t.Fatalf("got the digest %s, want %s", got, digest)
	}

	j, err := JournalOf(old.Timeline().View().Later(old.Now()))
	if err != nil {
		t.Fatal(err)
	}
	s, err := Resume(t.Context(), j, SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if s.Digest() != old.Digest() || s.Tries() <= TriesMax {
		t.Errorf("got the digest %s after %d tries, want %s after a search", s.Digest(), s.Tries(), digest)
	}
}
