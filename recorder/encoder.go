package recorder

import (
	"errors"
	"fmt"
	"io"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// FrameEvents is the number of events in a full frame. Larger frames would lose
// more when one is damaged, and hardly compress better.
const FrameEvents = 4096

// Header says where a recording comes from.
type Header = wire.Header

var (
	// ErrTooLarge: the data does not fit into a frame.
	ErrTooLarge = wire.ErrTooLarge
	// ErrSequence: an event has no sequence number, or one above wire.SeqMax.
	ErrSequence = errors.New("no sequence number")
)

// Encoder writes frames. It calls Write once for the header and once for each
// frame. It is not safe for concurrent use.
type Encoder struct {
	w       io.Writer
	events  wire.EventsWriter
	packer  wire.Packer
	plain   bool // frames are not compressed
	scratch []byte
	err     error // first error of w
}

// NewEncoder returns an encoder that writes uncompressed frames to w.
func NewEncoder(w io.Writer) *Encoder { return &Encoder{w: w, plain: true} }

// NewPackingEncoder returns an encoder that writes compressed frames to w.
func NewPackingEncoder(w io.Writer) *Encoder { return &Encoder{w: w} }

// WriteHeader writes the header. Call it once, before everything else.
func (e *Encoder) WriteHeader(h Header) error {
	b, err := wire.AppendHeader(e.scratch[:0], h)
	if err != nil {
		return fmt.Errorf("encode header: %w", err)
	}
	return e.write(b, "header")
}

// WriteKinds writes kinds. Later events may refer to them.
func (e *Encoder) WriteKinds(kinds []sm.KindSpec) error {
	b, err := wire.AppendKinds(e.scratch[:0], kinds)
	if err != nil {
		return fmt.Errorf("encode kinds: %w", err)
	}
	e.scratch = b
	return e.writeFrame(b, "kinds")
}

// WriteStatus writes a payload that only the two ends of a pipe understand.
func (e *Encoder) WriteStatus(payload []byte) error {
	if len(payload) > wire.PayloadMax {
		return fmt.Errorf("encode status of %d bytes: %w", len(payload), ErrTooLarge)
	}
	e.scratch = wire.AppendFrame(e.scratch[:0], wire.FrameStatus, 0, payload)
	return e.write(e.scratch, "status")
}

// WriteEvents writes events in as many frames as necessary. A new frame starts
// when one is full, after a gap in the sequence numbers, and at an event that is
// earlier than the first one of the frame. If an event fits no frame, it fails
// with ErrTooLarge or ErrSequence, and the events before it are written. It keeps
// no reference to events.
func (e *Encoder) WriteEvents(events []sm.Event) error {
	for i := range events {
		if err := e.Add(&events[i]); err != nil {
			return err
		}
	}
	return e.Flush()
}

// Add adds an event to the frame. It writes the frame if it is full or if ev does
// not fit. It keeps no reference to ev, and fails like WriteEvents.
func (e *Encoder) Add(ev *sm.Event) error {
	if !e.events.Fits(ev) {
		if err := e.makeRoom(ev); err != nil {
			return err
		}
	}
	e.events.Add(ev)
	if e.events.Len() >= FrameEvents {
		return e.Flush()
	}
	return nil
}

// Pending returns the number of events that are not yet written.
func (e *Encoder) Pending() int { return e.events.Len() }

func (e *Encoder) makeRoom(ev *sm.Event) error {
	if err := e.Flush(); err != nil {
		return err
	}
	switch {
	case ev.Seq == 0 || ev.Seq > wire.SeqMax:
		return fmt.Errorf("encode %s event numbered %d: %w", ev.Type, ev.Seq, ErrSequence)
	case !e.events.Fits(ev):
		return fmt.Errorf("encode event %d: %w", ev.Seq, ErrTooLarge)
	}
	return nil
}

// Flush writes the pending events as a frame.
func (e *Encoder) Flush() error {
	frame := e.events.Finish()
	if frame == nil {
		return e.err
	}
	return e.writeFrame(frame, "events")
}

func (e *Encoder) writeFrame(frame []byte, what string) error {
	if !e.plain {
		packed, err := e.packer.Pack(frame)
		if err != nil {
			return err
		}
		frame = packed
	}
	return e.write(frame, what)
}

func (e *Encoder) write(b []byte, what string) error {
	if e.err != nil {
		return e.err
	}
	n, err := e.w.Write(b)
	if err == nil && n < len(b) {
		err = io.ErrShortWrite
	}
	if err != nil {
		e.err = fmt.Errorf("write %s: %w", what, err)
	}
	return e.err
}
