// Package timelinetest gives tests the timelines of recordings and of made-up events.
package timelinetest

import (
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/sm"
)

// Recorded returns the timeline of a recording.
func Recorded(t testing.TB, path string) *replay.Timeline {
	t.Helper()
	l, err := load.Open(path, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if err := l.Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	return l.Timeline()
}

// Of returns the timeline of some events. Their machines have the kinds of package recordertest.
func Of(t testing.TB, events []sm.Event) *replay.Timeline {
	t.Helper()
	tl := replay.NewTimeline()
	if err := tl.AddKinds(recordertest.Kinds()); err != nil {
		t.Fatal(err)
	}
	if err := tl.Append(events); err != nil {
		t.Fatal(err)
	}
	return tl
}

// Large returns the timeline of a cluster that writes until it has that many machines.
func Large(t testing.TB, machines int) *replay.Timeline {
	t.Helper()
	tl, c := Of(t, nil), recordertest.NewCluster()
	for c.Machines() < machines {
		for range 100 {
			c.Write()
		}
		if err := tl.Append(c.Take()); err != nil {
			t.Fatal(err)
		}
	}
	return tl
}
