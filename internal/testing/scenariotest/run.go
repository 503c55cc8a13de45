// Package scenariotest gives tests the events of real runs.
package scenariotest

import (
	"context"
	"io"
	"strings"
	"sync"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

// shipped has the timelines that Run has returned, by name.
var shipped sync.Map

// Run returns the timeline of a scenario that ships with raftscope. A package's tests share it, so they must not change it.
// It skips the test under the race detector, which makes runs differ.
func Run(t testing.TB, name string) *replay.Timeline {
	t.Helper()
	if known, ok := shipped.Load(name); ok {
		return known.(*replay.Timeline)
	}

	in, err := scenario.Shipped.Open(name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()

	timeline := run(t, name, in)
	shipped.Store(name, timeline)
	return timeline
}

// Lines is Run for the text of a scenario. Each call makes a new timeline.
func Lines(t testing.TB, text string) *replay.Timeline {
	t.Helper()
	return run(t, "test", strings.NewReader(text))
}

// Breaking is Lines for a scenario without expectations, which may break any invariant.
func Breaking(t testing.TB, text string) *replay.Timeline {
	t.Helper()
	return play(t, "test", strings.NewReader(text)).Kept
}

func run(t testing.TB, name string, in io.Reader) *replay.Timeline {
	t.Helper()
	v := play(t, name, in)
	if !v.OK() {
		t.Fatalf("%s: %s", name, v.Failure())
	}
	return v.Kept
}

func play(t testing.TB, name string, in io.Reader) scenario.Verdict {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	file, err := grammar.ParseFile(name, in)
	if err != nil {
		t.Fatal(err)
	}
	v, err := scenario.Run(context.Background(), file, io.Discard, scenario.Options{Whole: true})
	if err != nil {
		t.Fatalf("%s: %v, %s", name, err, v.Failure())
	}
	return v
}
