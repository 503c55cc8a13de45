package record

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/internal/tap"
	"raftscope/internal/servers/calls"
)

// Keys in raft's stable store (raft.go).
const (
	keyCurrentTerm  = "CurrentTerm"
	keyLastVoteCand = "LastVoteCand"
)

// stableStore records terms and votes.
type stableStore struct {
	raft.StableStore
	life *life
}

// Get implements raft.StableStore.
func (s *stableStore) Get(key []byte) ([]byte, error) {
	value, err := s.StableStore.Get(key)
	if l := s.life; err == nil && string(key) == keyLastVoteCand {
		l.settle()
		l.lock()
		defer l.unlock()
		add(l, calls.Vote{Address: string(value)})
	}
	return value, err
}

// Set implements raft.StableStore.
func (s *stableStore) Set(key, value []byte) error {
	set := calls.Set{Key: string(key), Size: len(value)}
	if set.Key == keyLastVoteCand {
		set.Value = string(value)
	}
	op := s.begin(set)
	return s.end(op, s.StableStore.Set(key, value))
}

// SetUint64 implements raft.StableStore.
func (s *stableStore) SetUint64(key []byte, value uint64) error {
	op := s.begin(calls.Set{Key: string(key), Number: value})
	err := s.end(op, s.StableStore.SetUint64(key, value))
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
	l, failure := s.life, errorText(err)
	l.finish(op, failure)
	l.storageFailed("store its term or its vote", failure)
	return err
}
