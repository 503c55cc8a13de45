package wire

import "fmt"

// Attachments gives package save access to the frames of a recording that are not part of its run. recorder.File and
// frames.File embed it, like RunEnd.
type Attachments struct {
	write   func(frame []byte) error
	offsets []int64
}

// Attacher is a *recorder.File or a *frames.File.
type Attacher interface{ attachments() *Attachments }

func (a *Attachments) attachments() *Attachments { return a }

// OnAttach sets how Attach writes a frame.
func OnAttach(w Attacher, write func(frame []byte) error) { w.attachments().write = write }

// Attach appends a frame from NewFrame to a *recorder.File.
func Attach(w Attacher, frame []byte) error { return w.attachments().write(frame) }

// ListAttachment adds a frame to those that Attached returns.
func ListAttachment(r Attacher, offset int64) {
	a := r.attachments()
	a.offsets = append(a.offsets, offset)
}

// Attached returns the offsets of the investigation frames and journal frames of a *frames.File, in order.
func Attached(r Attacher) []int64 { return r.attachments().offsets }

// NewFrame returns an uncompressed frame without events. It fails with ErrTooLarge.
func NewFrame(kind FrameKind, count int, payload []byte) ([]byte, error) {
	if len(payload) > PayloadMax {
		return nil, fmt.Errorf("frame of %d bytes: %w", len(payload), ErrTooLarge)
	}
	frame := append(make([]byte, FrameHeaderLen, FrameHeaderLen+len(payload)), payload...)
	Seal(frame, FrameHeader{Kind: kind, Count: uint32(count), Unpacked: uint32(len(payload))})
	return frame, nil
}
