package dqlite

import (
	"bufio"
	"bytes"
	"io"

	"raftscope/internal/base/plaintext"
)

// lineMax is the largest length of a line in bytes. dqlite's have up to 1200.
const lineMax = 64 << 10

// A chunk ends with this many lines, or once their texts have this many bytes.
const (
	chunkLines = 512
	chunkBytes = 64 << 10
)

// lineReader parses the lines of a trace. It parses one chunk while its caller uses the chunk before it.
type lineReader struct {
	current lineChunk
	taken   int            // of its lines
	parsed  chan lineChunk // nil before the first line. It has room, so a goroutine ends even if nobody waits for it

	// Only for the goroutine that parses.
	in     *bufio.Reader
	parser lineParser
	skips  func(text []byte) bool // tells lines that are not worth parsing; may be nil
}

// lineChunk is some consecutive lines.
type lineChunk struct {
	lines []traceLine
	texts []byte // that the lines point into
	err   error  // after the lines
}

func newLines(in io.Reader) *lineReader {
	return &lineReader{in: bufio.NewReaderSize(plaintext.NewReader(in), lineMax), parser: newParser()}
}

// next reads one line of any form, which is valid until the next call. At the end, it fails with io.EOF.
func (s *lineReader) next(l *traceLine) error {
	if s.parsed == nil {
		s.parsed = make(chan lineChunk, 1)
		s.fill(lineChunk{})
	}
	for s.taken == len(s.current.lines) {
		used := s.current
		if used.err != nil {
			return used.err
		}
		if s.current, s.taken = <-s.parsed, 0; s.current.err == nil {
			go s.fill(used)
		}
	}
	*l = s.current.lines[s.taken]
	s.taken++
	return nil
}

// fill parses the next chunk into the memory of an old one. It hands over what it has before it waits for a pipe.
func (s *lineReader) fill(b lineChunk) {
	b.lines, b.texts = b.lines[:0], b.texts[:0]
	for more := true; more; {
		b.err = s.read(&b)
		more = b.err == nil && len(b.lines) < chunkLines && len(b.texts) < chunkBytes && s.in.Buffered() > 0
	}
	s.parsed <- b
}

// read adds a line to a chunk, if there is one.
func (s *lineReader) read(b *lineChunk) error {
	text, err := s.in.ReadSlice('\n')
	if len(text) == 0 {
		return err
	}
	b.lines = append(b.lines, traceLine{lineForm: other})
	l := &b.lines[len(b.lines)-1]
	switch {
	case err == bufio.ErrBufferFull:
		l.lineForm = tooLong(text)
		for err == bufio.ErrBufferFull {
			_, err = s.in.ReadSlice('\n')
		}
	case s.skips == nil || !s.skips(text):
		begin := len(b.texts)
		b.texts = append(b.texts, plaintext.Tidy(text)...)
		s.parser.parse(b.texts[begin:], l)
		if l.lineForm == raft && isDigit(text[len(text)-1]) {
			l.lineForm = bad // the file may end in the middle of this number
		}
		l.flawed = plaintext.IsDamaged(text)
	}
	return err
}

// tooLong returns the form of a line that is longer than lineMax, from its beginning.
func tooLong(start []byte) lineForm {
	if bytes.HasPrefix(start, []byte(tracer)) {
		return bad
	}
	return other
}
