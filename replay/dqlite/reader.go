package dqlite

import (
	"bytes"
	"errors"
	"io"
	"time"

	"raftscope/internal/base/plaintext"
	"raftscope/sm"
)

// ErrNoMachines: the traces have no lines about state machines.
var ErrNoMachines = errors.New("there are no lines about state machines here. " +
	"To make dqlite print them, set LIBDQLITE_TRACE=1. For dqlite's own tests, also add --show-stderr")

// Counts say what was in the traces, and what became of it. Every line is in one of the first five.
type Counts struct {
	StateLines  int `json:"state_lines"`  // a machine is in a new state
	RelateLines int `json:"relate_lines"` // a machine caused another one
	AttrLines   int `json:"attr_lines"`   // a machine has an attribute
	OtherLines  int `json:"other_lines"`  // not about machines
	BadLines    int `json:"bad_lines"`    // from dqlite's tracer, but cut off or damaged

	RaftLines     int `json:"raft_lines"`     // other lines that tell roles, logs and messages
	RepeatedLines int `json:"repeated_lines"` // other lines, in which a crash trace goes back over what its file has already covered
	CrashLines    int `json:"crash_lines"`    // the remaining lines of crash traces

	// SkippedLines are about machines whose first line is missing. If a trace has too many kinds, the lines about the last ones
	// count too.
	SkippedLines int `json:"skipped_lines"`
	// LateLines came so late that their time was moved.
	LateLines int `json:"late_lines"`

	Machines      int `json:"machines"`
	Links         int `json:"links"`          // without the inferred ones
	InferredLinks int `json:"inferred_links"` // from an exec to its apply-request, and to and from messages
	Violations    int `json:"violations"`     // states and moves that dqlite does not allow, and no lost line explains
	Processes     int `json:"processes"`
	Nodes         int `json:"nodes"`

	// OtherThreads share a node, because a recording cannot have a node for each.
	OtherThreads int `json:"other_threads"`

	DerivedMachines int `json:"derived_machines"` // lives of nodes, and messages; they are not in Machines
	Received        int `json:"received"`         // AppendEntries requests
	Linked          int `json:"linked"`           // those of them whose send is known
	Ambiguous       int `json:"ambiguous"`        // those that several sends fit, or that are next to a gap
	Gaps            int `json:"gaps"`             // places where lines are missing
	Clusters        int `json:"clusters"`
}

func (c *Counts) add(l *traceLine) {
	if l.dumped {
		c.CrashLines++
	}
	switch l.lineForm {
	case raft:
		c.RaftLines++
		c.OtherLines++
	case echo:
		c.RepeatedLines++
		c.OtherLines++
	case state:
		c.StateLines++
	case relate:
		c.RelateLines++
	case attr:
		c.AttrLines++
	case bad:
		c.BadLines++
	default:
		c.OtherLines++
	}
}

// eventsMax is the largest number of events that Next returns. It is that of a frame in a recording.
const eventsMax = 4096

// outlivedMin is how much earlier than the others a trace must end, so that its nodes no longer count as running.
const outlivedMin = int64(100 * time.Millisecond)

// Reader reads traces. Its memory does not grow with their length.
type Reader struct {
	traces []*trace
	memory lineResolver
	window reorderWindow
	writer eventWriter
	counts Counts
	taken  int   // events that Next returned last
	err    error // of a trace, or ErrNoMachines
}

// NewReader returns a reader of traces. It merges them by time. It reads each one ahead, on another goroutine.
func NewReader(traces ...io.Reader) *Reader {
	r := &Reader{memory: newMemory()}
	r.writer = eventWriter{counts: &r.counts, kinds: traceKinds{byName: make(map[string]*traceKind)}, names: make(map[string]int)}
	for _, in := range traces {
		r.traces = append(r.traces, newTrace(in))
	}
	return r
}

// Next returns the next events, in order and numbered without gaps. The slice is valid until the next call. At the end, Next
// fails with io.EOF, or with ErrNoMachines if there was no event. It also fails with the error of a trace.
func (r *Reader) Next() ([]sm.Event, error) {
	w := &r.writer
	w.events = w.events[:copy(w.events, w.events[r.taken:])]
	r.taken = 0
	for len(w.events) < eventsMax+heldMax {
		more, err := r.read()
		if err != nil {
			r.err = err
			return nil, err
		}
		if more && len(r.window.records) <= windowMax {
			continue
		}
		next := r.window.next()
		if next == nil {
			break
		}
		w.add(next)
		if i := next.loop.trace; r.memory.lasts[i] == next && r.traces[i].ended && r.window.newest-next.at > outlivedMin {
			w.endTrace(i)
		}
	}
	r.taken = min(len(w.events), eventsMax)
	w.assignSubjects(r.taken)
	switch {
	case w.last == 0 && len(r.window.records) == 0:
		r.err = ErrNoMachines
		return nil, r.err
	case r.taken > 0:
		return w.events[:r.taken], nil
	}
	return nil, io.EOF
}

// Err returns why Next has failed, or nil if it has only reached the end.
func (r *Reader) Err() error { return r.err }

// read reads a line about a machine into the window. It returns false at the end of all traces.
func (r *Reader) read() (more bool, err error) {
	first := -1
	for i, t := range r.traces {
		if err := t.advance(&r.counts); err != nil {
			return false, err
		}
		if t.line.lineForm != other && (first < 0 || t.line.at < r.traces[first].line.at) {
			first = i
		}
	}
	if first < 0 {
		return false, nil
	}
	t := r.traces[first]
	if rec := r.memory.resolve(first, &t.line); rec != nil {
		r.window.add(rec)
	} else {
		r.counts.SkippedLines++
	}
	t.line.lineForm = other
	return true, nil
}

// Start returns the time of the first event. It is valid after the first call of Next.
func (r *Reader) Start() time.Time { return time.Unix(0, r.writer.start).UTC() }

// Kinds returns the kinds of the machines. They are complete when Next has returned io.EOF, because the traces show step by step
// which states an unknown machine has.
func (r *Reader) Kinds() []sm.KindSpec {
	return r.writer.kinds.specs(r.writer.lives > 0)
}

// Counts returns what was read so far.
func (r *Reader) Counts() Counts {
	r.counts.LateLines, r.counts.Processes = r.window.late, r.memory.started
	return r.counts
}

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

// IsTrace reports whether a file that begins with start has a line from dqlite's tracer or its crash trace there. Other programs may
// have printed lines before it.
func IsTrace(start []byte) bool {
	p, l := newParser(), new(traceLine)
	for text := range bytes.Lines(plaintext.Decode(start)) {
		text = bytes.TrimSpace(plaintext.Tidy(text))
		if p.parse(text, l); l.usable() || bytes.HasPrefix(text, []byte(tracer)) {
			return true
		}
	}
	return false
}
