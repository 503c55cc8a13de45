package save_test

import (
	"errors"
	"path/filepath"
	"testing"

	"raftscope/recorder"
	"raftscope/replay/frames"
	"raftscope/replay/save"
	"raftscope/sm"
)

// Events that are all alike compress so well that a reader takes the file for an attack, unless a Writer has written it.
func TestWriterKeepsReadable(t *testing.T) {
	events := make([]sm.Event, 150_000)
	for i := range events {
		events[i] = sm.Event{Seq: uint64(i + 1), Type: sm.Born, Machine: sm.ID(i + 1), Kind: "entry"}
	}
	read := func(sink func(*recorder.File) sm.Sink) error {
		path := filepath.Join(t.TempDir(), "run.rsc")
		rec, err := recorder.Create(path, recorder.FileOptions{})
		if err == nil {
			err = errors.Join(sink(rec).Take(events), rec.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
		file, err := frames.OpenFile(path)
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		var room frames.MemoryBudget
		return file.EachFrame(0, func(f frames.Frame) error { return room.Take(&f, file.Size(), 0) })
	}
	if err := read(func(f *recorder.File) sm.Sink { return f }); !errors.Is(err, frames.ErrTooLarge) {
		t.Errorf("without a Writer: %v", err)
	}
	if err := read(func(f *recorder.File) sm.Sink { return save.NewWriter(f) }); err != nil {
		t.Errorf("with a Writer: %v", err)
	}
}
