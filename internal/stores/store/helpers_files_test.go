package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"raftscope/internal/stores/evidence"
)

const pageSize = 4096

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// write creates a file and its folders.
func write(t testing.TB, path, contents string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(contents), 0o600))
}

// patch changes a file's bytes.
func patch(t testing.TB, path string, f func([]byte) []byte) {
	t.Helper()
	b, err := os.ReadFile(path)
	must(t, err)
	must(t, os.WriteFile(path, f(b), 0o600))
}

// zeroPages erases the pages that contain a text, including free ones.
func zeroPages(t testing.TB, path, text string) {
	t.Helper()
	patch(t, path, func(b []byte) []byte {
		for at := bytes.Index(b, []byte(text)); at >= 0; at = bytes.Index(b, []byte(text)) {
			clear(b[at/pageSize*pageSize:][:pageSize])
		}
		return b
	})
}

func openBolt(t testing.TB, path string, noFreeList bool) *raftboltdb.BoltStore {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o700))
	options := &bbolt.Options{PageSize: pageSize, NoFreelistSync: noFreeList, NoSync: true, NoGrowSync: true}
	db, err := raftboltdb.New(raftboltdb.Options{Path: path, NoSync: true, BoltOptions: options})
	must(t, err)
	return db
}

// update changes or creates a database with bbolt. Each row is a bucket, a key and a value.
func update(t testing.TB, path string, rows ...[3]string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o700))
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: pageSize, NoSync: true, NoGrowSync: true})
	must(t, err)
	must(t, db.Update(func(tx *bbolt.Tx) error {
		for _, row := range rows {
			b, err := tx.CreateBucketIfNotExists([]byte(row[0]))
			must(t, err)
			must(t, b.Put([]byte(row[1]), []byte(row[2])))
		}
		return nil
	}), db.Close())
}

func key(index uint64) string { return string(binary.BigEndian.AppendUint64(nil, index)) }

func encode(t testing.TB, v any) (b []byte) {
	must(t, codec.NewEncoderBytes(&b, &codec.MsgpackHandle{}).Encode(v))
	return b
}

func configuration() raft.Configuration {
	return raft.Configuration{Servers: []raft.Server{{ID: "a", Address: "10.0.0.1:8300"}, {ID: "b", Address: "10.0.0.2:8300", Suffrage: raft.Nonvoter}}}
}

// entries returns commands of term 2. Entry 1 is a configuration.
func entries(first, last uint64) (logs []*raft.Log) {
	for i := first; i <= last; i++ {
		log := &raft.Log{Index: i, Term: 2, Data: fmt.Appendf(nil, "command %d.%100s", i, ""), AppendedAt: time.Unix(1.7e9, int64(i)).UTC()}
		if i == 1 {
			log.Type, log.Data = raft.LogConfiguration, raft.EncodeConfiguration(configuration())
		}
		logs = append(logs, log)
	}
	return logs
}

// writeBolt writes a file of raft-boltdb: first the term and the vote unless term is 0, then the entries.
func writeBolt(t testing.TB, path string, term uint64, logs ...*raft.Log) {
	t.Helper()
	db := openBolt(t, path, false)
	if term > 0 {
		must(t, db.SetUint64([]byte(keyTerm), term), db.SetUint64([]byte(keyVoteTerm), term), db.Set([]byte(keyCandidate), []byte("10.0.0.1:8300")))
	}
	if len(logs) > 0 {
		must(t, db.StoreLogs(logs))
	}
	must(t, db.Close())
}

// writeSnapshot writes a snapshot with FileSnapshotStore, and returns its folder, whose name has a fixed time.
func writeSnapshot(t testing.TB, home string, term, index uint64) string {
	t.Helper()
	snapshots, err := raft.NewFileSnapshotStore(home, 100, io.Discard)
	must(t, err)
	_, transport := raft.NewInmemTransport("")
	sink, err := snapshots.Create(1, index, term, configuration(), 1, transport)
	must(t, err)
	_, err = io.WriteString(sink, "the state")
	dir := filepath.Join(home, "snapshots", fmt.Sprintf("%d-%d-1700000000000", term, index))
	must(t, err, sink.Close(), os.Rename(filepath.Join(home, "snapshots", sink.ID()), dir))
	return dir
}

