package serverlog

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"slices"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/base/human"
	"raftscope/internal/base/plaintext"
	"raftscope/internal/sidejobs/incident/serverlog/envelope"
	"raftscope/internal/stores/archive"
)

// Limits for what comes from outside.
const (
	maxMessage = 4 << 10 // bytes of a message that are kept: a configuration of 40 servers
	maxName    = 253     // bytes of the name of a host or a logger
	maxStreams = 1024
)

// logFile is an input while it is read.
type logFile struct {
	File
	name    string // that the user gave its server
	info    os.FileInfo
	streams map[string]*logStream // by host and application
	loggers map[string]bool       // those with unusual names that have proven to be raft's
	key     []byte                // a buffer

	sample  []*sampledLine // its first lines, until they have decided the places
	decided bool
	places  hostPlaces
	path    string // the last one that grep has put before a line
	stem    []byte // of path

	latest *logStream // that has raft's latest line
	trace  stackReader
	banner []*sampledLine // see readLifecycle

	raftsLast int // the number of raft's latest line

	cut     int  // of RaftLines, those longer than maxMessage
	guessed bool // a date does not tell the month from the day
}

func (r *storyReader) readFile(ctx context.Context, in Input) error {
	path := human.Clean(in.Path)
	src, info, err := fsutil.OpenRegular(cmp.Or(in.From, in.Path))
	if err == fsutil.ErrIrregular {
		return fmt.Errorf("%s is not a regular file, expected a log", path)
	} else if err != nil {
		return fmt.Errorf("open %s: %w", path, err)
	}
	defer src.Close()
	for _, f := range r.files {
		if os.SameFile(f.info, info) {
			r.note("%s was given twice. It is read once.", path)
			return nil
		}
	}
	f := &logFile{Path: path, name: in.Name, info: info}
	// A server may still be writing, and faster than we read.
	return r.readFrom(ctx, f, io.LimitReader(src, info.Size()))
}

func (r *storyReader) readFrom(ctx context.Context, f *logFile, src io.Reader) error {
	ctx, r.stop = context.WithCancel(ctx)
	defer r.stop()
	r.files, f.streams, f.loggers = append(r.files, f), map[string]*logStream{}, map[string]bool{}
	lines := stagePipe[envelope.Line]{take: func(l *envelope.Line) { r.readLine(f, l) }}
	counts, err := scan(contextReader{ctx, io.TeeReader(src, &r.progress)}, math.MaxInt64, &envelope.Scanner{
		Vocabulary: r.vocabulary,
		Found: func(l envelope.Line) {
			if len(l.Message)+len(l.Logger)+len(l.Program) <= maxMessage { // longer ones would fill the memory
				l.CopyTo(lines.next())
				return
			}
			lines.flush()
			r.readLine(f, &l)
		},
		Other: func(l envelope.Line) bool {
			lines.flush()
			return r.readOther(f, &l)
		},
		Missed: func(number int, text []byte) {
			lines.flush()
			f.skip(UnreadForm, 1, Line{File: f.Path, Number: number, Text: clipped(text)})
		},
	})
	lines.close()
	r.admitBanner(f, envelope.Stamp{})
	if r.decide(f); ctx.Err() != nil {
		return cmp.Or(r.failure, ctx.Err())
	}
	f.Lines = max(counts.Lines, f.RaftLines+f.Failures+f.Lifecycle) // one line of JSON can have them all
	if err != nil {
		f.skip(UnreadDamage, 0, Line{File: f.Path, Number: counts.Lines, Text: err.Error()})
	}
	if counts.Damaged > 0 {
		f.skip(UnreadBytes, counts.Damaged, Line{Number: counts.FirstDamaged})
	}
	r.finish(f, counts)
	return nil
}

// contextReader stops reading when its context ends.
type contextReader struct {
	ctx context.Context
	io.Reader
}

func (c contextReader) Read(p []byte) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.Reader.Read(p)
}

// scan decompresses and decodes a file, and gives at most limit bytes of its text to a scanner.
func scan(src io.Reader, limit int64, s *envelope.Scanner) (envelope.Counts, error) {
	src, err := archive.Decompressed(src)
	if err != nil {
		return envelope.Counts{}, err
	}
	return s.Scan(io.LimitReader(plaintext.NewReader(src), limit))
}

func clipped(text []byte) string { return human.Clean(string(text[:min(len(text), maxMessage)])) }

// readLine parses a message. One that is damaged counts as unread, and is only used if it still says who did what.
func (r *storyReader) readLine(f *logFile, l *envelope.Line) {
	if l.Fatal { // raft has no such level
		r.readOther(f, l)
		return
	}
	f.raftsLast = l.Number
	r.dateBanner(f, l)
	parsed := r.words.recordOf(l.Message[:min(len(l.Message), maxMessage)])
	if isNew := parsed.subject == 0; isNew && human.Clean(parsed.Line.Text) != parsed.Line.Text {
		parsed = r.words.recordOf([]byte(clipped(l.Message)))
	}
	if parsed.torn {
		parsed = r.words.recordOf([]byte(plainQuotes.Replace(parsed.Line.Text)))
	}
	parsed.fingerprint()
	rec := *parsed
	rec.Line.Number, rec.Line.Level, rec.paste = l.Number, l.Level, l.Paste
	rafts := f.isRafts(l, &rec)
	switch {
	case rec.Kind == Other && (r.vocabulary.Resembles(l.Message) || rafts && r.words.isCutOff(rec.Line.Text)):
		f.skip(UnreadForm, 1, rec.Line)
		return
	case rafts && len(l.Message) > maxMessage:
		f.cut++
	case rafts && (rec.torn || l.Torn):
		f.skip(UnreadForm, 1, rec.Line)
		if rec.Kind == Started || kinds[rec.Kind].leaves == "" && rec.peer == (serverRef{}) {
			return
		}
	}
	r.admit(f, l, &rec)
}

