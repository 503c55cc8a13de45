package recorder

import (
	"bufio"
	"errors"
	"io"
	"slices"

	"raftscope/recorder/wire"
)

// Mark writes the pending events, and returns the place after them. ok is false if the recording has stopped, or cuts the payload.
func (f *File) Mark() (m wire.Mark, ok bool) {
	f.with(func() error {
		err := f.enc.Flush()
		m = wire.Mark{Summary: f.sum, Chain: f.chain}
		ok = err == nil && f.strip == nil
		return err
	})
	return m, ok
}

var errOtherEvents = errors.New("the recording does not have the marked events")

// CopyEvents copies another recording's events up to a mark into an empty recording, without decoding them. It fails unless they
// are intact. The recording may have some of them then, and is useless.
func (f *File) CopyEvents(recording io.Reader, upTo wire.Mark) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.strip != nil {
		return errors.New("the payload of copied frames cannot be cut")
	}

	in := bufio.NewReader(recording)
	if err := skipHeader(in); err != nil {
		return err
	}
	if err := f.copyFrames(in, upTo.Events); err != nil {
		return err
	}
	if f.chain != upTo.Chain {
		return errOtherEvents
	}

	upTo.Seed = f.sum.Seed
	f.sum = upTo.Summary
	return nil
}

func skipHeader(in *bufio.Reader) error {
	fixed, _ := in.Peek(wire.HeaderFixedLen) // a short one does not parse
	length, err := wire.ParseHeaderLen(fixed)
	if err == nil {
		_, err = in.Discard(length)
	}
	return err
}

// copyFrames writes the frames of events up to the one that has a number.
func (f *File) copyFrames(in *bufio.Reader, last uint64) error {
	var frame []byte
	for next := uint64(1); next <= last; {
		header, _ := in.Peek(wire.FrameHeaderLen) // a short one does not parse
		h, err := wire.ParseFrameHeader(header)
		if err != nil {
			return err
		}

		entry := wire.EntryOf(h)
		frame = slices.Grow(frame[:0], int(entry.Length))[:entry.Length]
		if _, err := io.ReadFull(in, frame); err != nil {
			return err
		}
		if h.Kind != wire.FrameEvents {
			continue
		}

		if wire.Checksum(frame[wire.FrameHeaderLen:]) != h.PayloadCRC {
			return errOtherEvents
		}
		if err := f.enc.write(frame, "events"); err != nil {
			return err
		}
		next = entry.Next()
	}
	return nil
}
