package app

import (
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"
)

// Save takes a snapshot after an entry, and returns its bytes. That takes no virtual time, so the snapshot may hold locks.
// store is the state machine's own one, or nil.
func Save(fsm raft.FSM, store *SnapshotStore, term, index uint64) ([]byte, error) {
	snapshot, err := fsm.Snapshot()
	if err != nil {
		return nil, err
	}
	if snapshot == nil {
		return nil, errors.New("the snapshot is nil")
	}
	return store.save(snapshot, term, index)
}

// persist makes the calls of raft's takeSnapshot. If it succeeds, raft compacts its log.
func persist(snapshot raft.FSMSnapshot, sink raft.SnapshotSink) error {
	err := snapshot.Persist(sink)
	if err != nil {
		_ = sink.Cancel() // raft ignores this error too
	} else {
		err = sink.Close()
	}
	snapshot.Release()
	return err
}

// errCanceled means that raft would compact its log without a snapshot.
var errCanceled = errors.New("it cancels the snapshot, but returns no error")

func persistInMemory(snapshot raft.FSMSnapshot, term, index uint64) ([]byte, error) {
	sink := newMemorySink(term, index)
	err := persist(snapshot, sink)
	if err == nil && sink.canceled {
		err = errCanceled
	}
	return sink.data, err
}

// memorySink behaves like the sink of raft's file store. The first Close or Cancel counts, and later writes are lost.
type memorySink struct {
	id               string
	data             []byte
	closed, canceled bool
}

func newMemorySink(term, index uint64) *memorySink {
	return &memorySink{id: fmt.Sprintf("%d-%d-%d", term, index, time.Now().UnixMilli())}
}

func (s *memorySink) ID() string { return s.id }

func (s *memorySink) Write(p []byte) (int, error) {
	if !s.closed {
		s.data = append(s.data, p...)
	}
	return len(p), nil
}

func (s *memorySink) Close() error {
	s.closed = true
	return nil
}

func (s *memorySink) Cancel() error {
	s.canceled = s.canceled || !s.closed
	return s.Close()
}

var errDiskFull = errors.New("no space left on device")

// fullSink wraps a sink whose disk is full after so many bytes, or else at Close. As in raft's file store, Close also
// fails after a failed Write, and only the first Close or Cancel reports anything.
type fullSink struct {
	raft.SnapshotSink
	room   int
	closed bool
}

func (s *fullSink) Write(p []byte) (int, error) {
	n, err := s.SnapshotSink.Write(p[:min(len(p), s.room)])
	if s.room -= n; err == nil && n < len(p) {
		err = errDiskFull
	}
	return n, err
}

func (s *fullSink) Close() error {
	if s.closed {
		return nil
	}
	return errors.Join(errDiskFull, s.Cancel())
}

func (s *fullSink) Cancel() error {
	s.closed = true
	return s.SnapshotSink.Cancel()
}
