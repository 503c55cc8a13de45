package record

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/engine/record/calls"
)

// Keys in raft's stable store (raft.go).
const (
	keyCurrentTerm  = "CurrentTerm"
	keyLastVoteCand = "LastVoteCand"
)

// stableStore records terms and votes.
type stableStore struct {
	raft.StableStore
	tap.Original
	life *life
}

func (l *life) wrapStable(inner raft.StableStore) raft.StableStore {
	return &stableStore{inner, tap.Original{Value: inner}, l}
}

// GetUint64 implements raft.StableStore.
func (s *stableStore) GetUint64(key []byte) (value uint64, err error) {
	if s.life.owed.term != nil {
		return 0, takeOwedError(&s.life.owed.term)
	}

	s.life.guard("StableStore.GetUint64", func() { value, err = s.StableStore.GetUint64(key) })
	return value, err
}

// Get implements raft.StableStore.
func (s *stableStore) Get(key []byte) (value []byte, err error) {
	s.life.guard("StableStore.Get", func() { value, err = s.StableStore.Get(key) })
	if l := s.life; err == nil && string(key) == keyLastVoteCand {
		l.settle()
		l.lock()
		defer l.unlock()
		add(l, calls.Vote{Address: string(value)})
	}
	return value, err
}

// Set implements raft.StableStore.
func (s *stableStore) Set(key, value []byte) (err error) {
	set := calls.Set{Key: string(key), Size: len(value)}
	if set.Key == keyLastVoteCand {
		set.Value = string(value)
	}
	op := s.begin(set)
	s.life.guard("StableStore.Set", func() { err = s.StableStore.Set(key, value) })
	return s.end(op, err)
}

// SetUint64 implements raft.StableStore.
func (s *stableStore) SetUint64(key []byte, value uint64) (err error) {
	op := s.begin(calls.Set{Key: string(key), Number: value})
	s.life.guard("StableStore.SetUint64", func() { err = s.StableStore.SetUint64(key, value) })
	err = s.end(op, err)
	if err != nil && string(key) == keyCurrentTerm {
		s.life.lastWords()
	}
	return err
}

// lastWordsMax is how long a panic of raft may be delayed.
const lastWordsMax = 100 * time.Millisecond

// lastWords gives the file the time to get all records. Raft has shut down, or is about to panic (raft.go, setCurrentTerm).
func (l *life) lastWords() {
	l.flush()
	ctx, cancel := context.WithTimeout(context.Background(), lastWordsMax)
	defer cancel()
	l.recorder.spool.Drain(ctx)
}

// begin counts a new term as stored. If that fails, raft panics (raft.go, setCurrentTerm).
func (s *stableStore) begin(set calls.Set) calls.Op {
	l := s.life
	forHeartbeat := tap.CalledBy(tap.ProcessHeartbeat) != ""
	l.settle()
	l.lock()
	defer l.unlock()
	l.keep(keepAfterElection)
	if forHeartbeat {
		set.Heartbeat = l.heartbeatOf(set.Number)
	}
	set.Op = l.newOp()
	add(l, set)
	if set.Key == keyCurrentTerm {
		l.state.Term = set.Number
	}
	return set.Op
}

func (s *stableStore) end(op calls.Op, err error) error {
	l, failure := s.life, s.life.errorText(err)
	l.finish(op, failure)
	l.storageFailed("store its term or its vote", failure)
	return err
}
