package spool

import (
	"io"
	"time"

	"raftscope/engine/record/calls"
)

// frameRing holds the newest frames. They expire only when others arrive, so a recorder that is off keeps its last minutes.
type frameRing struct {
	window  time.Duration
	sizeMax int

	frames  []ringFrame // oldest first
	size    int         // in bytes, with the overhead
	expired Cursor      // how many frames have left
}

type ringFrame struct {
	frame []byte // never changes, so readers and the backlog share it
	at    time.Time
}

func (r *frameRing) add(frame []byte, now time.Time) {
	r.frames = append(r.frames, ringFrame{frame, now})
	r.size += cap(frame) + batchOverhead
	for len(r.frames) > 1 && (r.size > r.sizeMax || now.Sub(r.frames[0].at) > r.window) {
		r.size -= cap(r.frames[0].frame) + batchOverhead
		r.frames[0] = ringFrame{}
		r.frames = r.frames[1:]
		r.expired++
	}
}

// span returns the time between the oldest and the newest frame.
func (r *frameRing) span() time.Duration {
	if len(r.frames) == 0 {
		return 0
	}
	return r.frames[len(r.frames)-1].at.Sub(r.frames[0].at)
}

// Reach estimates how long a new frame will stay in the ring. Under heavy load, that is less than Options.Window.
func (s *Spool) Reach() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	r := &s.ring
	if r.size <= r.sizeMax/2 {
		return r.window
	}
	return min(r.window, time.Duration(float64(r.span())*float64(r.sizeMax)/float64(r.size)))
}

// Cursor is a place in the sequence of all frames of a Spool. Zero is before the first one.
type Cursor uint64

// Frames are compressed frames, oldest first. Do not change them.
type Frames [][]byte

// Recent returns the frames in the ring that come after a cursor, and the cursor after them. It never waits for the disk.
func (s *Spool) Recent(after Cursor) (Frames, Cursor) {
	s.pack()
	s.mu.Lock()
	defer s.mu.Unlock()
	r := &s.ring
	end := r.expired + Cursor(len(r.frames))
	after = min(max(after, r.expired), end)
	frames := make(Frames, 0, end-after)
	for _, k := range r.frames[after-r.expired:] {
		frames = append(frames, k.frame)
	}
	return frames, end
}

// WriteTo writes the frames as a complete file: calls.Magic comes first.
func (frames Frames) WriteTo(w io.Writer) (int64, error) {
	n, err := io.WriteString(w, calls.Magic)
	total := int64(n)
	for i := 0; i < len(frames) && err == nil; i++ {
		n, err = w.Write(frames[i])
		total += int64(n)
	}
	return total, err
}

// Size returns how many bytes WriteTo writes.
func (frames Frames) Size() int64 {
	size := int64(len(calls.Magic))
	for _, frame := range frames {
		size += int64(len(frame))
	}
	return size
}

// newest returns the last frames that fit into a file of sizeMax bytes, but at least one.
func (frames Frames) newest(sizeMax int64) Frames {
	for size := frames.Size(); size > sizeMax && len(frames) > 1; frames = frames[1:] {
		size -= int64(len(frames[0]))
	}
	return frames
}
