package ndjson

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"time"

	"raftscope/internal/base/plaintext"
	"raftscope/internal/sidejobs/export"
	"raftscope/recorder"
	"raftscope/recorder/wire"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// lineMax is the length of the longest line in bytes. That is enough for the largest event of a recording, with every byte escaped.
const lineMax = 33 << 20

// Error is a mistake in a line, or the failure to read it.
type Error struct {
	Line int // from 1
	Err  error
}

// Error returns "line 7: ...".
func (e *Error) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

// Unwrap returns e.Err.
func (e *Error) Unwrap() error { return e.Err }

// Summary says what a Reader has read.
type Summary struct {
	Events uint64 `json:"events"`
	// Changed: the events do not fit the digest in the last line, so the recording has a new one.
	Changed bool    `json:"changed"`
	Missing Problem `json:"missing"` // events whose numbers are skipped
	Refused Problem `json:"refused"` // events that contradict earlier ones, so that a timeline leaves them out
	Cleaned Problem `json:"cleaned"` // lines that had control characters
	Misfits Problem `json:"misfits"` // events that go back in time, or move an operation from a state that it is not in

	// Unexplained: Changed, and the lines still have the numbers of the export. So nothing says that the change is on purpose.
	Unexplained bool `json:"-"`
}

// Problem counts something that does not stop an import.
type Problem struct {
	Count uint64 `json:"count"`
	Line  int    `json:"line,omitempty"` // of the first one
	Why   string `json:"why,omitempty"`  // what is wrong with the first one
}

func (p *Problem) add(count uint64, line int, why string) {
	if p.Count == 0 {
		p.Line, p.Why = line, why
	}
	p.Count += count
}

// Reader reads the lines of one run. It keeps one line in memory, and an export.Register of the machines. Its errors are an *Error. After one,
// do not call it again.
type Reader struct {
	in     *bufio.Scanner
	number int // of the line
	line   lineParser
	typ    string // of the line

	header     recorder.Header
	kinds      []sm.KindSpec
	register   export.Register
	last       uint64 // the number of the last event
	numbered   bool   // an event has the field seq
	continuity continuityChecker
	digest     sm.Digest
	summary    Summary
	ending     recorder.Ending
	end        sm.Time // of the run, or 0
}

// NewReader reads the header and the kinds. If there are no kinds, it uses those of the catalog.
func NewReader(in io.Reader) (*Reader, error) {
	r := newReader(in)
	for _, step := range []func() error{r.readHeader, r.readKinds} {
		if err := step(); err != nil {
			return nil, r.failed(err)
		}
	}
	return r, nil
}

func newReader(in io.Reader) *Reader {
	r := &Reader{in: bufio.NewScanner(plaintext.NewReader(in))}
	r.in.Buffer(make([]byte, 256<<10), lineMax)
	r.in.Split(scanLinesOnce())
	return r
}

// IsExport reports whether a file begins with a header. It reads at most 256 KiB.
func IsExport(in io.Reader) bool {
	r := newReader(io.LimitReader(in, 256<<10))
	return r.parse(r.scan()) == nil && r.typ == typeHeader
}

// Next returns the next event. After the last one, it reads the end and returns io.EOF.
func (r *Reader) Next() (sm.Event, error) {
	if r.typ == typeEnd {
		if err := r.readEnd(); err != nil {
			return sm.Event{}, r.failed(err)
		}
		return sm.Event{}, io.EOF
	}
	var e sm.Event
	err := r.readEvent(&e)
	if err == nil {
		err = cmp.Or(r.register.Err(), r.finishLine())
	}
	if err != nil {
		return sm.Event{}, r.failed(err)
	}
	return e, nil
}

// Summary returns what was read so far.
func (r *Reader) Summary() Summary { return r.summary }

func (r *Reader) failed(err error) error {
	switch unread := r.in.Err(); {
	case errors.Is(unread, bufio.ErrTooLong):
		return &Error{r.number + 1, fmt.Errorf("the line is too long, expected at most %d MiB", lineMax>>20)}
	case unread != nil: // then the last line is only a part
		err = unread
	}
	return &Error{max(r.number, 1), err}
}

// scan returns the next line that is not blank, or nil if there is none.
func (r *Reader) scan() []byte {
	for r.in.Scan() {
		r.number++
		if text := bytes.TrimSpace(r.in.Bytes()); len(text) > 0 {
			return text
		}
	}
	return nil
}

var (
	errNoHeader = errors.New(`the header is missing, expected {"type":"header"} first. If you filter the lines, keep those without an "at"`)
	errNoEnd    = errors.New(`the file is cut off after this line, expected {"type":"end"} last. If you left it out on purpose, add that line`)
)

// advance checks and parses the next line.
func (r *Reader) advance() error {
	text := r.scan()
	if flaw := plaintext.Check(text); flaw != nil && !isRecording(text) {
		return flaw
	}
	return r.parse(text)
}

func isRecording(text []byte) bool { return bytes.HasPrefix(text, []byte(wire.Magic[:4])) }

// parse parses a result of scan, and takes its type.
func (r *Reader) parse(text []byte) error {
	switch {
	case text == nil && r.typ == "":
		return errors.New("the file is empty, expected a header")
	case text == nil:
		return errNoEnd
	case r.typ == "" && isRecording(text):
		return errors.New("this is already a recording, expected lines of JSON")
	}
	if err := r.line.parse(text); err != nil {
		return err
	}
	r.line.require("type", "the type of an event, or header, kind or end")
	r.typ = r.line.text("type")
	return r.line.err
}

