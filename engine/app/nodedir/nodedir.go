// Package nodedir reads the folder of one node. It contains the node's raft.db, in which
// raft-boltdb keeps the log, the term and the vote, and the node's snapshots.
package nodedir

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"raftscope/internal/base/bounds"
)

// Database is the name of the file that raft-boltdb keeps.
const Database = "raft.db"

// SnapshotsDir is where raft's FileSnapshotStore keeps its files.
const SnapshotsDir = "snapshots"

// snapshotsKept is the number in raft's own examples.
const snapshotsKept = 2

// Open opens or creates the database in a folder. It fails at once if another process has
// locked the file: bbolt would wait for the lock in virtual time, which could be forever.
//
// It only syncs as the mode says. An fsync takes real time, and the simulated disk decides what is
// stored.
func (m SyncMode) Open(dir string) (*raftboltdb.BoltStore, error) {
	path := filepath.Join(dir, Database)
	if err := createDatabase(path); err != nil {
		return nil, err
	}
	options := &bbolt.Options{Timeout: time.Millisecond, NoSync: m != Synced, NoGrowSync: m == Unsynced, PageSize: bounds.PageSize}
	db, err := raftboltdb.New(raftboltdb.Options{Path: path, NoSync: options.NoSync, BoltOptions: options})
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	return db, nil
}

// Snapshots opens or creates the snapshots in a folder.
func (m SyncMode) Snapshots(dir string, log hclog.Logger) (raft.SnapshotStore, error) {
	if onWindows {
		log = unixLogger{log}
	}
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir, snapshotsKept, log)
	if err != nil {
		return nil, fmt.Errorf("open the snapshots in %s: %w", dir, err)
	}
	m.applyTo(snaps)
	if onWindows {
		return unixStore{snaps, dir}, nil
	}
	return snaps, nil
}

// NewestSnapshot returns the last entry that the newest snapshot covers, or zeros.
func NewestSnapshot(dir string) (index, term uint64, err error) {
	snaps, err := Unsynced.Snapshots(dir, hclog.NewNullLogger())
	if err != nil {
		return 0, 0, err
	}
	all, err := snaps.List() // newest first
	if err != nil || len(all) == 0 {
		return 0, 0, err
	}
	return all[0].Index, all[0].Term, nil
}

// LastEntry returns the last entry of the log or of the newest snapshot, whichever is later.
// It returns zeros if there is neither.
func LastEntry(db *raftboltdb.BoltStore, dir string) (index, term uint64, err error) {
	if index, term, err = NewestSnapshot(dir); err != nil {
		return 0, 0, err
	}
	last, err := db.LastIndex()
	if err != nil || last < index || last == 0 {
		return index, term, err
	}
	var log raft.Log
	if err := db.GetLog(last, &log); err != nil {
		return 0, 0, fmt.Errorf("read entry %d: %w", last, err)
	}
	return last, log.Term, nil
}

// The keys under which raft keeps its term and its vote (raft.go).
var (
	KeyTerm     = []byte("CurrentTerm")
	KeyVoteTerm = []byte("LastVoteTerm")
	KeyVote     = []byte("LastVoteCand")
)

// Term returns the number that is stored under KeyTerm or KeyVoteTerm, or zero.
func Term(db raft.StableStore, key []byte) (uint64, error) {
	n, err := db.GetUint64(key)
	if err != nil && !errors.Is(err, raftboltdb.ErrKeyNotFound) {
		return 0, fmt.Errorf("read %s: %w", key, err)
	}
	return n, nil
}

// PeerEncoder is a transport for writing snapshots without a network. It has the only method that
// a snapshot store calls.
type PeerEncoder struct{ raft.Transport }

// EncodePeer implements raft.Transport in the same way as package simnet.
func (PeerEncoder) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte { return []byte(addr) }

// LogBucket is where raft-boltdb keeps the entries. The keys are their indexes, in big-endian order.
const LogBucket = "logs"

// Gaps returns the indexes that a folder's log lacks, from an index to its last entry: the last index
// of each gap by its first one. An installed snapshot can leave a gap that is too long to try each
// index. The database must be closed, or not exist.
func Gaps(dir string, from uint64) (map[uint64]uint64, error) {
	path := filepath.Join(dir, Database)
	db, err := bbolt.Open(path, 0, &bbolt.Options{Timeout: time.Millisecond, ReadOnly: true})
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", path, err)
	}
	defer db.Close()
	gaps := map[uint64]uint64{}
	return gaps, db.View(func(tx *bbolt.Tx) error {
		c := tx.Bucket([]byte(LogBucket)).Cursor()
		for key, _ := c.Seek(binary.BigEndian.AppendUint64(nil, from)); key != nil; key, _ = c.Next() {
			index := binary.BigEndian.Uint64(key)
			if index > from {
				gaps[from] = index - 1
			}
			from = index + 1
		}
		return nil
	})
}
