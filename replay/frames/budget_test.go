package frames_test

import (
	"errors"
	"strings"
	"testing"

	"raftscope/internal/testing/heaptest"
	"raftscope/internal/testing/recordertest"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/replay/frames"
	"raftscope/sm"
)

// TestManyKinds: kinds that need too much memory are refused.
func TestManyKinds(t *testing.T) {
	b := recording(t, false)
	kind := sm.KindSpec{Name: "a", Doc: strings.Repeat("x", wire.KindsBytesMax-100), States: []sm.StateSpec{{Name: "b"}}}
	frame, err := wire.AppendKinds(nil, []sm.KindSpec{kind})
	if err != nil {
		t.Fatal(err)
	}
	var packer wire.Packer
	if frame, err = packer.Pack(frame); err != nil {
		t.Fatal(err)
	}
	for range 100 {
		b = append(b, frame...)
	}
	n := heaptest.Allocated(func() {
		if kinds, err := open(t, b).Kinds(); !errors.Is(err, frames.ErrTooLarge) {
			t.Errorf("%d kinds, %v", len(kinds), err)
		}
	})
	if n > memoryMax {
		t.Errorf("%d MiB allocated", n>>20)
	}
	kind.Doc += strings.Repeat("x", 100)
	if _, err := wire.AppendKinds(nil, []sm.KindSpec{kind}); !errors.Is(err, wire.ErrTooLarge) {
		t.Errorf("a frame of kinds that nobody reads: %v", err)
	}
}

// TestLongNames: a name that is too long is refused by the writer, and damage for the reader.
func TestLongNames(t *testing.T) {
	long := strings.Repeat("n", wire.NameMax+1)
	for _, kind := range []sm.KindSpec{{Name: long}, {Name: "a", States: []sm.StateSpec{{Name: long}}}} {
		if _, err := wire.AppendKinds(nil, []sm.KindSpec{kind}); !errors.Is(err, wire.ErrTooLarge) {
			t.Errorf("a kind with a long name: %v", err)
		}
	}
	e := recordertest.Workload(1)[0]
	var w wire.EventsWriter
	for e.Node = long[1:]; len(e.Node) <= wire.NameMax+1; e.Node += "n" {
		tooLong := len(e.Node) > wire.NameMax
		if err := recorder.NewEncoder(new(strings.Builder)).WriteEvents([]sm.Event{e}); errors.Is(err, wire.ErrTooLarge) != tooLong {
			t.Errorf("a node's name of %d bytes: %v", len(e.Node), err)
		}
		w.Add(&e)
		f := open(t, append(recording(t, false), w.Finish()...))
		if got := all(t, f); (len(got) == 0) != tooLong || (f.Damaged() > 0) != tooLong {
			t.Errorf("a node's name of %d bytes: %d events, damage %v", len(e.Node), len(got), f.Damage())
		}
	}
}

// All texts of a frame share their memory, even those that no event uses.
func TestUnusedTextsCount(t *testing.T) {
	frame := frames.Frame{Kind: wire.FrameEvents, Unpacked: wire.PayloadMax, Events: []sm.Event{{Seq: 1, Text: "x"}}}
	var room frames.MemoryBudget
	if first, second := room.Take(&frame, 1000, 0), room.Take(&frame, 1000, 0); first != nil || !errors.Is(second, frames.ErrTooLarge) {
		t.Errorf("got %v and %v", first, second)
	}
}
