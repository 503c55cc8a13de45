package load_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/replay/load"
)

// million is the number of events in the recording.
const million = 1_000_000

func millionFile(b *testing.B) string {
	b.Helper()
	path := filepath.Join(b.TempDir(), "million.rsc")
	w, err := recorder.Create(path, recorder.FileOptions{})
	if err := errors.Join(err, w.WriteKinds(recordertest.Kinds()), w.Take(recordertest.Workload(million)[:million]), w.Close()); err != nil {
		b.Fatal(err)
	}
	runtime.GC() // so that reading does not pay for writing
	return path
}

// BenchmarkLoad measures how long it takes to read a recording of a million events, and to show the first
// of them.
func BenchmarkLoad(b *testing.B) {
	path := millionFile(b)
	size, err := os.Stat(path)
	if err != nil {
		b.Fatal(err)
	}
	b.Run("whole", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			l := open(b, path, load.Options{})
			if err := l.Run(context.Background()); err != nil || l.Timeline().Events() != million {
				b.Fatal(err, l.Timeline().Events())
			}
			l.Close()
		}
		b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/million, "ns/event")
		b.ReportMetric(float64(size.Size())/million, "file-B/event")
	})
	b.Run("first-events", func(b *testing.B) {
		for b.Loop() {
			l := open(b, path, load.Options{})
			if err := l.Run(stopAt{context.Background(), l, 1}); err != context.Canceled {
				b.Fatal(err)
			}
			l.Close()
		}
	})
}

// BenchmarkProgress measures what the screen calls for each picture while a file is read.
func BenchmarkProgress(b *testing.B) {
	l, _, _ := following(b, millionFile(b), options{})
	b.ReportAllocs()
	for b.Loop() {
		if l.Progress().Size == 0 {
			b.Fatal("no size")
		}
	}
}
