package enginetest

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"
)

// StoredLogs reads the entries of a raft.db with raft-boltdb alone. It reads a copy, because a
// running node has locked the file.
func StoredLogs(t testing.TB, path string) []raft.Log {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	copied := filepath.Join(t.TempDir(), filepath.Base(path))
	if err := os.WriteFile(copied, data, 0o600); err != nil {
		t.Fatal(err)
	}
	store, err := raftboltdb.New(raftboltdb.Options{Path: copied, BoltOptions: &bbolt.Options{ReadOnly: true, Timeout: time.Second}})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	first, err := store.FirstIndex()
	if err != nil {
		t.Fatal(err)
	}
	last, err := store.LastIndex()
	if err != nil {
		t.Fatal(err)
	}
	var logs []raft.Log
	for i := first; i <= last && i > 0; i++ {
		var log raft.Log
		err := store.GetLog(i, &log)
		if errors.Is(err, raft.ErrLogNotFound) { // an installed snapshot leaves a gap
			continue
		}
		if err != nil {
			t.Fatalf("entry %d of %s: %v", i, path, err)
		}
		logs = append(logs, log)
	}
	return logs
}
