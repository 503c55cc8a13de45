package dqlite

import (
	"bytes"
	"strconv"
	"time"
)

// lineForm says what a line is.
type lineForm uint8

const (
	other  lineForm = iota // about something else
	bad                    // from dqlite's tracer, but cut off or damaged
	state                  // a machine is in a new state
	relate                 // a machine caused another one
	attr                   // a machine has an attribute
	raft                   // a step of raft
	echo                   // in a crash trace, of a time that the file has already covered
)

// tracer is how every line of dqlite's tracer begins.
const tracer = "LIBDQLITE["

// nameMax is the largest length of the name of a machine, a state or an attribute in bytes. dqlite cuts the names of
// machines there.
const nameMax = 49

// traceLine is a line about a state machine, a link between two, or a step of raft. The slices are parts of the parsed text.
type traceLine struct {
	flawed bool // see plaintext.IsDamaged

	lineForm
	at            int64         // nanoseconds since 1970
	thread        uint64        // that printed the line
	machineNumber               // the machine; of a link, the effect. A step only has the process, which may be its parent, or 0
	cause         machineNumber // only of a link
	name          []byte        // of the machine
	word          []byte        // the new state, or the name of the attribute
	value         []byte        // of the attribute
	step          raftStep

	afterGap bool // lines of its file are lost right before it
	dumped   bool // it is from a crash trace
}

func (l *traceLine) usable() bool {
	return l.lineForm != other && l.lineForm != bad && l.lineForm != echo
}

// machineNumber identifies a machine in a trace.
type machineNumber struct{ process, number uint64 }

// lineParser parses lines. It remembers the day of the last one.
type lineParser struct {
	date [len("2006-01-02")]byte
	day  int64 // its start, in nanoseconds since 1970

	dumps crashDumps
}

func newParser() lineParser {
	return lineParser{dumps: crashDumps{threads: newRecent[uint64, threadCoverage](threadsMax)}}
}

// parse parses a line without its end into l.
func (p *lineParser) parse(text []byte, l *traceLine) {
	*l = traceLine{lineForm: bad}
	_, rest, ok := bytes.Cut(text, []byte(tracer)) // a paste can be indented, and a journal adds a prefix
	if !ok {
		l.lineForm = p.crashLine(text, l)
	} else if function, message, ok := p.prefix(rest, l); ok && !bytes.Contains(rest, []byte(tracer)) {
		p.dumps.printed(l)
		l.lineForm = l.content(function, message)
	}
}

// content parses the message that a function of dqlite has printed.
func (l *traceLine) content(function, message []byte) (f lineForm) {
	var ok bool
	switch string(function) {
	case "sm_obs":
		f, ok = state, l.state(message)
	case "sm_relate":
		f, ok = relate, l.relate(message)
	case "sm_attr":
		f, ok = attr, l.attr(message)
	default:
		return l.step.parse(function, message)
	}
	if !ok || len(l.name) > nameMax || len(l.word) > nameMax {
		return bad
	}
	return f
}

// prefix parses "PID] TIME TID LEVEL FUNCTION FILE:LINE MESSAGE". dqlite aligns these columns, but longer texts shift them.
func (p *lineParser) prefix(s []byte, l *traceLine) (function, message []byte, ok bool) {
	scan := textScanner{rest: s}
	l.process = scan.number() // not always the process that the message is about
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
	scan.place()
	scan.spaces()
	return function, scan.rest, !scan.bad
}

