package frames

import (
	"errors"
	"fmt"

	"raftscope/recorder/wire"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ErrTooLarge: the content of the recording needs too much memory.
var ErrTooLarge = errors.New("recording needs too much memory")

const (
	// The content of a file may need roomMin bytes of memory, and roomPerByte more for each byte of
	// the file. A run needs about 35 per byte, and 90 with large batches. A hostile file can need millions.
	roomMin     = 24 << 20
	roomPerByte = 96

	// The memory of an event and of a machine in a timeline, without texts. The benchmark of
	// package replay measures them.
	memoryEvent   = 64
	memoryMachine = 192
	// memoryCall is the additional memory of a client's call while its history is checked.
	memoryCall = 1500
	// memoryKinds is the memory of kinds per byte of their uncompressed payload.
	memoryKinds = 16
)

// MemoryBudget limits the memory for the content of a file. If you keep data from frames, call Take for
// each frame first. The zero value is ready.
type MemoryBudget struct{ used int64 }

// Take reserves memory for the content of f. It fails with ErrTooLarge if that is too much for a
// file of size bytes, or more than limit. A limit of 0 means none.
func (r *MemoryBudget) Take(f *Frame, size, limit int64) error {
	room := roomMin + roomPerByte*size
	if limit > 0 {
		room = min(room, limit)
	}
	need := f.memory()
	if r.used+need > room {
		if f.Kind == wire.FrameEvents {
			return fmt.Errorf("%w: more than %d MB at event %d", ErrTooLarge, room>>20, f.Events[0].Seq)
		}
		return fmt.Errorf("%w: more than %d MB for kinds", ErrTooLarge, room>>20)
	}
	r.used += need
	return nil
}

// Add reserves memory for some events, without a limit.
func (r *MemoryBudget) Add(events []sm.Event) {
	r.used += (&Frame{Kind: wire.FrameEvents, Events: events}).memory()
}

// Used returns how many bytes are reserved.
func (r *MemoryBudget) Used() int64 { return r.used }

// Tight reports whether Take would soon fail for a file of size bytes.
func (r *MemoryBudget) Tight(size int64) bool { return r.used > roomMin/2+roomPerByte*size }

// memory returns how much memory f needs, to keep it and to show it. Events may share a text, but
// each needs its own memory to show it.
func (f *Frame) memory() int64 {
	if f.Kind != wire.FrameEvents {
		return memoryKinds * int64(f.Unpacked)
	}
	n := memoryEvent * len(f.Events)
	for i := range f.Events {
		e := &f.Events[i]
		n += len(e.Key) + len(e.Text)
		if e.Kind != "" {
			n += memoryMachine
		}
		if e.Kind == catalog.Exec.Name() || e.Kind == catalog.Read.Name() {
			n += memoryCall
		}
	}
	return int64(max(n, int(f.Unpacked))) // one text keeps the texts of the whole frame in memory
}
