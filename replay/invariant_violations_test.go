//go:build slow

package replay_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// TestBrokenWhereverCut appends a run in parts of different lengths. The same rules must be broken
// at the same events, and the answers of a view must never change.
func TestBrokenWhereverCut(t *testing.T) {
	tier.Slow(t)
	files, err := filepath.Glob("../testdata/violations/*.rsc")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	rnd := rand.New(rand.NewPCG(7, 8))
	for _, path := range files {
		kinds, events := recorded(t, path)
		all := replay.NewTimeline()
		if err := all.AddKinds(kinds); err != nil {
			t.Fatal(err)
		}
		if err := all.Append(events); err != nil {
			t.Fatal(err)
		}
		want := fmt.Sprint(all.BrokenRules())
		for range 20 {
			tl := replay.NewTimeline()
			if err := tl.AddKinds(kinds); err != nil {
				t.Fatal(err)
			}
			for rest := events; len(rest) > 0; {
				n := min(len(rest), 1+rnd.IntN(9))
				if err := tl.AppendPart(rest[:n]); err != nil {
					t.Fatal(err)
				}
				rest = rest[n:]
				if got, want := fmt.Sprint(tl.BrokenRules()), fmt.Sprint(all.At(tl.Events()).BrokenRules()); got != want {
					t.Fatalf("%s after %d events: broken %s, later %s", path, tl.Events(), got, want)
				}
			}
			tl.EndInstant()
			if got := fmt.Sprint(tl.BrokenRules()); got != want || tl.Events() != len(events) {
				t.Fatalf("%s: broken %s after %d events, want %s after %d", path, got, tl.Events(), want, len(events))
			}
		}
	}
}

// recorded reads a recording.
func recorded(t *testing.T, path string) (kinds []sm.KindSpec, events []sm.Event) {
	t.Helper()
	file, err := frames.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if kinds, err = file.Kinds(); err != nil {
		t.Fatal(err)
	}
	if err := file.EachFrame(0, func(frame frames.Frame) error { events = append(events, frame.Events...); return nil }); err != nil {
		t.Fatal(err)
	}
	return kinds, events
}