// writeVault writes a vault.db that has applied entry 300 of term 2.
func writeVault(t testing.TB, path string) {
	update(t, path, [3]string{"data", "core/keyring", "secret"}, [3]string{"config", "latest_indexes", "\x08\x02\x10\xac\x02"},
		[3]string{"config", "latest_config", "\x08\x2b" + "\x12\x08\x12\x01a\x1a\x03a:1" + "\x12\x0a\x08\x01\x12\x01b\x1a\x03b:1"})
}

// describe returns everything about a store except for sizes and times. It also reads the log.
func describe(t testing.TB, s *evidence.Store) string {
	t.Helper()
	var b strings.Builder
	fmt.Fprintf(&b, "format %q, ID %q, term %d, vote %v, entries", s.Format, s.ID, s.Term, s.Vote)
	for i, e := range s.Entries {
		if i == 0 || s.Entries[i-1].Index+1 != e.Index {
			fmt.Fprintf(&b, " %d..", e.Index)
		}
		if i+1 == len(s.Entries) || s.Entries[i+1].Index != e.Index+1 {
			fmt.Fprint(&b, e.Index)
		}
	}
	if s.Log == nil {
		b.WriteString(" none")
	} else if n := len(readAll(t, s, 0, IndexMax)); n != len(s.Entries) {
		t.Errorf("the log has the contents of %d entries, expected %d", n, len(s.Entries))
	}
	if s.Damaged {
		b.WriteString(", damaged")
	}
	b.WriteString("\n")
	for _, c := range s.Configurations {
		fmt.Fprintf(&b, "  configuration %v\n", c)
	}
	for _, snap := range s.Snapshots {
		fmt.Fprintf(&b, "  snapshot %s: %d/%d, %d bytes, %v, problem %q\n", snap.Path, snap.Term, snap.Index, snap.Size, snap.Configuration, snap.Problem)
	}
	for _, p := range s.Problems {
		fmt.Fprintf(&b, "  ! %s\n", p)
	}
	return b.String()
}

func readAll(t testing.TB, s *evidence.Store, from, to uint64) (indexes []uint64) {
	t.Helper()
	must(t, s.Log.Read(t.Context(), from, to, func(c evidence.Contents) bool { indexes = append(indexes, c.Index); return true }))
	return indexes
}

// report describes what Find finds in the current folder and what Read reads there.
// It fails if they change anything.
func report(t *testing.T, paths ...string) string {
	t.Helper()
	before := inventory(t)
	found, err := Find(t.Context(), paths...)
	if err != nil {
		return fmt.Sprintln("error:", err)
	}
	var b strings.Builder
	for _, path := range found.Stores {
		if s, err := Read(t.Context(), path); err != nil {
			fmt.Fprintln(&b, "error:", err)
		} else {
			fmt.Fprintf(&b, "%s: %s", s.Path, describe(t, s))
		}
	}
	for i, list := range [][]string{found.Peers, found.Recordings, found.Texts} {
		if len(list) > 0 {
			fmt.Fprintln(&b, []string{"peers:", "recordings:", "texts:"}[i], strings.Join(list, ", "))
		}
	}
	for _, o := range found.Others {
		fmt.Fprintln(&b, o.Path, "is", o.What)
	}
	if after := inventory(t); after != before {
		t.Errorf("the files have changed from\n%s\nto\n%s", before, after)
	}
	return filepath.ToSlash(b.String())
}

// inventory lists the names, times and contents of everything in the current folder.
func inventory(t *testing.T) string {
	var b strings.Builder
	must(t, filepath.Walk(".", func(path string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		var contents []byte
		if info.Mode().IsRegular() && info.Size() < 1<<24 {
			contents, err = os.ReadFile(path)
		}
		fmt.Fprintln(&b, path, info.Mode(), info.Size(), info.ModTime(), hash(0, contents))
		return err
	}))
	return b.String()
}
