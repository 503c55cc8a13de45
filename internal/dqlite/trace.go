package dqlite

import (
	"bufio"
	"bytes"
	"io"

	"raftscope/internal/files/plaintext"
)

// lineMax is the largest length of a line in bytes. dqlite's have up to 1200.
const lineMax = 64 << 10

// trace is one trace.
type trace struct {
	in     *bufio.Reader
	parser parser
	line   line // the next one about a machine, or of form other
	ended  bool
	used   bool // it had a line about a machine
}

// advance reads up to the next line about a machine, unless there is one already.
func (t *trace) advance(c *Counts) error {
	for t.line.form == other && !t.ended {
		text, err := t.in.ReadSlice('\n')
		switch {
		case err == io.EOF && len(text) == 0:
			t.ended = true
			return nil
		case err == bufio.ErrBufferFull:
			t.line = line{form: tooLong(text)}
			err = t.skip()
		default:
			t.line = t.parser.parse(plaintext.Tidy(text))
		}
		if err != nil && err != io.EOF {
			return err
		}
		c.add(t.line.form)
		if t.line.form == bad {
			t.line.form = other
		}
	}
	return nil
}

// tooLong returns the form of a line that is longer than lineMax, from its beginning.
func tooLong(start []byte) form {
	if bytes.HasPrefix(start, []byte(tracer)) {
		return bad
	}
	return other
}

// skip reads to the end of a line, however long it is.
func (t *trace) skip() error {
	for {
		if _, err := t.in.ReadSlice('\n'); err != bufio.ErrBufferFull {
			return err
		}
	}
}
