package serverlog

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"hash/maphash"
	"os"
	"regexp"
	"slices"
	"time"

	"raftscope/internal/sidejobs/incident/serverlog/envelope"
)

// Input is a log file: text, JSON, logfmt or CSV, also compressed with gzip, bzip2 or zstd.
type Input struct {
	Path string
	From string // the file to read, if it is a copy of Path
	Name string // of the server that wrote it; if empty, Read finds one
}

// Options are what the caller knows apart from the logs.
type Options struct {
	Known  []KnownServer
	Stored StoredState
	// Progress is optional. It is called often, with how much of the work is done.
	Progress func(done, total int64)
	// Garbage is optional. It is called when so many events remain that the garbage between two collections matters.
	Garbage func()
}

// KnownServer is a server that is known from other files. Any part can be empty. A server in the logs that has
// this ID, or else this address, gets this name. One that has this name gets this ID and address.
type KnownServer struct {
	Name, ID, Address string
}

// Read reads logs and tells their story. Its memory does not grow with their length, but long ones need a temporary file.
// It fails if a file cannot be opened. If a file is damaged, a note says so, and its intact part counts.
func Read(ctx context.Context, inputs []Input, opts Options) (*Story, error) {
	return newReader().read(ctx, inputs, opts)
}

func (r *storyReader) read(ctx context.Context, inputs []Input, opts Options) (*Story, error) {
	defer r.spill.close()
	r.progress.tell = opts.Progress
	r.stored = opts.Stored
	for _, in := range inputs {
		if info, err := os.Stat(cmp.Or(in.From, in.Path)); err == nil { // readFile has the error
			r.progress.size += info.Size()
		}
	}
	r.ballast = make([]byte, min(r.progress.size, maxBallast))
	if opts.Garbage != nil {
		r.garbage = opts.Garbage
	}
	for _, in := range inputs {
		if err := r.readFile(ctx, in); err != nil {
			return nil, err
		}
	}
	return r.story(ctx, opts)
}

// RecognizeSize is how many bytes Recognize should get. In a busy server's log, raft's lines can be further
// apart than this. So if a user names a text file, give it to Read anyway, and look at File.RaftLines.
const RecognizeSize = 4 << 20

// Recognize reports whether the beginning of a file has a line of raft's, even in a form that cannot be read, or an alarm.
func Recognize(begin []byte) bool {
	r, f := newReader(), &logFile{loggers: map[string]bool{}}
	ctx, found := context.WithCancel(context.Background())
	defer found()
	// The beginning of a compressed file ends in an error.
	_, _ = scan(contextReader{ctx, bytes.NewReader(begin)}, 16*RecognizeSize, &envelope.Scanner{
		Vocabulary: r.vocabulary,
		Found: func(l envelope.Line) {
			if rec := r.words.recordOf([]byte(clipped(l.Message))); rec.Kind != Other && f.isRafts(&l, rec) {
				found()
			}
		},
		Other: func(l envelope.Line) bool {
			if f.provesLog(&l) {
				found()
			}
			return f.trace.crash != nil
		},
		Missed: func(_ int, text []byte) {
			if timeOfDay.Match(text) { // a scenario or a note can quote raft too
				found()
			}
		},
	})
	return ctx.Err() != nil
}

var timeOfDay = regexp.MustCompile(`\d:\d\d:\d\d`)

// storyReader collects the records of all files.
type storyReader struct {
	words      messageCache
	vocabulary *envelope.Vocabulary
	files      []*logFile
	streams    []*logStream
	strays     []*strayError
	notes      []string
	stored     StoredState

	progress progressReporter
	garbage  func()
	// ballast makes the heap look larger, which saves up to a sixth of the time: most logs keep so little alive that Go would collect
	// every few thousand lines. Unlike GOGC, it ends with the reader, and does not multiply a large heap. A crowded teller drops it.
	ballast []byte

	spill   spillFile
	failure error  // of the spill
	stop    func() // ends the reading of a file

	budget  int // bytes for the sample, and later for the events
	crowd   int // see chapterRunner
	unsaved int // bytes of the records that are not in the spill yet
	sample  recordSample
}

const maxBallast = 16 << 20

