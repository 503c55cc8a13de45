package compat

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	boltv1 "github.com/hashicorp/raft-boltdb"
	boltv2 "github.com/hashicorp/raft-boltdb/v2"
	wal "github.com/hashicorp/raft-wal"
	"go.etcd.io/bbolt"

	"raftscope/internal/stores/evidence"
	"raftscope/internal/stores/store"
)

// disk is what all libraries implement.
type disk interface {
	raft.LogStore
	raft.StableStore
	io.Closer
}

type library struct {
	name   string
	format evidence.Format
	open   func(dir string) (disk, error)
}

var libraries = []library{
	{"boltdb v1", evidence.BoltDB, func(dir string) (disk, error) {
		return boltv1.New(boltv1.Options{Path: filepath.Join(dir, "raft.db"), NoSync: true})
	}},
	{"boltdb v2", evidence.BoltDB, func(dir string) (disk, error) {
		return boltv2.New(boltv2.Options{Path: filepath.Join(dir, "raft.db"), NoSync: true})
	}},
	{"boltdb v2 as in Vault", evidence.BoltDB, func(dir string) (disk, error) {
		options := &bbolt.Options{NoFreelistSync: true, FreelistType: bbolt.FreelistMapType}
		return boltv2.New(boltv2.Options{Path: filepath.Join(dir, "raft.db"), NoSync: true, MsgpackUseNewTimeFormat: true, BoltOptions: options})
	}},
	{"wal", evidence.WAL, openWAL},
}

// openWAL uses small segments, so that a short log has many.
func openWAL(dir string) (disk, error) {
	dir = filepath.Join(dir, "wal")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	return wal.Open(dir, wal.WithSegmentSize(32<<10), wal.WithLogger(hclog.NewNullLogger()))
}

func (l library) mustOpen(t *testing.T, dir string) disk {
	t.Helper()
	d, err := l.open(dir)
	must(t, err)
	return d
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func mustRead(t *testing.T, dir string) *evidence.Store {
	t.Helper()
	s, err := store.Read(t.Context(), dir)
	must(t, err)
	return s
}

// compare fails unless a store has the same term, vote and entries as the library.
func compare(t *testing.T, got *evidence.Store, d disk) {
	t.Helper()
	term, _ := d.GetUint64([]byte("CurrentTerm")) // a missing key is an error in some libraries
	voteTerm, _ := d.GetUint64([]byte("LastVoteTerm"))
	candidate, _ := d.Get([]byte("LastVoteCand"))
	if vote := (evidence.Vote{Term: voteTerm, Candidate: string(candidate)}); got.Term != term || got.Vote != vote {
		t.Fatalf("term %d and vote %v, expected %d and %v", got.Term, got.Vote, term, vote)
	}
	first, errFirst := d.FirstIndex()
	last, errLast := d.LastIndex()
	must(t, errFirst, errLast)
	if last == 0 {
		if len(got.Entries) > 0 || got.Log != nil {
			t.Fatalf("%d entries, expected none", len(got.Entries))
		}
		return
	}
	if n := len(got.Entries); uint64(n) != last-first+1 || got.Entries[0].Index != first || got.Entries[n-1].Index != last {
		t.Fatalf("%d entries, expected %d..%d: %q", n, first, last, got.Problems)
	}
	for _, from := range []uint64{first, (first + last) / 2, last} {
		next := from
		must(t, got.Log.Read(t.Context(), from, last, func(c evidence.Contents) bool {
			var want raft.Log
			must(t, d.GetLog(next, &want), differ(c, want))
			next++
			return true
		}))
		if next != last+1 {
			t.Fatalf("reading from %d ends before %d, expected %d", from, next, last+1)
		}
	}
}

func differ(got evidence.Contents, want raft.Log) error {
	appended := int64(0)
	if !want.AppendedAt.IsZero() {
		appended = want.AppendedAt.UnixNano()
	}
	if got.Index != want.Index || got.Term != want.Term || raft.LogType(got.Type) != want.Type || got.Appended != appended ||
		int(got.Size) != len(want.Data) || !bytes.Equal(got.Data, want.Data) || !bytes.Equal(got.Extensions, want.Extensions) {
		return fmt.Errorf("entry %+v, expected %d of term %d, %v, %d bytes, appended at %d", got.Entry, want.Index, want.Term, want.Type, len(want.Data), appended)
	}
	return nil
}
