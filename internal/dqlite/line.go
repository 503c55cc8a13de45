package dqlite

import (
	"bytes"
	"time"
)

// form says what a line is.
type form uint8

const (
	other  form = iota // not about a state machine
	bad                // from dqlite's tracer, but cut off or damaged
	state              // a machine is in a new state
	relate             // a machine caused another one
	attr               // a machine has an attribute
)

// tracer is how every line of dqlite's tracer begins.
const tracer = "LIBDQLITE["

// nameMax is the largest length of the name of a machine, a state or an attribute in bytes. dqlite cuts the names of
// machines there.
const nameMax = 49

// line is a line about one state machine, or about the link from one to another. The slices are parts of the parsed text.
type line struct {
	form
	at     int64  // nanoseconds since 1970
	thread uint64 // that printed the line
	key           // the machine; of a link, the effect
	cause  key    // only of a link
	name   []byte // of the machine
	word   []byte // the new state, or the name of the attribute
	value  []byte // of the attribute
}

// key identifies a machine in a trace.
type key struct{ process, number uint64 }

// parser parses lines. It remembers the day of the last one.
type parser struct {
	date [len("2006-01-02")]byte
	day  int64 // its start, in nanoseconds since 1970
}

// parse parses a line without its end.
func (p *parser) parse(text []byte) line {
	_, rest, ok := bytes.Cut(text, []byte(tracer)) // a paste can be indented, and a journal adds a prefix
	if !ok {
		return line{}
	}
	var l line
	function, message, ok := p.prefix(rest, &l)
	if !ok {
		return line{form: bad}
	}
	switch string(function) {
	case "sm_obs":
		l.form, ok = state, l.state(message)
	case "sm_relate":
		l.form, ok = relate, l.relate(message)
	case "sm_attr":
		l.form, ok = attr, l.attr(message)
	}
	if !ok || len(l.name) > nameMax || len(l.word) > nameMax {
		return line{form: bad}
	}
	return l
}

// prefix parses "PID] TIME TID LEVEL FUNCTION FILE:LINE MESSAGE". dqlite aligns these columns, but longer texts shift them.
func (p *parser) prefix(s []byte, l *line) (function, message []byte, ok bool) {
	scan := scanner{rest: s}
	scan.number() // not always the process that the message is about
	scan.text("] ")
	l.at = p.time(&scan)
	scan.text(" ")
	l.thread = scan.number()
	scan.text(" ")
	switch string(scan.word()) {
	case "NONE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL":
	default:
		return nil, nil, false
	}
	scan.spaces()
	function = scan.word()
	scan.spaces()
	file := scan.word()
	scan.spaces()
	colon := bytes.LastIndexByte(file, ':')
	if colon <= 0 {
		return nil, nil, false
	}
	at := scanner{rest: bytes.TrimPrefix(file[colon+1:], []byte("-"))}
	at.number()
	return function, scan.rest, !scan.bad && !at.bad && len(at.rest) == 0
}

// time parses a time like 2026-11-22T11:04:27.362997056. It is in UTC.
func (p *parser) time(s *scanner) int64 {
	text := s.take(len("2006-01-02T15:04:05.000000000"))
	if text == nil {
		return 0
	}
	if date := text[:len(p.date)]; !bytes.Equal(date, p.date[:]) {
		day, err := time.Parse(time.DateOnly, string(date))
		if year := day.Year(); err != nil || year < 1970 || year > 2200 { // nanoseconds since 1970 end in 2262
			s.bad = true
			return 0
		}
		copy(p.date[:], date)
		p.day = day.UnixNano()
	}
	clock := scanner{rest: text[len(p.date):]}
	clock.text("T")
	h := clock.digits(2)
	clock.text(":")
	m := clock.digits(2)
	clock.text(":")
	sec := clock.digits(2)
	clock.text(".")
	ns := clock.digits(9)
	s.bad = s.bad || clock.bad || h > 23 || m > 59 || sec > 60
	return p.day + ((h*60+m)*60+sec)*int64(time.Second) + ns
}

// state parses "NAME pid: N sm_id: N STATE |".
func (l *line) state(message []byte) bool {
	s := scanner{rest: message}
	l.name = s.word()
	l.key = s.key()
	l.word = s.word()
	return s.ends()
}

// relate parses "CAUSE-to-EFFECT opid: N dpid: N id: N id: N |". The machines are known, so their names are not necessary.
func (l *line) relate(message []byte) bool {
	s := scanner{rest: message}
	names := s.word()
	s.text(" opid: ")
	l.cause.process = s.number()
	s.text(" dpid: ")
	l.process = s.number()
	s.text(" id: ")
	l.cause.number = s.number()
	s.text(" id: ")
	l.number = s.number()
	return bytes.Contains(names, []byte("-to-")) && s.ends()
}

// attr parses "NAME-attr pid: N sm_id: N KEY VALUE |". The value can have spaces, or be empty.
func (l *line) attr(message []byte) bool {
	s := scanner{rest: message}
	name, ok := bytes.CutSuffix(s.word(), []byte("-attr"))
	l.name = name
	l.key = s.key()
	l.word = s.word()
	s.text(" ")
	value, ended := bytes.CutSuffix(s.rest, []byte(" |"))
	l.value = value
	return ok && ended && !s.bad
}
