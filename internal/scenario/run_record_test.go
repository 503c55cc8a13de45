package scenario

import (
	"bytes"
	"context"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/history"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/recorder"
	"raftscope/replay"
	"raftscope/replay/frames"
	"raftscope/replay/load"
	"raftscope/sm"
)

// record writes a run into a recording. It returns the live timeline and the one from the
// recording.
func record(t *testing.T, path string) (live, read *replay.Timeline) {
	t.Helper()
	name := filepath.Join(t.TempDir(), "run.rsc")
	rec, err := recorder.Create(name, recorder.FileOptions{})
	if err != nil {
		t.Fatal(err)
	}
	if err := rec.WriteKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	v := runOnce(t, path).verdict
	for i := range v.Kept.Events() {
		if err := rec.Take([]sm.Event{v.Kept.Event(i)}); err != nil {
			t.Fatal(err)
		}
	}
	rec.SetEnd(v.Status.At)
	if err := rec.Close(); err != nil {
		t.Fatal(err)
	}
	file, err := frames.OpenFile(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if d, ok := file.Digest(); !ok || d.String() != v.Digest || !file.Complete() {
		t.Errorf("digest %s (%v), the run's is %s", d, ok, v.Digest)
	}
	read = readBack(t, file)
	load.SetEnd(read, file.End())
	return v.Kept, read
}

func readBack(t *testing.T, file *frames.File) *replay.Timeline {
	t.Helper()
	read := replay.NewTimeline()
	kinds, err := file.Kinds()
	if err != nil {
		t.Fatal(err)
	}
	if err := read.AddKinds(kinds); err != nil {
		t.Fatal(err)
	}
	if err := file.EachFrame(0, func(frame frames.Frame) error { return read.Append(frame.Events) }); err != nil {
		t.Fatal(err)
	}
	if n := file.Damaged() + read.Damage().Events; n > 0 {
		t.Errorf("%d damages", n)
	}
	return read
}

// forest prints all trees, logs, nodes and outcomes.
func forest(v replay.View) string {
	var b bytes.Buffer
	for _, m := range v.Machines() {
		if view := v.Of(m); len(view.Causes()) == 0 {
			v.Tree(m, replay.Options{}).Text(&b, replay.TreeStyle{Moves: true})
		}
	}
	v.LogsText(&b, 120)
	v.NodesText(&b)
	v.OutcomesText(&b)
	history.PrintRun(context.Background(), &b, v, false)
	return b.String()
}

// TestRecordingsAreTheRun: a recording shows the same as the live run, now and at any earlier
// event.
func TestRecordingsAreTheRun(t *testing.T) {
	for i, path := range slices.DeleteFunc(golden.Scenarios(t), isLesson) { // the tests of homework record those
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			if filepath.Base(path) != "truncation.txt" {
				tier.Slow(t)
				tier.SampleFew(t, i-2) // the first scenarios are long
			}
			t.Parallel()
			if race.Enabled {
				t.Skip("a scenario's expectations hold only without the race detector")
			}
			live, read := record(t, path)
			if a, b := forest(live.View()), forest(read.View()); a != b {
				t.Fatal("at the end: ", golden.Difference(b, a))
			}
			rnd := rand.New(rand.NewPCG(1, 2))
			for range 5 {
				n := rnd.IntN(live.Events() + 1)
				if a, b := forest(prefix(t, live, n).View()), forest(read.At(n)); a != b {
					t.Fatalf("at event %d: %s", n, golden.Difference(b, a))
				}
			}
		})
	}
}

// prefix returns the timeline of a run that stopped after n events.
func prefix(t *testing.T, live *replay.Timeline, n int) *replay.Timeline {
	t.Helper()
	stopped := replay.NewTimeline()
	if err := stopped.AddKinds(engine.KindSpecs()); err != nil {
		t.Fatal(err)
	}
	for i := range n {
		if err := stopped.Append([]sm.Event{live.Event(i)}); err != nil {
			t.Fatal(err)
		}
	}
	return stopped
}