// finishLine checks that nothing is left of the line, and continues with the next one.
func (r *Reader) finishLine() error {
	if err := r.line.done(r.typ); err != nil {
		return err
	}
	if r.line.cleaned {
		r.summary.Cleaned.add(1, r.number, "")
	}
	return r.advance()
}

func (r *Reader) readHeader() error {
	if err := r.advance(); err != nil {
		return err
	}
	if r.typ != typeHeader {
		return errNoHeader
	}
	l, h := &r.line, &r.header
	if got := l.uint("format", math.MaxUint64); got > format {
		return fmt.Errorf("format: got %d, expected %d. This file needs a newer raftscope", got, format)
	}
	h.Seed, h.Start, h.Versions = l.uint("seed", math.MaxUint64), time.Unix(0, 0).UTC(), map[string]string{}
	if text := l.text("start"); text != "" {
		start, err := time.Parse(time.RFC3339Nano, text)
		if h.Start = time.Unix(0, start.UnixNano()).UTC(); err != nil || !h.Start.Equal(start) {
			l.fail("start: got %.40q, expected a time like 2026-01-02T15:04:05Z, in the years 1678 to 2261", text)
		}
	}
	if h.Payload = l.text("payload"); h.Payload == payloadWhole {
		h.Payload = ""
	}
	var versions map[string]string
	l.decode("versions", &versions, `strings by name, like {"raft":"v1.7.3"}`)
	for _, name := range slices.Sorted(maps.Keys(versions)) { // two names may be the same when they are clean
		h.Versions[l.clean(name)] = l.clean(versions[name])
	}
	if _, err := wire.AppendHeader(nil, *h); err != nil {
		return err
	}
	return r.finishLine()
}

func (r *Reader) readKinds() error {
	var frame []byte
	for r.typ == typeKind {
		l := &r.line
		l.require("name", "the name of the kind")
		l.require("states", "a list of states")
		k := sm.KindSpec{Name: l.text("name"), Doc: l.text("doc")}
		l.decode("states", &k.States, `a list like [{"name":"open","flags":["initial"],"next":["done"]},{"name":"done","flags":["final"]}]`)
		if err := l.done(r.typ); err != nil {
			return err
		}
		if r.register.Kind(k.Name) != nil {
			return fmt.Errorf("the kind %s comes twice, expected it once", k.Name)
		}
		k.Doc = cmp.Or(k.Doc, k.Name)
		for i := range k.States {
			s := &k.States[i]
			s.Doc, s.Unreached, s.UnreachedNext = cmp.Or(l.clean(s.Doc), s.Name), l.clean(s.Unreached), nil
		}
		r.kinds = append(r.kinds, k)
		err := r.register.AddKinds([]sm.KindSpec{k})
		if err == nil {
			frame, err = wire.AppendKinds(frame[:0], r.kinds)
		}
		if err == nil {
			err = r.finishLine()
		}
		if err != nil {
			return err
		}
	}
	if r.kinds != nil {
		return nil
	}
	r.kinds = catalog.Specs()
	return r.register.AddKinds(r.kinds)
}

func (r *Reader) readEnd() error {
	l := &r.line
	r.ending = recorder.Ending{Complete: l.bool("complete", true), Digest: r.digest, Lost: l.uint("lost_at_end", wire.SeqMax-r.last)}
	r.end = sm.Time(l.int("ended"))
	stated, has := l.digest("digest")
	ofLines, differs := l.digest("digest_of_lines")
	if !differs {
		ofLines = stated
	}
	if has && ofLines == r.digest {
		r.ending.Digest = stated
		r.summary.Misfits = Problem{} // the export has them from a recording, which must come back as it was
	}
	r.summary.Changed = has && ofLines != r.digest
	r.summary.Unexplained = r.summary.Changed && r.numbered

	isDamaged := l.bool("damaged", false) || r.summary.Misfits.Count > 0
	showsLoss := r.summary.Missing.Count > 0 || r.ending.Complete && r.ending.Lost > 0
	r.ending.Damaged = isDamaged && !showsLoss
	if err := l.done(r.typ); err != nil {
		return err
	}
	if r.scan() != nil {
		return errors.New("a line after the end, expected nothing more. A file holds only one run")
	}
	return r.in.Err()
}

func (l *lineParser) digest(name string) (d sm.Digest, ok bool) {
	text := l.text(name)
	n, err := strconv.ParseUint(text, 16, 64)
	if text != "" && err != nil {
		l.fail("%s: got %.40q, expected 16 hexadecimal digits", name, text)
	}
	return sm.Digest(n), err == nil
}

// scanLinesOnce is bufio.ScanLines, but does not search the start of a long line again after each read. Decoded text comes in
// pieces of 4 KiB, so that would take seconds.
func scanLinesOnce() bufio.SplitFunc {
	searched := 0
	return func(data []byte, atEOF bool) (advance int, line []byte, err error) {
		if searched == 0 || atEOF || bytes.IndexByte(data[searched:], '\n') >= 0 {
			advance, line, err = bufio.ScanLines(data, atEOF)
		}
		searched = len(data)
		if advance > 0 {
			searched = 0
		}
		return advance, line, err
	}
}
