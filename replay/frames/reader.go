package frames

import (
	"fmt"
	"io"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// Frame is one frame of a recording or a stream. Its slices are valid until the next frame is
// read, and its strings forever.
type Frame struct {
	Kind     wire.FrameKind
	Offset   int64  // in the stream, in bytes
	Length   uint32 // in the stream, in bytes
	Unpacked uint32 // bytes of the uncompressed payload

	Kinds  []sm.KindSpec // of wire.FrameKinds; valid forever
	Events []sm.Event    // of wire.FrameEvents
	Status []byte        // of wire.FrameStatus; strings in it may have control characters
}

// Reader reads a stream frame by frame. It keeps one frame in memory, which is limited to 16 MiB
// before it is decoded. On a pipe, it returns a frame as soon as all of it has arrived. It is not
// safe for concurrent use.
type Reader struct {
	in        peekBuffer
	begun     bool // the header has been read
	header    wire.Header
	headerErr error
	lost      bool // the position of the next frame is unknown
	dec       frameDecoder
	err       error // why there are no more frames
}

// NewReader returns a reader of src. It reads nothing yet.
func NewReader(src io.Reader) *Reader { return &Reader{in: peekBuffer{src: src}} }

// Header returns the stream's header. It fails with ErrNotRecording, ErrVersion, ErrDamaged or the
// error of the stream. Then Next fails too.
func (r *Reader) Header() (wire.Header, error) {
	if !r.begun {
		r.begun = true
		r.header, r.headerErr = r.readHeader()
	}
	return r.header, r.headerErr
}

func (r *Reader) readHeader() (wire.Header, error) {
	b, err := r.in.peek(wire.HeaderFixedLen)
	if err != nil && err != io.EOF {
		return wire.Header{}, fmt.Errorf("read header: %w", err)
	}
	n, err := wire.ParseHeaderLen(b)
	if err != nil {
		return wire.Header{}, damage(err, 0)
	}
	b, err = r.in.peek(n)
	switch {
	case err == io.EOF:
		return wire.Header{}, &Damage{Offset: int64(len(b)), What: "header is incomplete", Expected: fmt.Sprintf("%d bytes", n), Cut: true}
	case err != nil:
		return wire.Header{}, fmt.Errorf("read header: %w", err)
	}
	h, err := wire.ParseHeader(b)
	if err != nil {
		return wire.Header{}, fmt.Errorf("read header: %w", damage(err, 0))
	}
	cleanHeader(&h)
	r.in.skip(n)
	return h, nil
}

// Next returns the next frame with kinds, events or a status, and skips all others. It fails with
// io.EOF at the end, or with the error of the stream. You can call it again after a *Damage, or
// after ErrVersion for a frame with an unknown compression: it continues with the next frame.
func (r *Reader) Next() (Frame, error) {
	if _, err := r.Header(); err != nil {
		return Frame{}, err
	}
	for r.err == nil {
		if r.lost {
			r.find()
			continue
		}
		if f, known, err := r.frame(); known || err != nil {
			return f, err
		}
	}
	return Frame{}, r.err
}

// frame reads the frame at the current position. It reports false for one that Next skips.
func (r *Reader) frame() (f Frame, known bool, err error) {
	at := r.in.offset
	b, err := r.in.peek(wire.FrameHeaderLen)
	if err != nil {
		return f, false, r.end(err, at, len(b), 0)
	}
	h, err := wire.ParseFrameHeader(b)
	if err != nil {
		r.in.skip(1)
		r.lost = true
		return f, false, damage(err, at)
	}
	length := wire.FrameHeaderLen + int(h.Length)
	b, err = r.in.peek(length)
	if err != nil {
		return f, false, r.end(err, at, len(b), eventsOf(h))
	}
	r.in.skip(length)
	payload := b[wire.FrameHeaderLen:]
	if h.Kind < wire.FrameKinds || h.Kind > wire.FrameStatus {
		return f, false, checkPayload(h, payload, at)
	}
	f, err = r.dec.decode(at, h, payload)
	return f, true, err
}

// end returns the error for a stream that ends after the first bytes of a frame, or after none.
func (r *Reader) end(err error, at int64, have int, lost uint64) error {
	if err != io.EOF {
		r.err = fmt.Errorf("read frame at byte %d: %w", at, err)
		return r.err
	}
	r.err = io.EOF
	if have == 0 {
		return io.EOF
	}
	return &Damage{Offset: at + int64(have), What: "frame is incomplete", Expected: "the rest of it", Lost: lost, Cut: true}
}

// find skips to the next valid frame header. It tries every byte, because the magic may also
// occur inside a header. The time is linear in the number of bytes.
func (r *Reader) find() {
	for {
		b, err := r.in.peek(wire.FrameHeaderLen)
		if err != nil {
			r.in.skip(len(b))
			if r.err = err; err != io.EOF {
				r.err = fmt.Errorf("read at byte %d: %w", r.in.offset, err)
			}
			return
		}
		if b[0] == wire.FrameMagic[0] {
			if _, err := wire.ParseFrameHeader(b); err == nil {
				r.lost = false
				return
			}
		}
		r.in.skip(1)
	}
}

// peekBuffer buffers a reader. It can look ahead any number of bytes, and never waits for more than
// it needs.
type peekBuffer struct {
	src        io.Reader
	buf        []byte
	start, end int   // of the unused bytes in buf
	offset     int64 // of these bytes in the stream
	err        error // of src
}

const (
	readMin  = 64 << 10
	emptyMax = 100 // empty reads in a row before peek gives up
)

// peek returns the next n bytes without using them. If there are fewer, it returns those and the
// error. The buffer grows with the bytes that arrive, because n may come from a hostile header.
func (in *peekBuffer) peek(n int) ([]byte, error) {
	for empty := 0; in.end-in.start < n; {
		if in.err != nil {
			return in.buf[in.start:in.end], in.err
		}
		in.makeRoom()
		got, err := in.src.Read(in.buf[in.end:])
		in.end += got
		in.err = err
		if empty++; got > 0 {
			empty = 0
		}
		if empty > emptyMax {
			in.err = io.ErrNoProgress
		}
	}
	return in.buf[in.start : in.start+n], nil
}

// makeRoom makes room for the next read. It moves the unused bytes to the front, or doubles the
// buffer.
func (in *peekBuffer) makeRoom() {
	if in.end < len(in.buf) {
		return
	}
	to := in.buf
	if in.end-in.start > len(in.buf)/2 || len(in.buf) == 0 {
		to = make([]byte, max(readMin, 2*len(in.buf)))
	}
	in.end = copy(to, in.buf[in.start:in.end])
	in.start = 0
	in.buf = to
}

// skip uses n bytes, which must have been peeked.
func (in *peekBuffer) skip(n int) {
	in.start += n
	in.offset += int64(n)
	if in.start == in.end {
		in.start, in.end = 0, 0
	}
}
