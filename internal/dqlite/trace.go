package dqlite

import (
	"bufio"
	"bytes"
	"io"

	"raftscope/internal/base/files/plaintext"
)

// lineMax is the largest length of a line in bytes. dqlite's have up to 1200.
const lineMax = 64 << 10

// trace is one trace.
type trace struct {
	in     *bufio.Reader
	parser parser
	clock  clock
	line   line // the next usable one, or of form other
	ended  bool
	used   bool // it had a line about a machine
	talks  bool // it had an AppendEntries

	skips func(text []byte) bool // tells lines that are not worth parsing; may be nil

	lines    int
	damaged  int
	firstBad int  // number of the first damaged line
	partial  bool // it has a crash trace without the lines before it
}

func newTrace(in io.Reader) *trace {
	return &trace{in: bufio.NewReaderSize(plaintext.NewReader(in), lineMax), parser: newParser()}
}

// advance reads up to the next usable line, unless there is one already.
func (t *trace) advance(c *Counts) error {
	l := &t.line
	for gap := false; !l.usable() && !t.ended; {
		if err := t.readLine(); err != nil || t.ended {
			*l = line{}
			return err
		}
		c.add(l)
		t.lines++
		if l.form == bad {
			if t.damaged++; t.damaged == 1 {
				t.firstBad = t.lines
			}
		}
		t.partial = t.partial || l.afterGap
		t.used = t.used || l.usable() && l.form != raft
		gap = gap || l.afterGap || l.form == bad
		if l.usable() {
			l.afterGap, l.at = gap, t.clock.correct(l.at)
			t.talks = t.talks || l.step.verb == sendsAppend || l.step.verb == getsAppend
		}
	}
	return nil
}

// readLine reads one line of any form.
func (t *trace) readLine() error {
	text, err := t.in.ReadSlice('\n')
	switch {
	case len(text) == 0:
		t.ended = true
	case err == bufio.ErrBufferFull:
		t.line = line{form: tooLong(text)}
		err = t.skip()
	case t.skips != nil && t.skips(text):
		t.line.form, t.line.afterGap = other, false
	default:
		t.parser.parse(plaintext.Tidy(text), &t.line)
		if t.line.form == raft && isDigit(text[len(text)-1]) {
			t.line.form = bad // the file may end in the middle of this number
		}
	}
	if err == io.EOF {
		return nil
	}
	return err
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
