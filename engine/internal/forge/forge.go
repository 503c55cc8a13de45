// Package forge builds the files of a node that is not running.
//
// The node gets an invented log with entries of given terms, a copy of a real server's files, no files, a part of
// its own files, or its own log with another term or vote. This way, a cluster can start in any state, even in one
// that would take hours to reach.
package forge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/engine/probe"
	"raftscope/internal/base/human"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// RefusedError is an error in the command or in the file to copy. All other errors of this package
// come from this computer's disk.
type RefusedError struct{ error }

// Unwrap returns the cause.
func (r RefusedError) Unwrap() error { return r.error }

func refuse(format string, args ...any) error { return RefusedError{fmt.Errorf(format, args...)} }

// Builder builds files for the nodes of one cluster.
type Builder struct {
	base    string
	members raft.Configuration
	servers *serverNames
}

// New returns a builder for a cluster with the given nodes and first members. Relative paths
// of files to copy begin at base.
func New(base string, nodes []string, members raft.Configuration) *Builder {
	s := &serverNames{nodes: nodes, byID: map[string]string{}, byAddr: map[string]string{}, taken: map[string]bool{}}
	return &Builder{base: base, members: members, servers: s}
}

// Files are the new files of a node, in a folder of their own.
type Files struct {
	Dir  string
	Text string // what they are, in words

	Term       uint64
	SameLog    bool   // the log is a copy of the node's
	OwnEntries bool   // the log is a copy of the node's, but the snapshots that it relies on are gone
	Entries    int    // in a new log
	Snapshot   uint64 // the last entry in the snapshot of an invented log, or zero

	Copied    bool            // the log is a real one
	Untracked probe.Untracked // its old entries, if it is long

	node  string
	syncs nodedir.SyncMode
}

// Node is the node that gets new files.
type Node struct {
	Name    string
	Dir     string // its folder
	Started bool   // it has files already
	Syncs   nodedir.SyncMode
}

// Build makes the files that cmd asks for, in a folder next to the node's. The caller moves them
// into place. Copying a server's files stops when ctx ends.
func (b *Builder) Build(ctx context.Context, n Node, cmd grammar.Forge) (*Files, error) {
	f := &Files{node: n.Name, syncs: n.Syncs, Dir: n.Dir + ".forged"}
	os.RemoveAll(f.Dir) // an interrupted build may have left files
	if err := os.MkdirAll(f.Dir, 0o700); err != nil {
		return nil, fmt.Errorf("make a directory for the forged files of %s: %w", n.Name, err)
	}
	var err error
	switch {
	case cmd.Empty:
		f.Text = "nothing"
	case len(cmd.Terms) > 0:
		err = b.invent(f, cmd)
	case cmd.From != "":
		err = b.copy(ctx, f, cmd)
	case cmd.NoLog || cmd.NoSnapshots:
		err = keepPart(f, n, cmd)
	default:
		err = keepLog(f, n, cmd)
	}
	if err != nil {
		os.RemoveAll(f.Dir)
		return nil, err
	}
	return f, nil
}

// invent writes a log with entries of the given terms.
func (b *Builder) invent(f *Files, cmd grammar.Forge) error {
	first := max(cmd.FirstIndex, 1)
	logs := make([]*raft.Log, len(cmd.Terms))
	for i, term := range cmd.Terms {
		logs[i] = b.entry(uint64(i+1), term)
	}
	db, err := f.syncs.Open(f.Dir)
	if err != nil {
		return err
	}
	defer db.Close()
	if err := db.StoreLogs(logs[first-1:]); err != nil {
		return fmt.Errorf("write the log of %s: %w", f.node, err)
	}
	f.Entries = len(logs) + 1 - int(first)
	f.Text = fmt.Sprintf("entries %d..%d of terms %s", first, len(logs), grammar.TermsText(cmd.Terms[first-1:]))
	if first > uint64(len(logs)) {
		f.Text = "no entries"
	}
	if cmd.Snapshot > 0 {
		if err := b.snapshot(f.Dir, logs[:cmd.Snapshot]); err != nil {
			return err
		}
		f.Text += fmt.Sprintf(", a snapshot up to %d", cmd.Snapshot)
		f.Snapshot = cmd.Snapshot
	}
	return f.writeTerm(db, cmd, cmd.Term == 0)
}

// entry returns the entry with an index and a term. Two nodes that have the same index and term
// must have the same entry, and all other entries must differ.
func (b *Builder) entry(index, term uint64) *raft.Log {
	if index == 1 {
		return &raft.Log{Index: index, Term: term, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(b.members)}
	}
	set := kv.WriteSet{Op: kv.OpSet, Key: "index" + strconv.FormatUint(index, 10), Value: "term" + strconv.FormatUint(term, 10)}
	return &raft.Log{Index: index, Term: term, Type: raft.LogCommand, Data: set.Encode()}
}