// time parses a time like 2026-11-22T11:04:27.362997056. It is in UTC.
func (p *lineParser) time(s *textScanner) int64 {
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
	clock := textScanner{rest: text[len(p.date):]}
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
func (l *traceLine) state(message []byte) bool {
	s := textScanner{rest: message}
	l.name = s.word()
	l.machineNumber = s.key()
	l.word = s.word()
	return s.ends()
}

// relate parses "CAUSE-to-EFFECT opid: N dpid: N id: N id: N |". The machines are known, so their names are not necessary.
func (l *traceLine) relate(message []byte) bool {
	s := textScanner{rest: message}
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
func (l *traceLine) attr(message []byte) bool {
	s := textScanner{rest: message}
	name, ok := bytes.CutSuffix(s.word(), []byte("-attr"))
	l.name = name
	l.machineNumber = s.key()
	l.word = s.word()
	s.text(" ")
	value, ended := bytes.CutSuffix(s.rest, []byte(" |"))
	l.value = value
	return ok && ended && !s.bad
}

// textScanner takes a text apart from its beginning. After something unexpected, bad is true and the results mean nothing.
type textScanner struct {
	rest []byte
	bad  bool
}

// take takes the next n bytes. It returns nil if there are fewer.
func (s *textScanner) take(n int) []byte {
	if len(s.rest) < n {
		s.bad, s.rest = true, nil
		return nil
	}
	taken := s.rest[:n]
	s.rest = s.rest[n:]
	return taken
}

// text takes exactly this text.
func (s *textScanner) text(want string) {
	if string(s.take(len(want))) != want {
		s.bad = true
	}
}

// word takes everything up to the next space. It must not be empty.
func (s *textScanner) word() []byte {
	n := bytes.IndexByte(s.rest, ' ')
	if n < 0 {
		n = len(s.rest)
	}
	if n == 0 {
		s.bad = true
	}
	return s.take(n)
}

// spaces takes one space or more.
func (s *textScanner) spaces() {
	s.text(" ")
	for len(s.rest) > 0 && s.rest[0] == ' ' {
		s.rest = s.rest[1:]
	}
}

// number takes a number of up to 18 digits.
func (s *textScanner) number() uint64 {
	n := s.countDigits()
	if n == 0 || n > len("999999999999999999") {
		s.bad = true
		return 0
	}
	return uint64(s.digits(n))
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func (s *textScanner) countDigits() (n int) {
	for n < len(s.rest) && isDigit(s.rest[n]) {
		n++
	}
	return n
}

// signed takes a number that may be negative.
func (s *textScanner) signed() int64 {
	var negative bool
	if s.rest, negative = bytes.CutPrefix(s.rest, []byte("-")); negative {
		return -int64(s.number())
	}
	return int64(s.number())
}

// serverID takes the ID of a server, which can use all 64 bits.
func (s *textScanner) serverID() uint64 {
	id, err := strconv.ParseUint(string(s.take(s.countDigits())), 10, 64)
	s.bad = s.bad || err != nil
	return id
}

// role takes the number or the name of a role.
func (s *textScanner) role() serverRole {
	switch string(s.word()) {
	case "0", "UNAVAILABLE":
	case "1", "FOLLOWER":
		return follower
	case "2", "CANDIDATE":
		return candidate
	case "3", "LEADER":
		return leader
	default:
		s.bad = true
	}
	return unavailable
}

// place takes "FILE:LINE".
func (s *textScanner) place() {
	word := s.word()
	colon := bytes.LastIndexByte(word, ':')
	at := textScanner{rest: word[colon+1:]}
	at.signed()
	s.bad = s.bad || colon <= 0 || at.bad || len(at.rest) > 0
}

// digits takes a number of n digits, at most 18.
func (s *textScanner) digits(n int) (sum int64) {
	for _, c := range s.take(n) {
		if !isDigit(c) {
			s.bad = true
		}
		sum = 10*sum + int64(c-'0')
	}
	return sum
}

// key takes " pid: N sm_id: N ".
func (s *textScanner) key() (k machineNumber) {
	s.text(" pid: ")
	k.process = s.number()
	s.text(" sm_id: ")
	k.number = s.number()
	s.text(" ")
	return k
}

// ends reports whether " |" is left, and everything before it was as expected.
func (s *textScanner) ends() bool { return !s.bad && string(s.rest) == " |" }
