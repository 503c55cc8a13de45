package debugger

import (
	"errors"
	"path/filepath"
	"testing"

	"raftscope/replay/frames"
	"raftscope/sm"
)

// Events that are all alike, such as refused calls without payload, compress so well that a reader could take the file for an attack.
func TestRecordingOfEqualEventsOpens(t *testing.T) {
	events := make([]sm.Event, 150_000)
	for i := range events {
		events[i] = sm.Event{Seq: uint64(i + 1), Type: sm.Born, Machine: sm.ID(i + 1), Kind: "entry"}
	}
	target := RecordTarget{Path: filepath.Join(t.TempDir(), "run.rsc")}
	rec, err := target.Create(1, false, nil)
	if err == nil {
		err = errors.Join(rec.Take(events), rec.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	file, err := frames.OpenFile(target.Path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var room frames.MemoryBudget
	if err := file.EachFrame(0, func(f frames.Frame) error { return room.Take(&f, file.Size(), 0) }); err != nil {
		t.Error(err)
	}
}