// snapshot writes a snapshot of the state after the given entries.
func (b *Builder) snapshot(dir string, logs []*raft.Log) error {
	state := kv.New()
	for _, log := range logs {
		if log.Type == raft.LogConfiguration {
			state.StoreConfiguration(log.Index, b.members)
		} else {
			state.Apply(log)
		}
	}
	last := logs[len(logs)-1]
	return writeSnapshot(dir, state, last.Index, last.Term, b.members, 1)
}

// keepLog copies the node's files and changes the term or the vote.
func keepLog(f *Files, n Node, cmd grammar.Forge) error {
	if err := f.keepFiles(n); err != nil {
		return err
	}
	db, err := f.syncs.Open(f.Dir)
	if err != nil {
		return err
	}
	defer db.Close()
	f.Text, f.SameLog = catalog.KeptLog, true
	return f.writeTerm(db, cmd, false)
}

// keepPart copies the node's files, except for its raft.db, its snapshots, or both.
func keepPart(f *Files, n Node, cmd grammar.Forge) error {
	if err := f.keepFiles(n); err != nil {
		return err
	}
	if cmd.NoLog {
		if err := os.RemoveAll(filepath.Join(f.Dir, nodedir.Database)); err != nil {
			return fmt.Errorf("delete the log of %s: %w", f.node, err)
		}
	}
	if cmd.NoSnapshots {
		if err := os.RemoveAll(filepath.Join(f.Dir, nodedir.SnapshotsDir)); err != nil {
			return fmt.Errorf("delete the snapshots of %s: %w", f.node, err)
		}
	}
	covered, _, err := nodedir.NewestSnapshot(f.Dir)
	if err != nil {
		return err
	}
	db, err := f.syncs.Open(f.Dir)
	if err != nil {
		return err
	}
	defer db.Close()
	log, snapshots := catalog.KeptLog, catalog.NoSnapshots
	if f.OwnEntries = !cmd.NoLog; cmd.NoLog {
		log = "no raft.db"
	}
	if covered > 0 {
		snapshots = fmt.Sprintf("its snapshot up to %d", covered)
	}
	f.Text = log + ", " + snapshots
	if cmd.NoLog && cmd.Term == 0 && cmd.Vote == "" {
		f.Text += ", term 0, no vote" // lower than that of its snapshot, which writeTerm would refuse
		return nil
	}
	return f.writeTerm(db, cmd, cmd.NoLog)
}

func (f *Files) keepFiles(n Node) error {
	if !n.Started {
		return human.Advise(refuse("%s has no log yet", f.node), "Add terms=, from= or empty")
	}
	if err := nodedir.Copy(f.Dir, os.DirFS(n.Dir)); err != nil {
		return fmt.Errorf("copy the files of %s: %w", f.node, err)
	}
	return nil
}

// writeTerm writes the term and the vote after the log and the snapshot. If the command has no
// term, the node keeps the one it has. With derive, it gets the lowest term that fits its log
// and its vote.
func (f *Files) writeTerm(db *raftboltdb.BoltStore, cmd grammar.Forge, derive bool) error {
	term, err := nodedir.Term(db, nodedir.KeyTerm)
	if err != nil {
		return err
	}
	_, lastTerm, err := nodedir.LastEntry(db, f.Dir)
	if err != nil {
		return err
	}
	switch {
	case cmd.Term != 0:
		term = cmd.Term
	case derive:
		term = max(lastTerm, cmd.VoteTerm)
	}
	if term < lastTerm {
		return refuse("term %d is too low: the last entry of %s has term %d", term, f.node, lastTerm)
	}
	f.Term = term
	f.Text += fmt.Sprintf(", term %d", term)
	if err := f.writeVote(db, cmd); err != nil {
		return err
	}
	if err := db.SetUint64(nodedir.KeyTerm, term); err != nil {
		return fmt.Errorf("write the term of %s: %w", f.node, err)
	}
	return nil
}

func (f *Files) writeVote(db *raftboltdb.BoltStore, cmd grammar.Forge) error {
	term, vote := cmd.VoteTerm, cmd.Vote
	switch {
	case vote != "":
		term = cmp.Or(term, f.Term)
		if term > f.Term {
			return refuse("the vote is in term %d, but the term of %s is %d", term, f.node, f.Term)
		}
		f.Text += fmt.Sprintf(", vote for %s in term %d", vote, term)
	case cmd.NoVote:
		term = 0
		f.Text += ", no vote"
	default:
		if old, err := nodedir.Term(db, nodedir.KeyVoteTerm); err == nil && old > f.Term {
			return refuse("term %d is too low: %s has voted in term %d", f.Term, f.node, old)
		}
		return nil
	}
	if err := errors.Join(db.SetUint64(nodedir.KeyVoteTerm, term), db.Set(nodedir.KeyVote, []byte(vote))); err != nil {
		return fmt.Errorf("write the vote of %s: %w", f.node, err)
	}
	return nil
}
