package serverlog

import (
	"bytes"
	"net"
	"slices"
	"strings"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// logStream is the lines in one file that have the same host and application.
type logStream struct {
	file    *logFile
	host    string // empty if the lines do not say
	app     string // consul, nomad or vault; empty for others
	part    bool   // the file has other servers with the same host
	process writerProcess

	open    map[uint64]*compactRecord // by sameness: the entries that can take a repeat
	unsaved []*compactRecord          // those that are not in the spill yet
	addedAt time.Time                 // of the last line
	batches []spillBatch
	starts  int // lines of kind Started

	records               []*lineRecord // all, or a sample
	sampled               bool          // some are missing
	classes               map[classKey]*recordClass
	newest                *compactRecord
	jumpsAhead, jumpsBack int // see markJump

	// A part has only some of the records in its batches.
	origin  *logStream // as it was read
	places  placeRange
	except  []placeRange
	address string      // that they give as their own, if that tells the parts apart
	unread  UnreadCause // of the records that belong to no part

	form            envelope.Form // the least complete of its times
	whole           bool          // its times are whole seconds
	east            time.Duration // of its first time
	first, previous time.Time
	years, days     int           // that times without them must be moved by
	quietFor        time.Duration // see logFile.extend
	direction       int           // -1 if the newest line comes first, or else 1
	forward, back   int           // how often the time moves in each direction
}

// streamOf returns the stream that a line belongs to, or nil if there is none.
func (r *storyReader) streamOf(f *logFile, l *envelope.Line, rec *lineRecord) *logStream {
	host, app, k := f.hostOf(l), appOf(l), rec.Kind
	if len(host) == 0 && k != Recovered {
		host = hostOfLogger(l.Logger)
	}
	return r.streamAt(f, host, app)
}

// streamAt returns the stream of a host and an application. It adds it, or returns nil if there are too many.
func (r *storyReader) streamAt(f *logFile, host []byte, app string) *logStream {
	host = host[:min(len(host), maxName)]
	if s := f.latest; s != nil && s.host == string(host) && s.app == app {
		return s
	}
	f.key = append(append(append(f.key[:0], host...), ' '), app...)
	if s := f.streams[string(f.key)]; s != nil {
		return s
	}
	if len(r.streams) >= maxStreams {
		return nil
	}
	s := &logStream{file: f, host: human.Clean(string(host)), app: app, open: map[uint64]*compactRecord{}, classes: map[classKey]*recordClass{}}
	s.origin = s
	f.streams[string(f.key)] = s
	r.streams = append(r.streams, s)
	return s
}

// hostOf returns the name that a line gives its server, if any. Rotated files have the same name.
func (f *logFile) hostOf(l *envelope.Line) []byte {
	name := f.places.host(l.Names)
	if name.Place.Source != envelope.Path && name.Place.Source != envelope.Heading {
		return name.Text
	}
	if f.path != string(name.Text) {
		f.path = string(name.Text)
		if f.stem = []byte(f.path); net.ParseIP(f.path) == nil {
			f.stem = []byte(stemOf(strings.ReplaceAll(f.path, `\`, "/")))
		}
	}
	return f.stem
}

// appOf tells applications apart that often share a host, and with it a syslog.
func appOf(l *envelope.Line) string {
	first, _, _ := bytes.Cut(l.Logger, []byte("."))
	for _, word := range [][]byte{l.Program, first} {
		switch string(word) {
		case "consul", "agent":
			return "consul"
		case "nomad":
			return "nomad"
		case "vault", "storage":
			return "vault"
		}
	}
	return ""
}

// hostOfLogger returns the name of the server in the name of its logger, like node1 in node1.raft.
// Tests that run several servers in one process name their loggers like this.
func hostOfLogger(logger []byte) []byte {
	first, _, _ := bytes.Cut(logger, []byte("."))
	if !slices.ContainsFunc(first, func(c byte) bool { return c >= '0' && c <= '9' }) {
		return nil
	}
	return first
}

// timeOf returns the time of the next line. One without a time gets that of the line before.
func (s *logStream) timeOf(stamp envelope.Stamp) time.Time {
	if stamp.Form == envelope.NoTime {
		return s.previous
	}
	t := stamp.Time
	firstDate := s.form == envelope.NoDate && stamp.Form > s.form && s.batches == nil // as after a line that has lost its beginning
	if s.form == envelope.NoTime || firstDate {
		shift := t.Add(stamp.East).Sub(s.previous).Round(day) - stamp.East
		for _, e := range s.unsaved {
			if e.at, e.until = e.at.Add(shift), e.until.Add(shift); !firstDate {
				e.at, e.until = t, t
			}
		}
		s.form, s.east, s.whole, s.first, s.previous = stamp.Form, stamp.East, true, t, t
	}
	if stamp.Form == envelope.NoDate || s.form == envelope.NoDate {
		t = s.continuing(t.Add(stamp.East-s.east), envelope.NoDate)
	} else {
		t, s.form = s.continuing(t, stamp.Form), min(s.form, stamp.Form)
	}
	switch t.Compare(s.previous) {
	case 1:
		s.forward++
	case -1:
		s.back++
	}
	s.whole, s.previous = s.whole && stamp.Whole, t
	return t
}

const day = 24 * time.Hour

// continuing gives a time what its form lacks, from the line before. A long silence is more likely than a long step back,
// so a time of day is at most 6 h earlier or 18 h later.
func (s *logStream) continuing(t time.Time, form envelope.Form) time.Time {
	switch form {
	case envelope.NoDate:
		const century = 36500 * day // all times must fit into a time.Duration
		return t.Add(min(s.previous.Add(day/4).Sub(t), century).Round(day))
	case envelope.NoYear:
		return nearestYear(t, s.previous)
	}
	return t
}

// middle returns the time between the first and the last line, as they were read.
func (s *logStream) middle() time.Time { return s.first.Add(s.previous.Sub(s.first) / 2) }

// nearestYear moves t into the year in which it is closest to another time.
func nearestYear(t, to time.Time) time.Time {
	const halfYear = 183 * 24 * time.Hour
	if t.Sub(to).Abs() < halfYear {
		return t
	}
	years := min(max(to.Year(), 1971), 2099) - t.Year()
	switch apart := t.AddDate(years, 0, 0).Sub(to); {
	case apart > halfYear:
		years--
	case apart < -halfYear:
		years++
	}
	return t.AddDate(years, 0, 0)
}

// direction returns -1 if the newest line of a file comes first, or else 1.
func (f *logFile) direction() int {
	forward, back := 0, 0
	for _, s := range f.streams {
		forward, back = forward+s.forward, back+s.back
	}
	if back > 2*forward {
		return -1
	}
	return 1
}

// order saves the last records of a file, and finds out in which direction it runs.
func (r *storyReader) order(f *logFile) {
	f.trace = stackReader{}
	direction := f.direction()
	if direction < 0 {
		r.note("%s has its newest line first. It is read from the end.", f.Path)
	}
	for _, s := range r.streams {
		if s.file == f {
			s.open, s.direction = nil, direction
			r.save(s)
		}
	}
}

// has reports whether a record in the batches of a stream belongs to it.
func (s *logStream) has(rec *lineRecord) bool {
	return s.places.has(rec) && (s.address == "" || s.address == rec.self.address) &&
		!slices.ContainsFunc(s.except, func(p placeRange) bool { return p.has(rec) })
}

// date returns the complete time of a line.
func (s *logStream) date(t time.Time, line int) time.Time {
	if s.form == envelope.NoTime {
		return s.first.Add(time.Duration(line) * time.Millisecond)
	}
	if t.IsZero() { // it was saved before the first line with a time
		t = s.first
	}
	if s.years != 0 || s.days != 0 {
		t = t.AddDate(s.years, 0, s.days)
	}
	return t
}

// complete adds what a record does not have until its file is read.
func (s *logStream) complete(rec *lineRecord) {
	rec.At, rec.Until, rec.Line.File = s.date(rec.At, rec.Line.Number), s.date(rec.Until, rec.Line.Number), s.file.Path
}

// completeTimes gives a year or a date to the streams that have none, and a time to those without any.
// It returns the most complete form of their times.
func (r *storyReader) completeTimes() envelope.Form {
	r.streams = slices.DeleteFunc(r.streams, func(s *logStream) bool { return len(s.records) == 0 })
	anchor, best := time.Date(envelope.AnyYear, 1, 1, 0, 0, 0, 0, time.UTC), envelope.NoTime
	var middle time.Time
	for _, s := range r.streams {
		if s.form > best {
			anchor, middle, best = s.date(s.records[0].At, 0), s.middle(), s.form
		}
	}
	var files [envelope.Zoned + 1][]string
	var whole []string
	for _, s := range r.streams {
		files[s.form] = addNew(files[s.form], s.file.Path)
		if s.whole {
			whole = addNew(whole, s.file.Path)
		}
		switch s.form {
		case envelope.NoTime:
			s.first = anchor
		case envelope.NoDate:
			s.days = int(middle.Sub(s.middle()).Round(day) / day)
		case envelope.NoYear:
			first := s.date(s.records[0].At, 0)
			s.years = nearestYear(first, anchor).Year() - first.Year()
		}
		for _, rec := range s.records {
			s.complete(rec)
		}
	}
	notes := [...]string{
		envelope.NoTime: "The lines in %s have no times. They are shown in their order, 1 ms apart.",
		envelope.NoDate: "The times in %s have no date. They are taken as UTC, with pauses of less than 18 h.",
		envelope.NoYear: "The times in %s have no year and no time zone. They are taken as UTC.",
		envelope.NoZone: "The times in %s have no time zone. They are taken as UTC.",
	}
	if best > envelope.NoDate {
		notes[envelope.NoDate] += " Their day is taken from the other logs."
	}
	if best > envelope.NoYear {
		notes[envelope.NoYear] = "The times in %s have no year and no time zone. They are taken as UTC, in the year of the other logs."
	}
	for form, note := range notes {
		if files[form] != nil {
			r.note(note, list(files[form]))
		}
	}
	if whole != nil {
		r.note("The times in %s are whole seconds. Within a second, the order of different servers' lines is unknown.", list(whole))
	}
	return best
}

// zone returns the time zone of the first stream that has one.
func (r *storyReader) zone() *time.Location {
	i := slices.IndexFunc(r.streams, func(s *logStream) bool { return s.form == envelope.Zoned })
	if i < 0 || r.streams[i].east == 0 || r.streams[i].east.Abs() > 18*time.Hour {
		return time.UTC
	}
	seconds := int(r.streams[i].east.Seconds())
	return time.FixedZone(time.Time{}.In(time.FixedZone("", seconds)).Format("UTC-07:00"), seconds)
}

// addNew appends an element unless the slice has it.
func addNew[T comparable](all []T, one T) []T {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}
