package tui

import (
	"flag"
	"testing"

	"raftscope/internal/testing/runtest"
	"raftscope/sm"
)

var zoomedRecording = flag.String("recording", "", "the file for BenchmarkZoom, with an index and at least 43 s")

// BenchmarkZoom goes from the start of a recording to the figures of 2 s in view 4. With -cpu 1, its time is the CPU time.
func BenchmarkZoom(b *testing.B) {
	if *zoomedRecording == "" {
		b.Skip("it needs -recording")
	}

	for b.Loop() {
		b.StopTimer()
		src := openedSource(b, runtest.Replayed, *zoomedRecording)
		src.OpenAt = new(sm.Time(0))
		c := newCockpit(b, src, 120, 36)
		b.StartTimer()

		c.command("zoom 41s 43s ; view time")
		c.shows(" writes: ")
	}
}
