package nodedir

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/sm/catalog"
)

// Durable is the name of the copy of a database to which a power cut returns. It only exists while there are unsynced writes.
const Durable = Database + ".durable"

// KeepDurable makes that copy. No transaction may be in progress.
func KeepDurable(dir string) error {
	from, err := os.Open(filepath.Join(dir, Database))
	if err != nil {
		return err
	}
	defer from.Close()

	to, err := os.OpenFile(filepath.Join(dir, Durable), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return errors.Join(err, to.Close())
}

// DropDurable deletes the copy, if there is one.
func DropDurable(dir string) error { return os.RemoveAll(filepath.Join(dir, Durable)) }

// Copy copies a node's files into a directory as its process sees them, so with its unsynced writes.
func Copy(dir string, files fs.FS) error {
	if err := os.CopyFS(dir, files); err != nil {
		return err
	}
	return DropDurable(dir)
}

// RestoreDurable replaces a closed database with its copy, and returns what it had.
func RestoreDurable(dir string) (had catalog.StoredState, err error) {
	db, err := Unsynced.Open(dir)
	if err != nil {
		return had, err
	}
	had, err = ReadStored(db, db)
	if err := errors.Join(err, db.Close()); err != nil {
		return had, err
	}
	return had, os.Rename(filepath.Join(dir, Durable), filepath.Join(dir, Database))
}

// ReadStored returns the end of the log, the term and the vote in an open database.
func ReadStored(logs raft.LogStore, stable raft.StableStore) (catalog.StoredState, error) {
	var last raft.Log
	index, logErr := logs.LastIndex()
	if index > 0 {
		logErr = logs.GetLog(index, &last)
	}

	term, termErr := Term(stable, KeyTerm)
	voteTerm, voteTermErr := Term(stable, KeyVoteTerm)
	candidate, voteErr := stable.Get(KeyVote)
	if errors.Is(voteErr, raftboltdb.ErrKeyNotFound) {
		voteErr = nil
	}

	stored := catalog.StoredState{End: catalog.Position{Term: last.Term, Index: last.Index}, Term: term, VoteTerm: voteTerm, Candidate: string(candidate)}
	return stored, errors.Join(logErr, termErr, voteTermErr, voteErr)
}
