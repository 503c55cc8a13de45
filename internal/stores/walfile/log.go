package walfile

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"sort"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/stores/boltfile"
)

// ErrCodec is the error for entries that are intact, but not in the library's own encoding.
var ErrCodec = errors.New("the program has its own codec for entries, which raftscope cannot read")

// Log is a folder of raft-wal as Open has found it. It keeps no file open.
type Log struct {
	Stable     map[string][]byte // the stable store. Its numbers are little-endian.
	Size, Free int64             // bytes of all files; and those of deleted entries, frames and unused space
	Holes      []Hole            // by index

	Older   bool   // the last write to wal-meta.db is damaged, so this is the state before it
	Torn    bool   // the last segment ends with an incomplete write, which the library ignores too
	Missing string // the last segment, if its file is missing. The library takes it as empty.
	Newer   string // a segment that is newer than the list, so the folder was copied from a running server
	InUse   bool   // a process has the folder open
	Changed bool   // wal-meta.db changed while the folder was read

	dir  string
	runs []entryRun
}

// Hole is a range of entries that the log should have, but that cannot be read.
type Hole struct {
	First, Last uint64
	Segment     string // the name of their file
	Missing     bool   // the file is missing; otherwise it is damaged
}

// Open reads and verifies a folder. It fails if the end of the log is lost, but not for a hole before it.
// The log is never nil, so that you can check Changed after an error. Errors do not name the folder.
func Open(ctx context.Context, dir string) (*Log, error) {
	l := &Log{dir: dir}
	db, err := boltfile.Open(filepath.Join(dir, MetaName))
	if err != nil {
		return l, fmt.Errorf("%s: %w", MetaName, err)
	}
	defer db.Close()
	defer func() { l.InUse, l.Changed = db.InUse(), db.Changed() }()
	states := db.States()
	m, err := readMeta(ctx, states[0])
	if errors.Is(err, boltfile.ErrDamaged) && len(states) > 1 {
		if older, olderErr := readMeta(ctx, states[1]); olderErr == nil && len(older.Segments) > 0 {
			m, err, l.Older = older, nil, true
		}
	}
	if err != nil {
		return l, fmt.Errorf("%s: %w", MetaName, err)
	}
	l.Stable, l.Size, l.Free = m.stable, db.Size(), m.free
	for _, s := range m.Segments {
		if err := l.addSegment(ctx, s); err != nil {
			return l, fmt.Errorf("%s: %w", s.name(), err)
		}
	}
	if n := len(l.Holes); n > 0 && (len(l.runs) == 0 || l.runs[len(l.runs)-1].last < l.Holes[n-1].First) {
		h := l.Holes[n-1]
		return l, fmt.Errorf("the end of the log is lost: %s should have entries %d..%d", h.Segment, h.First, h.Last)
	}
	l.Newer = newerSegment(dir, m.NextSegmentID)
	return l, nil
}

func (l *Log) addSegment(ctx context.Context, s segmentInfo) error {
	file, info, err := fsutil.OpenRegular(filepath.Join(l.dir, s.name()))
	switch {
	case errors.Is(err, fs.ErrNotExist) && s.sealed():
		l.Holes = append(l.Holes, Hole{s.MinIndex, s.MaxIndex, s.name(), true})
		return nil
	case errors.Is(err, fs.ErrNotExist):
		l.Missing = s.name()
		return nil
	case err != nil:
		return err
	}
	defer file.Close()
	found, err := s.check(ctx, file, info.Size())
	if err != nil {
		return err
	}
	if !s.sealed() && found.bad > 1 { // a crash can only tear the last batch
		return fmt.Errorf("its last %d writes do not match their checksums", found.bad)
	}
	next := s.MinIndex
	for _, r := range found.runs {
		if r.first > next {
			l.Holes = append(l.Holes, Hole{First: next, Last: r.first - 1, Segment: s.name()})
		}
		next = r.last + 1
	}
	if s.sealed() && next <= s.MaxIndex {
		l.Holes = append(l.Holes, Hole{First: next, Last: s.MaxIndex, Segment: s.name()})
	}
	l.runs, l.Torn = append(l.runs, found.runs...), found.torn
	l.Size, l.Free = l.Size+info.Size(), l.Free+info.Size()-found.used
	return nil
}

// newerSegment returns the name of a segment whose ID has not been given out yet, or "". The library
// writes the list before it creates a segment, so a crash cannot leave one.
func newerSegment(dir string, nextID uint64) string {
	names, _, _ := fsutil.ReadNames(dir, 100_000) // without names, there is nothing to report
	for _, name := range names {
		var s segmentInfo
		if _, err := fmt.Sscanf(name, segmentName, &s.BaseIndex, &s.ID); err == nil && s.name() == name && s.ID >= nextID {
			return name
		}
	}
	return ""
}

// Read calls each for the entries from an index on, until it returns false. It leaves out holes, and
// entries that were appended after Open. Several goroutines may call it.
func (l *Log) Read(ctx context.Context, from uint64, each func(Entry) bool) error {
	for _, r := range l.runs[sort.Search(len(l.runs), func(i int) bool { return l.runs[i].last >= from }):] {
		if more, err := l.readRun(ctx, r, max(from, r.first), each); err != nil {
			return fmt.Errorf("%s: %w", r.segment, err)
		} else if !more {
			break
		}
	}
	return nil
}

func (l *Log) readRun(ctx context.Context, r entryRun, next uint64, each func(Entry) bool) (more bool, err error) {
	file, _, err := fsutil.OpenRegular(filepath.Join(l.dir, r.segment))
	if err != nil {
		return false, err
	}
	defer file.Close()
	for f := newFrames(file, r.from, r.to); next <= r.last; {
		if err := ctx.Err(); err != nil {
			return false, err
		}
		kind, payload, err := f.next()
		if err == nil && kind != frameEntry {
			continue
		}
		switch e, ok := decode(payload); {
		case !ok || e.Index > next:
			return false, fmt.Errorf("entry %d has changed", next)
		case e.Index < next:
		case !each(e):
			return false, nil
		default:
			next++
		}
	}
	return true, nil
}
