package frames_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// kept has a recording for every version of the format. They must always open. Never record one
// again: if a change breaks it, the change is wrong.
var kept = []struct {
	file    string
	format  uint16
	start   time.Time
	raft    string
	kinds   int
	frames  int // of events
	first   string
	summary wire.Summary
}{
	// A fixture of format 1: a run with a truncation.
	{"v1.rsc", 1, time.Date(2026, 11, 22, 12, 0, 0, 0, time.UTC), "v1.7.3", 16, 24, "cluster seed=7",
		wire.Summary{Index: 18968, Frames: 25, Events: 984, Machines: 112, Links: 104, Attributes: 384, Seed: 7,
			Digest: 0x712b98ccb87b0a21, Last: 3828772206}},
}

func TestKeptRecordings(t *testing.T) {
	files, err := filepath.Glob("../../testdata/recordings/*.rsc")
	if err != nil || len(files) != len(kept) {
		t.Errorf("%d recordings, expected %d: %v", len(files), len(kept), err)
	}
	for _, k := range kept {
		path := filepath.Join("../../testdata/recordings", k.file)
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		f, err := frames.OpenFile(path)
		if err != nil {
			t.Error(err)
			continue
		}
		h := f.Header()
		if h.Format != k.format || h.Seed != k.summary.Seed || !h.Start.Equal(k.start) || h.Versions["github.com/hashicorp/raft"] != k.raft {
			t.Errorf("%s: header %+v", k.file, h)
		}
		kinds, err := f.Kinds()
		if err != nil || len(kinds) != k.kinds || f.Frames() != k.frames {
			t.Errorf("%s: %d kinds, %d frames, %v", k.file, len(kinds), f.Frames(), err)
		}
		for _, kind := range kinds {
			if i := slices.IndexFunc(kind.States, func(s sm.StateSpec) bool { return s.Name == catalog.Stored }); kind.Name == catalog.Entry.Name() && i < 0 {
				t.Errorf("%s: its entries are never %s: %+v", k.file, catalog.Stored, kind.States)
			}
		}
		events := all(t, f)
		var digest sm.Digest
		for i := range events {
			digest.Add(&events[i])
		}
		if summary := summaryOf(t, b); summary != k.summary || digest != k.summary.Digest || uint64(len(events)) != k.summary.Events {
			t.Errorf("%s: %d events, digest %s, summary %+v", k.file, len(events), digest, summary)
		}
		if !f.Complete() || f.Damaged() != 0 || len(events) == 0 || events[0].Type != sm.Command || events[0].Text != k.first {
			t.Errorf("%s: complete %v, damage %v, first event %+v", k.file, f.Complete(), f.Damage(), events[0])
		}
		f.Close()
	}
}
