package dqlite

import "io"

// trace is one trace.
type trace struct {
	in    *lineReader
	clock clockOffset
	line  traceLine // the next usable one, or of form other
	ended bool
	used  bool // it had a line about a machine
	talks bool // it had an AppendEntries

	lines       int
	damaged     int
	firstBad    int // number of the first damaged line
	flawed      int // lines with damaged bytes
	firstFlawed int
	partial     bool // it has a crash trace without the lines before it
}

func newTrace(in io.Reader) *trace {
	return &trace{in: newLines(in)}
}

// advance reads up to the next usable line, unless there is one already.
func (t *trace) advance(c *Counts) error {
	l := &t.line
	for gap := false; !l.usable() && !t.ended; {
		if err := t.in.next(l); err != nil {
			*l = traceLine{}
			if t.ended = err == io.EOF; t.ended {
				return nil
			}
			return err
		}
		c.add(l)
		t.lines++
		if l.lineForm == bad {
			if t.damaged++; t.damaged == 1 {
				t.firstBad = t.lines
			}
		}
		if l.flawed {
			if t.flawed++; t.flawed == 1 {
				t.firstFlawed = t.lines
			}
		}
		t.partial = t.partial || l.afterGap
		t.used = t.used || l.usable() && l.lineForm != raft
		gap = gap || l.afterGap || l.lineForm == bad
		if l.usable() {
			l.afterGap, l.at = gap, t.clock.correct(l.at)
			t.talks = t.talks || l.step.verb == sendsAppend || l.step.verb == getsAppend
		}
	}
	return nil
}
