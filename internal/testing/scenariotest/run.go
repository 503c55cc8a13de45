// Package scenariotest gives tests the events of real runs.
package scenariotest

import (
	"context"
	"io"
	"strings"
	"testing"

	"raftscope"
	"raftscope/internal/grammar"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/replay"
)

// Run returns the timeline of a scenario that ships with raftscope. It skips the test under the race
// detector, which makes runs differ.
func Run(t testing.TB, name string) *replay.Timeline {
	t.Helper()
	in, err := raftscope.Scenarios.Open(name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	return run(t, name, in)
}

// Lines is Run for the text of a scenario.
func Lines(t testing.TB, text string) *replay.Timeline {
	t.Helper()
	return run(t, "test", strings.NewReader(text))
}

func run(t testing.TB, name string, in io.Reader) *replay.Timeline {
	t.Helper()
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	file, err := grammar.ParseFile(name, in)
	if err != nil {
		t.Fatal(err)
	}
	v, err := scenario.Run(context.Background(), file, io.Discard, scenario.Options{Whole: true})
	if err != nil || !v.OK() {
		t.Fatalf("%s: %v, %s", name, err, v.Failure())
	}
	return v.Kept
}
