package serverlog

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/incident/serverlog/envelope"
)

// Input is a log file: text or JSON lines, also compressed with gzip.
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

// Recognize reports whether the beginning of a file has a line of raft's.
func Recognize(begin []byte) bool {
	r := newReader()
	f := &file{}
	errEnough, unzipped := errors.New("enough"), 0
	err := eachLine(bytes.NewReader(begin), func(line []byte) error {
		r.readLine(f, line)
		if unzipped += len(line) + 1; f.RaftLines > f.others || unzipped > 16*RecognizeSize {
			return errEnough
		}
		return nil
	})
	return err == errEnough && f.RaftLines > f.others
}

// reader collects the records of all files.
type reader struct {
	words   dictionary
	opener  envelope.Opener
	files   []*file
	streams []*stream
	notes   []string

	budget  int // bytes that the records may take
	weight  int // bytes that they take
	thinned bool
	dropped int // lines that not even a count stands for
}

func newReader() *reader {
	r := &reader{words: newDictionary(), budget: 20 << 20}
	r.opener = envelope.Opener{Wanted: r.words.begins, Bare: bare}
	return r
}

func (r *reader) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

// story takes the steps that follow reading.
func (r *reader) story(opts Options) (*Story, error) {
	if len(r.streams) == 0 {
		return nil, ErrNoLines
	}
	s := &Story{}
	for _, f := range r.files {
		s.Files = append(s.Files, f.File)
	}
	r.noteThinning()
	s.NoYear = r.completeTimes()
	s.Zone = r.zone()
	logs := r.group(r.untangle())
	if logs == nil {
		return nil, errors.New(r.notes[len(r.notes)-1])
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
