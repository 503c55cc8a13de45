package app

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// Release is a version of the user's code.
type Release int

// The releases of an app.
const (
	Current  Release = iota // App.New
	Previous                // App.Old
	Releases                // how many there are
)

// FirstRelease returns the release that a node runs until it is upgraded.
func (a *App) FirstRelease() Release {
	if a.Old != nil {
		return Previous
	}
	return Current
}

// Constructor returns the function that makes a release's state machines, and its name for messages.
func (a *App) Constructor(r Release) (create func(node, dir string) (raft.FSM, error), name string) {
	if r == Previous && a.Old != nil {
		return a.Old, catalog.ReleaseOld
	}
	return a.New, catalog.ReleaseNew
}

// SpareSeries is the number after which the names of some spares begin. The spares of a cluster's twin and those of its single
// servers exist at the same time, so they must share neither a name nor a directory.
type SpareSeries int

// The series of a cluster.
const (
	OfTwin          SpareSeries = 1000
	OfSingleServers SpareSeries = 1_000_000
)

// SpareFactory makes state machines that belong to no node. Only one goroutine may use it at a time.
type SpareFactory struct {
	app  *App
	dir  string
	last int // the number in the name of the newest one

	storeBug error // the last bug of a spare's snapshot store
}

// NewSpareFactory returns spares that keep their files below dir.
func NewSpareFactory(a *App, dir string, series SpareSeries) *SpareFactory {
	return &SpareFactory{app: a, dir: dir, last: int(series)}
}

// Spare is a state machine that belongs to no node. If a call panics, its method returns a *Panic.
type Spare struct {
	FSM       raft.FSM
	Name, Dir string

	store       *SnapshotStore // nil without App.Snapshots
	storeFiles  []string       // that App.Snapshots has created
	term, index uint64         // of its last entry
	panicked    bool           // it may still hold a lock that Close needs
}

// New returns an empty state machine. Discard it after use.
func (s *SpareFactory) New(r Release) (_ *Spare, err error) {
	s.last++
	name := "n" + strconv.Itoa(s.last) // New may parse it, like the name of a node
	in := &Spare{Name: name, Dir: filepath.Join(s.dir, "twin-"+name)}
	if err := os.MkdirAll(in.Dir, 0o700); err != nil {
		return nil, err
	}
	if s.app.Snapshots != nil {
		if in.store, err = s.app.OpenSnapshots(in.Dir, new(SnapshotLedger), func(bug error) { s.storeBug = bug }); err != nil {
			in.Discard()
			return nil, err
		}
		in.storeFiles = filesIn(in.Dir)
	}
	create, call := s.app.Constructor(r)
	switch p := Guard(call, func() { Unlabeled(func() { in.FSM, err = create(name, in.Dir) }) }, nil); {
	case p != nil:
		return nil, p
	case err != nil:
		return nil, fmt.Errorf("%s fails: %w", call, err)
	case in.FSM == nil:
		return nil, errors.New(call + " returns no state machine")
	}
	return in, nil
}

func (s *Spare) guard(call string, f func()) error {
	return Guard(call, f, func(*Panic) { s.panicked = true })
}

// Apply hands an entry to the state machine as raft does, and returns the answer.
func (s *Spare) Apply(log *raft.Log) (answer any, err error) {
	s.term, s.index = max(s.term, log.Term), log.Index // a configuration may lack its term
	batching, batches := s.FSM.(raft.BatchingFSM)
	store, configures := s.FSM.(raft.ConfigurationStore)
	switch {
	case batches:
		err = s.guard("ApplyBatch", func() {
			if answers := batching.ApplyBatch([]*raft.Log{CopyLog(log)}); len(answers) > 0 {
				answer = answers[0]
			}
		})
	case log.Type == raft.LogCommand:
		err = s.guard("Apply", func() { answer = s.FSM.Apply(CopyLog(log)) })
	case configures && log.Type == raft.LogConfiguration:
		err = s.guard("StoreConfiguration", func() { store.StoreConfiguration(log.Index, raft.DecodeConfiguration(log.Data)) })
	}
	return answer, err
}

// Save takes a snapshot, and returns the bytes that Restore needs.
func (s *Spare) Save() (data []byte, err error) {
	if p := s.guard("Snapshot", func() { data, err = Save(s.FSM, s.store, s.term, s.index) }); p != nil {
		return nil, p
	}
	return data, err
}

// open returns a reader for a snapshot, from the spare's own store if it has one.
func (s *Spare) open(data []byte) (io.ReadCloser, error) {
	if s.store == nil {
		return &memorySource{data: bytes.NewReader(data)}, nil
	}
	return s.store.Install(data, s.term, s.index)
}

// Restore restores what Save has returned.
func (s *Spare) Restore(data []byte) error { return s.restore(data, false) }

// restore is Restore, perhaps with short reads.
func (s *Spare) restore(data []byte, short bool) (err error) {
	source, err := s.open(data)
	if err != nil {
		return err
	}
	defer source.Close()
	r := &Source{Reader: source, Opened: UnwrapReader(source)}
	if short {
		r.Reader = &shortReader{Reader: source}
	}
	if p := s.guard("Restore", func() { err = s.FSM.Restore(r) }); p != nil {
		return p
	}
	return err
}

// Discard closes the state machine, and removes its files.
func (s *Spare) Discard() {
	if !s.panicked {
		_ = s.guard("Close", func() { Close(s.FSM) }) // a node reports that when it stops
	}
	if s.store != nil && !s.panicked {
		_ = s.store.Close(s.FSM, func() {})
	}
	os.RemoveAll(s.Dir)
}
