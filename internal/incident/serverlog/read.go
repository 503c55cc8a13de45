package serverlog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	"raftscope/internal/incident/serverlog/envelope"
)

// Input is a log file: text, JSON, logfmt or CSV, also compressed with gzip.
type Input struct {
	Path string
	From string // the file to read, if it is a copy of Path
	Name string // of the server that wrote it; if empty, Read finds one
}

// Options are what the caller knows apart from the logs.
type Options struct {
	Known []Known
}

// Known is a server that is known from other files. Any part can be empty. A server in the logs that has
// this ID, or else this address, gets this name. One that has this name gets this ID and address.
type Known struct {
	Name, ID, Address string
}

// ErrNoLines is the error of Read if no input has a line of raft's.
var ErrNoLines = errors.New(`no line of hashicorp/raft was found, expected lines like "raft: entering follower state"`)

// Read reads logs and tells their story. It needs less than 100 MiB of memory, however long they are.
// It fails if a file cannot be opened. If a file is damaged, a note says so, and its intact part counts.
func Read(ctx context.Context, inputs []Input, opts Options) (*Story, error) {
	r := newReader()
	for _, in := range inputs {
		if err := r.readFile(ctx, in); err != nil {
			return nil, err
		}
	}
	return r.story(opts)
}

// RecognizeSize is how many bytes Recognize should get. In a busy server's log, raft's lines can be further
// apart than this. So if a user names a text file, give it to Read anyway, and look at File.RaftLines.
const RecognizeSize = 4 << 20

// Recognize reports whether the beginning of a file has a line of raft's, even in a form that cannot be read, or an alarm.
func Recognize(begin []byte) bool {
	r, f := newReader(), &file{}
	ctx, found := context.WithCancel(context.Background())
	defer found()
	// The beginning of a compressed file ends in an error.
	_, _ = scan(contextReader{ctx, bytes.NewReader(begin)}, 16*RecognizeSize, &envelope.Scanner{
		Vocabulary: r.vocabulary,
		Found: func(l envelope.Line) {
			var rec record
			if r.words.parse(clipped(l.Message), &rec); rec.Kind != Other && f.isRafts(&l, &rec) {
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

// reader collects the records of all files.
type reader struct {
	words      dictionary
	vocabulary *envelope.Vocabulary
	files      []*file
	streams    []*stream
	notes      []string

	budget  int // bytes that the records may take
	weight  int // bytes that they take
	thinned bool
	dropped int // lines that not even a count stands for
}

func newReader() *reader {
	r := &reader{words: newDictionary(), budget: 20 << 20}
	r.vocabulary = envelope.NewVocabulary(r.words.clues(), r.words.begins, alarmWords()...)
	return r
}

func (r *reader) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

// story takes the steps that follow reading.
func (r *reader) story(opts Options) (*Story, error) {
	s := &Story{}
	r.noteThinning()
	s.NoYear = r.completeTimes()
	s.Zone = r.zone()
	logs := r.group(r.untangle())
	for _, f := range r.files {
		s.Files = append(s.Files, f.File)
	}
	if logs == nil {
		return nil, nothingRead(s.Files)
	}
	all := r.identify(logs, opts.Known)
	for _, v := range all {
		v.followRoles()
	}
	r.noteGaps(all)
	divide(all)
	r.align(all)
	s.collect(all)
	r.noteApart(s.Servers)
	s.Findings = find(s)
	s.Notes = r.notes
	return s, nil
}

// collect fills in the servers and their events, in aligned time.
func (s *Story) collect(all []*server) {
	var records []*record
	for _, v := range all {
		shift := func(t *time.Time) { *t = t.Add(-v.Clock.Offset) }
		for _, rec := range v.records {
			shift(&rec.At)
			shift(&rec.Until)
		}
		for i := range v.Gaps {
			shift(&v.Gaps[i].From)
			shift(&v.Gaps[i].To)
		}
		v.First, v.Last = span(v.records)
		records = append(records, v.records...)
		s.Servers = append(s.Servers, v.Server)
	}
	sortByTime(records)
	s.Events = make([]Event, len(records))
	for i, rec := range records {
		rec.order = i
		s.Events[i] = rec.Event
	}
}

func sortByTime(records []*record) {
	slices.SortStableFunc(records, func(a, b *record) int { return a.At.Compare(b.At) })
}

// span returns the times of the first and the last line.
func span(records []*record) (first, last time.Time) {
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
