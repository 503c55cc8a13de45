package recorder_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
)

// BenchmarkFileTake measures everything that recording to a file costs: encoding,
// compression, digest and writing. Take gets as many events per call as in a real
// run.
func BenchmarkFileTake(b *testing.B) {
	for _, batch := range []int{16, recorder.FrameEvents} {
		b.Run(fmt.Sprintf("batch=%d", batch), func(b *testing.B) { benchTake(b, batch) })
	}
}

func benchTake(b *testing.B, batch int) {
	events := recordertest.Workload(1 << 16)[:1<<16]
	path := filepath.Join(b.TempDir(), "a.rsc")
	f, err := recorder.Create(path, recorder.FileOptions{})
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	n := 0
	for b.Loop() {
		from := n % len(events)
		if err := f.Take(events[from : from+batch]); err != nil {
			b.Fatal(err)
		}
		n += batch
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(n), "ns/event")
	if err := f.Close(); err != nil {
		b.Fatal(err)
	}
	info, err := os.Stat(path)
	if err != nil {
		b.Fatal(err)
	}
	b.ReportMetric(float64(info.Size())/float64(n), "B/event")
}
