package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/testing/waltest"
)

func mustRead(t testing.TB, path string) *evidence.Store {
	t.Helper()
	s, err := Read(t.Context(), path)
	must(t, err)
	return s
}

func TestEntries(t *testing.T) {
	t.Chdir(t.TempDir())
	logs := entries(2, 4)
	logs[0].Extensions = []byte("extensions")
	logs[1].Data, logs[2].Data, logs[2].Type = logs[0].Data, logs[0].Data, raft.LogBarrier
	writeBolt(t, "bolt/raft.db", 2, logs...)
	waltest.Write(t, "wal", 2, waltest.Segment{Batches: [][]*raft.Log{logs}})
	for _, path := range []string{"bolt", "wal"} {
		s := mustRead(t, path)
		want := evidence.Entry{Index: 2, Term: 2, Hash: hash(evidence.Command, logs[0].Data), Appended: 1.7e18 + 2, Size: 110, Lead: 'c'}
		if e := s.Entries; e[0] != want || e[1].Hash != want.Hash || e[2].Hash == want.Hash {
			t.Errorf("%s: %+v, expected %+v first, and another hash only for another type", path, e, want)
		}
		if s.Free <= 0 || s.Free >= s.Size {
			t.Errorf("%s: %d of %d bytes are free", path, s.Free, s.Size)
		}
		calls := 0
		must(t, s.Log.Read(t.Context(), 0, 4, func(c evidence.Contents) bool {
			if calls++; c.Entry != want || string(c.Data) != string(logs[0].Data) || string(c.Extensions) != "extensions" {
				t.Errorf("%s: %+v", path, c)
			}
			return false
		}))
		if calls != 1 {
			t.Errorf("%s: %d calls, expected 1", path, calls)
		}
	}
}

func TestLogAfterChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBolt(t, "raft.db", 2, entries(2, 200)...)
	s := mustRead(t, "raft.db")
	changed := entries(150, 300)
	changed[0].Data = []byte("another command")
	writeBolt(t, "raft.db", 3, changed...)
	for _, c := range []struct {
		from, to uint64
		want     []uint64
	}{{0, 3, []uint64{2, 3}}, {148, 149, []uint64{148, 149}}, {200, 300, []uint64{200}}, {201, 300, nil}, {9, 8, nil}} {
		if got := readAll(t, s, c.from, c.to); !slices.Equal(got, c.want) {
			t.Errorf("%d..%d: %v, expected %v", c.from, c.to, got, c.want)
		}
	}
	all := func(evidence.Contents) bool { return true }
	if err, want := s.Log.Read(t.Context(), 0, 200, all), "entry 150 of raft.db has changed since the file was opened"; fmt.Sprint(err) != want {
		t.Errorf("%v, expected %s", err, want)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, errRead := Read(ctx, ".")
	_, errFind := Find(ctx, ".")
	for _, err := range []error{errRead, errFind, s.Log.Read(ctx, 0, 9, all)} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%v, expected %v", err, context.Canceled)
		}
	}
}

// meddler is a context that calls a function whenever a reader checks it.
type meddler struct {
	context.Context
	do func()
}

func (m meddler) Err() error { m.do(); return nil }

// A server writes each time that the reader gets to a page. Appends do no harm after the reader has the
// end of the log. If the server keeps replacing the whole log, Read gives up.
func TestReadWhileWriting(t *testing.T) {
	t.Chdir(t.TempDir())
	writeBolt(t, "raft.db", 2, entries(2, 500)...)
	db := openBolt(t, "raft.db", true)
	defer db.Close()
	read := func(write func()) (*storeBuilder, error) {
		checks := 0
		c, err := readBolt(meddler{t.Context(), func() {
			if checks++; checks > 5 {
				write()
			}
		}}, "raft.db")
		return c, err
	}
	last := uint64(500)
	c, err := read(func() { last++; must(t, db.StoreLogs(entries(last, last))) })
	must(t, err)
	if last < 520 || len(c.Entries) != 499 || c.Damaged || len(c.Problems) != 1 || !strings.Contains(c.Problems[0], "out of date") {
		t.Errorf("%d entries of %d, problems %q", len(c.Entries), last-1, c.Problems)
	}
	_, err = read(func() { must(t, db.DeleteRange(0, last), db.StoreLogs(entries(last+1, last+100))); last += 100 })
	if want := "raft.db changes faster than it can be read. Stop the server, or open a snapshot of its disk"; fmt.Sprint(err) != want {
		t.Errorf("%v, expected %s", err, want)
	}
}

func TestLimits(t *testing.T) {
	c := newStoreBuilder(evidence.BoltDB)
	c.entriesMax = 7
	large := raft.EncodeConfiguration(raft.Configuration{Servers: make([]raft.Server, membersMax)})
	for index := uint64(1); index <= 300; index++ {
		c.add(evidence.Contents{Index: index, Type: evidence.Config, Data: large})
	}
	s := c.finish()
	for i, e := range s.Entries {
		if e.Index != uint64(294+i) || len(s.Entries) != 7 || s.Skipped != 293 {
			t.Fatalf("entries %v after %d skipped, expected 294..300", s.Entries, s.Skipped)
		}
	}
	if want := "The log has too many configurations. The oldest 39 are left out."; s.Configurations[0].Index != 40 || !slices.Equal(s.Problems, []string{want}) {
		t.Errorf("configurations from %d, problems %q", s.Configurations[0].Index, s.Problems)
	}

	c = newStoreBuilder(evidence.BoltDB)
	for range problemsMax + 5 {
		c.problem("Something is wrong.")
	}
	if p := c.finish().Problems; len(p) != problemsMax+1 || p[problemsMax] != "There are 5 more problems." {
		t.Errorf("problems %q", p)
	}
}