// admit keeps a line if it is raft's or an alarm. The first lines of a file wait until it is known how they name their server.
func (r *storyReader) admit(f *logFile, l *envelope.Line, rec *lineRecord) {
	switch {
	case !f.decided:
		if f.sample = append(f.sample, newSampled(l, rec)); len(f.sample) == sampleSize {
			r.decide(f)
		}
	case isLifecycle(rec.Kind):
		r.keepLifecycle(f, l, rec)
	case !isAlarm(rec.Kind) && f.isRafts(l, rec):
		r.keep(f, l, rec)
	case isAlarm(rec.Kind) || f.reclassifyAsAlarm(l, rec):
		r.keepAlarm(f, l, rec)
	}
}

// decide finds where the lines of a file name their server, and keeps those that have waited for that.
func (r *storyReader) decide(f *logFile) {
	sample := f.sample
	f.sample = nil
	rafts := slices.DeleteFunc(slices.Clone(sample), func(s *sampledLine) bool { return isForeign(s.rec.Kind) || !f.isRafts(&s.line, &s.rec) })
	switch {
	case len(rafts) > 0:
		f.places = rankPlaces(rafts)
	case slices.ContainsFunc(sample, func(s *sampledLine) bool { return isForeign(s.rec.Kind) || f.reclassifyAsAlarm(&s.line, &s.rec) }):
		f.places = rankPlaces(sample)
	default:
		return
	}
	f.decided = true
	for _, s := range rafts { // an alarm can come before the first line of its server
		if own := r.streamOf(f, &s.line, &s.rec); own != nil && !own.process.seen && s.rec.Kind != Recovered {
			own.process.see(&s.line)
			own.timeOf(s.line.Time)
			f.latest = cmp.Or(f.latest, own)
		}
	}
	if len(rafts) == 0 {
		alignCollected(sample)
	}
	for _, s := range sample {
		r.admit(f, &s.line, &s.rec)
	}
}

// alignCollected moves the times that only a collector has written into the zone of the program's own. It does for a file
// without lines of raft what timeOfOther does for the others.
func alignCollected(sample []*sampledLine) {
	i := slices.IndexFunc(sample, func(s *sampledLine) bool { return s.line.Time.Outer >= envelope.NoZone })
	if i < 0 {
		return
	}

	own := sample[i].line.Time
	for _, s := range sample {
		if stamp := &s.line.Time; stamp.Outer == envelope.NoTime && stamp.Form == own.Outer {
			*stamp = envelope.Stamp{Time: stamp.Time.Add(-own.Ahead), Form: own.Form, East: own.East, Whole: stamp.Whole}
		}
	}
}

// keep adds a line of raft's to its stream.
func (r *storyReader) keep(f *logFile, l *envelope.Line, rec *lineRecord) {
	s := r.streamOf(f, l, rec)
	if s == nil {
		f.skip(UnreadLimit, 1, rec.Line)
		return
	}
	f.RaftLines++
	f.latest = s
	f.guessed = f.guessed || l.Time.Guessed
	if rec.Kind == Recovered { // the application's logger can have another form of time
		rec.At = s.timeOfOther(l.Time)
	} else {
		s.process.see(l)
		s.backdateBanner(l.Time)
		rec.At = s.timeOf(l.Time)
	}
	r.add(s, rec)
}

// isRafts reports whether raft wrote a line. An application can give raft's logger any name.
func (f *logFile) isRafts(l *envelope.Line, rec *lineRecord) bool {
	switch k := rec.Kind; {
	case l.FromRaft(), k == Recovered, k == NoContact && rec.Silence > 0, k == Won && rec.Tally > 0:
		return true
	case !onlyRaftSays(k):
		return f.loggers[string(l.Logger)]
	}
	if !f.loggers[string(l.Logger)] && len(f.loggers) < maxStreams && len(l.Logger) <= maxName {
		f.loggers[string(l.Logger)] = true
	}
	return true
}

// finish puts the streams of a file in order, and notes what was odd about it.
func (r *storyReader) finish(f *logFile, counts envelope.Counts) {
	if !f.Used() && len(f.Unread) == 0 {
		r.note("%s has no line of raft's.", f.Path)
	}
	if f.cut > 0 {
		r.note("%s has %s of more than 4 KiB. Only the beginning counts.", f.Path, human.Count(f.cut, "message"))
	}
	if f.guessed {
		r.note("%s has dates like 3/1/2026. The first number is taken as the month, unless it is above 12.", f.Path)
	}
	f.extend(counts.Last)
	r.order(f)
	f.streams, f.loggers = nil, nil
}
