package wire

import "fmt"

// Attachments lists the frames of a recording that are not part of its run, in order.
type Attachments struct {
	Investigation []Located // investigation frames, journal frames and branch frames
	Windows       []Located // summary frames and keyframes
}

// Located is a frame of a recording.
type Located struct {
	Offset int64
	IndexEntry
}

// Add lists the next frame of a recording, if it is an attachment.
func (a *Attachments) Add(frame Located) {
	switch frame.Kind {
	case FrameInvestigation, FrameJournal, FrameBranch:
		a.Investigation = append(a.Investigation, frame)
	case FrameSummary, FrameKeyframe:
		a.Windows = append(a.Windows, frame)
	}
}

// NewFrame returns an uncompressed frame without events. It fails with ErrTooLarge.
func NewFrame(kind FrameKind, count int, payload []byte) ([]byte, error) {
	if len(payload) > PayloadMax {
		return nil, fmt.Errorf("frame of %d bytes: %w", len(payload), ErrTooLarge)
	}
	return AppendFrame(nil, kind, count, payload), nil
}
