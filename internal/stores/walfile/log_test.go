package walfile

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/waltest"
)

// segmentOf has batches of two entries. The data of an entry begins with its index and term.
func segmentOf(term, first, last uint64, size int) (s waltest.Segment) {
	var logs []*raft.Log
	for i := first; i <= last; i++ {
		logs = append(logs, &raft.Log{Index: i, Term: term, Data: append(fmt.Appendf(nil, "%d/%d ", term, i), make([]byte, size)...)})
	}
	s.Batches = slices.Collect(slices.Chunk(logs, 2))
	return s
}

func read(t *testing.T, l *Log, from uint64, count int) (text string) {
	t.Helper()
	err := l.Read(t.Context(), from, func(e Entry) bool {
		text += string(bytes.TrimRight(e.Data, "\x00"))
		count--
		return count > 0
	})
	if err != nil {
		return text + err.Error()
	}
	return text
}

// Truncations leave their entries in the files, also in the middle of a batch.
func TestTruncations(t *testing.T) {
	dir := t.TempDir()
	old := segmentOf(1, 1, 10, 0)
	old.Min, old.Max = 4, 7
	waltest.Write(t, dir, 2, old, segmentOf(2, 8, 9, 0))
	l, err := Open(t.Context(), dir)
	if err != nil || len(l.Holes) > 0 || l.Torn || le.Uint64(l.Stable["CurrentTerm"]) != 2 {
		t.Fatalf("%+v, %v", l, err)
	}
	for from, want := range map[uint64]string{0: "1/4 1/5 1/6 1/7 2/8 2/9 ", 6: "1/6 1/7 2/8 2/9 ", 9: "2/9 ", 10: ""} {
		if got := read(t, l, from, 100); got != want {
			t.Errorf("from %d: %q, expected %q", from, got, want)
		}
	}
}

// Read begins near the entry that it needs. So it does not notice a change far before it.
func TestReadSeeks(t *testing.T) {
	dir := t.TempDir()
	path := waltest.Write(t, dir, 1, segmentOf(1, 1, 40, runSize/8))[0]
	l, err := Open(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	b, _ := os.ReadFile(path)
	clear(b[:runSize])
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
	for from, want := range map[uint64]string{23: "1/23 1/24 1/25 ", 2: filepath.Base(path) + ": entry 2 has changed"} {
		if got := read(t, l, from, 3); got != want {
			t.Errorf("from %d: %q, expected %q", from, got, want)
		}
	}
}

// The input is a segment, whose checksums are made valid. Whatever check accepts, Read can read.
func FuzzSegment(f *testing.F) {
	dir := f.TempDir()
	path := waltest.Write(f, dir, 1, segmentOf(1, 1, 6, 0))[0]
	intact, _ := os.ReadFile(path)
	f.Add(intact[headerSize:])
	f.Fuzz(func(t *testing.T, body []byte) {
		b := append(intact[:headerSize:headerSize], body...)
		for r, from := newFrames(bytes.NewReader(b), headerSize, int64(len(b))), int64(0); ; {
			kind, payload, err := r.next()
			if err != nil {
				break
			}
			if kind == frameCommit && payload[0] != 0 { // some stay wrong
				le.PutUint32(b[r.at-4:], crc32.Checksum(b[from:r.at-frameHeader], crc32.MakeTable(crc32.Castagnoli)))
			}
			if kind == frameCommit {
				from = r.at
			}
		}
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		l, err := Open(t.Context(), dir)
		if err != nil {
			return
		}
		last := uint64(0)
		err = l.Read(t.Context(), 0, func(e Entry) bool {
			if e.Index <= last || e.Index > last+1 && len(l.Holes) == 0 {
				t.Errorf("entry %d follows entry %d", e.Index, last)
			}
			last = e.Index
			return true
		})
		if err != nil || l.Free < 0 || l.Free > l.Size {
			t.Errorf("%+v, %v", l, err)
		}
	})
}
