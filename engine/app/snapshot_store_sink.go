package app

import (
	"bytes"
	"io"
	"slices"

	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
)

// ownSink is a snapshot that is written to a SnapshotStore.
type ownSink struct {
	store     *SnapshotStore
	inner     raft.SnapshotSink
	id        string
	record    *snapshotRecord
	repeats   bool // an earlier snapshot ends with the same entry, so their names may collide
	persisted bool // the state machine has written it
	ended     bool
}

func (s *ownSink) excused() bool { return s.repeats || s.store.busy() }

func (s *ownSink) call(name string, excused func() bool, code func() error) error {
	return s.store.call(name+" of "+nameOf(&s.record.meta), excused, code)
}

func (s *ownSink) ID() string {
	_ = s.call("ID", never, func() error { s.id = s.inner.ID(); return nil }) // it may change at Close
	return s.id
}

func (s *ownSink) Write(p []byte) (n int, err error) {
	err = s.call("Write", never, func() (err error) {
		if n, err = s.inner.Write(p); err == nil && n != len(p) {
			return io.ErrShortWrite
		}
		return err
	})
	return n, err
}

func (s *ownSink) Close() error {
	if s.store.failure() == nil {
		s.end(complete) // even if the store fails later, such as at removing an old one
	}
	err := s.call("Close", s.excused, s.inner.Close)
	if err == nil && s.persisted {
		s.store.ledger.need(&s.record.meta)
	}
	return err
}

// Cancel does nothing after Close. A simulated disk can still fail then, but the store has not.
func (s *ownSink) Cancel() error {
	if s.ended {
		return nil
	}
	return s.call("Cancel", always, func() error { // raft ignores that error
		s.end(abandoned)
		return s.inner.Cancel()
	})
}

func (s *ownSink) end(how snapshotState) {
	s.ended = true
	s.store.ledger.end(s.record, how)
	s.store.locked(func() {
		s.store.sinks = slices.DeleteFunc(s.store.sinks, func(other *ownSink) bool { return other == s })
	})
}

// Lend lets persist write to the user's own sink. sink comes from Create. If persist has closed it, Lend returns the
// snapshot's metadata.
func (s *SnapshotStore) Lend(sink raft.SnapshotSink, persist func(raft.SnapshotSink) error) (closed *raft.SnapshotMeta, err error) {
	own := sink.(*ownSink)
	own.persisted = true
	s.ledger.keep(own.record)
	taken := own.repeats && s.listed(own.ID()) != nil // by an earlier snapshot, so List proves nothing
	err = persist(own.inner)
	if closed = s.listed(own.ID()); closed != nil && !taken {
		own.end(complete)
		return closed, err
	}
	return nil, err
}

// The functions below do to the store of a spare state machine what raft would. No time passes between their snapshots,
// and raft's file store names those by term, index and time. So each one gets a higher term than the one before.

func (s *SnapshotStore) createNext(term, index uint64) (raft.SnapshotSink, error) {
	last := s.ledger.last()
	members := raft.Configuration{Servers: []raft.Server{{ID: "n1", Address: "n1"}}}
	return s.Create(raft.SnapshotVersionMax, max(index, last.Index, 1), max(term, last.Term+1), members, 1, nodedir.PeerEncoder{})
}

// lentSnapshot is a snapshot whose Persist gets the user's own sink.
type lentSnapshot struct {
	raft.FSMSnapshot
	store *SnapshotStore
}

func (l lentSnapshot) Persist(sink raft.SnapshotSink) error {
	_, err := l.store.Lend(sink, l.FSMSnapshot.Persist)
	return err
}

// save persists a snapshot, and returns what a leader would send of it. Without a store, it uses memory.
func (s *SnapshotStore) save(snapshot raft.FSMSnapshot, term, index uint64) ([]byte, error) {
	if s == nil {
		return persistInMemory(snapshot, term, index)
	}
	sink, err := s.createNext(term, index)
	if err != nil {
		snapshot.Release()
		return nil, err
	}
	if err := persist(lentSnapshot{snapshot, s}, sink); err != nil {
		return nil, err
	}
	all, err := s.List() // it is not empty: raft needs the new one
	if err != nil {
		return nil, err
	}
	meta, r, err := s.open(all[0].ID, never)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	data, err := io.ReadAll(r)
	switch {
	case err != nil:
		return nil, s.fail("Read of a snapshot fails: %v%s", err, s.origin)
	case meta.Size != int64(len(data)):
		return nil, s.fail("Open returns %d bytes with the Size %d, so no follower accepts them%s", len(data), meta.Size, s.origin)
	}
	return data, nil
}

// Install writes a snapshot as a follower does, and opens it for Restore.
func (s *SnapshotStore) Install(data []byte, term, index uint64) (io.ReadCloser, error) {
	sink, err := s.createNext(term, index)
	if err != nil {
		return nil, err
	}
	if _, err := io.Copy(sink, bytes.NewReader(data)); err != nil {
		return nil, err
	}
	if err := sink.Close(); err != nil {
		return nil, err
	}
	_, r, err := s.open(sink.ID(), never)
	return r, err
}
