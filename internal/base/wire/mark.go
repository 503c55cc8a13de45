package wire

import (
	"hash/crc32"
	"io"
)

// Writing is a recording that is being written. recorder.File.Internal returns one.
type Writing interface {
	Attacher

	// Mark writes the pending events, and returns the place after them. ok is false if the recording has stopped, or cuts
	// the payload.
	Mark() (m Mark, ok bool)
	// CopyEvents gives a recording without events those of another one up to a mark, and does not decode them. It fails unless
	// they are intact. The recording may have some of them then, and is useless.
	CopyEvents(recording io.Reader, upTo Mark) error
}

// Mark is a place between two frames of events. It is also valid in a copy of them.
type Mark struct {
	Summary // of the events so far
	Chain   Chain
}

// Chain identifies a series of frames.
type Chain uint32

// Add adds the frame that has a header.
func (c *Chain) Add(header []byte) {
	const ownChecksum = 4 // with that, all headers would have the same effect
	*c = Chain(crc32.Update(uint32(*c), castagnoli, header[:FrameHeaderLen-ownChecksum]))
}
