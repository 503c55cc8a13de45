package dqlite

import (
	"bytes"
	"strconv"
	"sync"
	"time"

	"raftscope/sm/catalog"
)

// dqlite keeps its last lines in memory, even without LIBDQLITE_TRACE. When an assertion fails, it dumps them as a crash trace:
//
//	Tentatively showing last 8192 crash trace records:
//		 1790000000000250000 4102 src/lib/sm.c:25 sm_obs 	entry pid: 4100 sm_id: 9 CREATED |
const (
	crashHeader    = "Tentatively showing last "
	crashLinesMax  = 8192
	crashStringMax = 14 // dqlite keeps only so many bytes of each string in a message
	crashTimeLen   = len("1790000000000250000")
)

// crashDumps is what a parser knows about the crash traces in its file.
type crashDumps struct {
	count   int
	partial bool // the newest one has lost older lines
	threads recentMap[uint64, threadCoverage]
}

// threadCoverage says up to when a file has the lines of a thread. A crash trace repeats what LIBDQLITE_TRACE has printed, and dqlite's
// tests dump it twice.
type threadCoverage struct {
	until int64
	dump  int // that had the last line, or -1 for the tracer
}

func (d *crashDumps) coverage(thread uint64) *threadCoverage {
	return d.threads.getOr(thread, threadCoverage{dump: -1})
}

// printed notes a line of the tracer. Its copy in a crash trace is a little later, because dqlite reads the clock again.
func (d *crashDumps) printed(l *traceLine) {
	*d.coverage(l.thread) = threadCoverage{l.at + int64(time.Second), -1}
}

// crashLine parses a line that is not from the tracer.
func (p *lineParser) crashLine(text []byte, l *traceLine) lineForm {
	d := &p.dumps
	if _, rest, ok := bytes.Cut(text, []byte(crashHeader)); ok {
		s := textScanner{rest: rest}
		d.count, d.partial = d.count+1, s.number() >= crashLinesMax
		return other
	}
	s := textScanner{rest: fromCrashTime(text)}
	if s.rest == nil {
		return other
	}
	at, err := strconv.ParseInt(string(s.take(crashTimeLen)), 10, 63)
	s.spaces()
	l.at, l.thread = at, s.number()
	s.spaces()
	s.place()
	s.spaces()
	function := s.word()
	if s.bad || err != nil {
		if d.count > 0 && isDigit(bytes.TrimSpace(text)[0]) {
			return bad
		}
		return other // another program has printed a long number
	}
	c := d.coverage(l.thread)
	if c.dump != d.count && l.at <= c.until {
		d.partial = false
		return echo
	}
	*c = threadCoverage{l.at, d.count}
	l.dumped, l.afterGap, d.partial = true, d.partial, false
	message := bytes.TrimPrefix(bytes.TrimSpace(s.rest), []byte("#011")) // syslog's tab
	f := l.content(function, message)
	if f == bad && len(message) <= crashStringMax {
		return other // the whole message was one string
	}
	l.name, l.word = uncut(l.name), uncut(l.word)
	return f
}

// fromCrashTime returns a text from its first number that is as long as a time, or nil.
func fromCrashTime(text []byte) []byte {
	digits := 0
	for i, c := range text {
		switch {
		case isDigit(c):
			digits++
		case digits == crashTimeLen && c == ' ':
			return text[i-digits:]
		default:
			digits = 0
		}
	}
	return nil
}

// uncut returns the full name of a known machine or state.
func uncut(name []byte) []byte {
	if full, ok := longNames()[string(name)]; ok {
		return full
	}
	return name
}

// longNames has the names that a crash trace cuts, by what is left of them.
var longNames = sync.OnceValue(func() map[string][]byte {
	names := make(map[string][]byte)
	add := func(name string) {
		if len(name) > crashStringMax {
			names[name[:crashStringMax]] = []byte(name)
		}
	}
	for _, k := range catalog.Dqlite() {
		add(k.Name())
		for _, s := range k.States() {
			add(s.Name)
		}
	}
	return names
})
