package walfile

import (
	"bufio"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"slices"
	"time"
)

// The layout of a segment (raft-wal's segment/format.go and codec.go).
const (
	// Magic begins a segment.
	Magic = "\x0d\x6b\xeb\x58"

	headerSize  = 32
	frameHeader = 8
	frameEntry  = 1
	frameIndex  = 2
	frameCommit = 3
	payloadMax  = 64 << 20
	codecBinary = 1
)

var le = binary.LittleEndian

// frameReader reads the frames of a segment in order.
type frameReader struct {
	r   *bufio.Reader
	at  int64  // the offset of the next frame
	end int64  // of the file
	raw []byte // the current frame, with its header and padding
}

func newFrames(file io.ReaderAt, at, end int64) *frameReader {
	return &frameReader{r: bufio.NewReaderSize(io.NewSectionReader(file, at, end-at), 64<<10), at: at, end: end}
}

// errNoFrame: there are zeros, other bytes, or the end of the file.
var errNoFrame = errors.New("no frame")

// next reads a frame. Its payload is valid until the next call. That of a commit frame is its CRC.
func (f *frameReader) next() (kind byte, payload []byte, err error) {
	head, err := f.r.Peek(frameHeader)
	if err == io.EOF {
		return 0, nil, errNoFrame
	} else if err != nil {
		return 0, nil, err
	}
	kind, length := head[0], int64(le.Uint32(head[4:]))
	if kind == frameCommit {
		length = 0
	}
	size := frameHeader + (length+7)&^7
	if kind < frameEntry || kind > frameCommit || length > payloadMax || f.at+size > f.end {
		return 0, nil, errNoFrame
	}
	f.raw = slices.Grow(f.raw[:0], int(size))[:size]
	if _, err := io.ReadFull(f.r, f.raw); err != nil {
		return 0, nil, err
	}
	f.at += size
	if kind == frameCommit {
		return kind, f.raw[4:], nil
	}
	return kind, f.raw[frameHeader:][:length], nil
}

// Entry is a raft.Log. Its slices are only valid during the call that gets it.
type Entry struct {
	Index, Term      uint64
	Type             uint8
	Data, Extensions []byte
	AppendedAt       time.Time
}

// decode reads what raft-wal's BinaryCodec writes.
func decode(b []byte) (e Entry, ok bool) {
	ok = true
	number := func(limit uint64) uint64 {
		n, size := binary.Uvarint(b)
		if size <= 0 || n > limit {
			ok = false
			return 0
		}
		b = b[size:]
		return n
	}
	bytes := func() []byte {
		n := number(payloadMax)
		if n > uint64(len(b)) {
			ok = false
			return nil
		}
		part := b[:n:n]
		b = b[n:]
		return part
	}
	e.Index = number(indexMax)
	e.Term = number(indexMax)
	e.Type = uint8(number(math.MaxUint8))
	e.Data = bytes()
	e.Extensions = bytes()
	return e, ok && e.AppendedAt.UnmarshalBinary(b) == nil
}
