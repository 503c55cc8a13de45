package wire

import "hash/crc32"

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