func newReader() *storyReader {
	r := &storyReader{words: messageCache{wordingIndex: newWordingIndex(), seed: maphash.MakeSeed()}, budget: 16 << 20, crowd: 6 << 20, garbage: func() {}}
	r.sample.absent = map[Kind]bool{}
	for kind := range kinds {
		r.sample.absent[kind] = true
	}
	r.vocabulary = envelope.NewVocabulary(r.words.clues(), r.words.begins, append(alarmWords(), lifecycleWords...)...)
	r.vocabulary.Openings = lifecycleOpenings()
	return r
}

func (r *storyReader) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

// story takes the steps that follow reading.
func (r *storyReader) story(ctx context.Context, opts Options) (*Story, error) {
	r.sample.distribute(r.streams, &r.words)
	form := r.completeTimes()
	s := &Story{NoYear: form <= envelope.NoYear, NoDate: form <= envelope.NoDate, Zone: r.zone()}
	logs := r.group(r.splitMixedStreams())
	if err := r.countUnread(ctx, logs); err != nil {
		return nil, err
	}
	for _, f := range r.files {
		s.Files = append(s.Files, f.File)
	}
	if len(logs) == 0 {
		return nil, &NoLinesError{s.Files}
	}
	d := r.identify(logs, opts.Known)
	for _, v := range logs {
		v.followRoles()
	}
	numberClusters(d.servers)
	beforeClocks := len(r.notes)
	r.align(d.servers)
	clocks := slices.Clone(r.notes[beforeClocks:])
	r.dropSample(logs)
	t, err := r.fillStory(ctx, s, d)
	if err != nil {
		return nil, err
	}
	s.quoteStrays(r.strayEvents(logs))
	r.notes = r.notes[:beforeClocks]
	r.noteTold(t, d)
	r.notes = append(r.notes, clocks...)
	r.noteApart(s.Servers)
	s.Notes = r.notes
	return s, nil
}

// dropSample makes room for the events.
func (r *storyReader) dropSample(logs []*serverBuilder) {
	for _, s := range r.streams {
		s.records = nil
	}
	for _, v := range logs {
		v.records = nil
		for _, s := range v.streams {
			s.records = nil
		}
	}
}

// noteTold notes what only all lines can tell.
func (r *storyReader) noteTold(t *chapterRunner, d *serverDirectory) {
	for _, v := range t.logs {
		r.noteCopies(v.streams, v.duplicates)
		r.noteGaps(&v.roles)
	}
	if d.full {
		r.note("The lines mention too many servers. Some of them have no names.")
	}
	if slices.ContainsFunc(t.lines, func(e *Event) bool { return e.Thinned }) {
		r.note("The findings come from all lines. There are too many to show them all, so those far from a finding are only counted. " +
			"To see them, open a shorter part of the logs.")
	}
	for _, p := range t.pasts {
		if p.winners.forgot {
			r.note("There are too many terms to remember all winners. Only those of nearby terms are compared.")
			break
		}
	}
}

func sortByTime(records []*lineRecord) {
	slices.SortStableFunc(records, func(a, b *lineRecord) int { return a.At.Compare(b.At) })
}

// span returns the times of the first and the last line.
func span(records []*lineRecord) (first, last time.Time) {
	for i, rec := range records {
		if i == 0 || rec.At.Before(first) {
			first = rec.At
		}
		last = later(last, rec.Until)
	}
	return first, last
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// progressReporter tells the caller how far Read is. Reading the files takes about two thirds of the time.
type progressReporter struct {
	tell        func(done, total int64) // can be nil
	bytes, size int64                   // of all files
}

const (
	progressTotal   = 3000
	progressReading = 2000
)

// Write counts bytes of the files as read.
func (p *progressReporter) Write(read []byte) (int, error) {
	if p.bytes += int64(len(read)); p.tell != nil && p.size > 0 {
		p.tell(progressReading*min(p.bytes, p.size)/p.size, progressTotal)
	}
	return len(read), nil
}

// found says how many records the finders have got.
func (p *progressReporter) found(done, records int64) {
	if p.tell != nil {
		p.tell(progressReading+(progressTotal-progressReading)*min(done, records)/records, progressTotal)
	}
}
