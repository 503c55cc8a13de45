package frames

import "io"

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
