package kv

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"sync"

	"github.com/hashicorp/raft"

	"raftscope/sm/catalog"
)

// Store is the replicated map. It implements raft.FSM and raft.ConfigurationStore. Without the
// latter, raft cannot take a snapshot after a configuration change (snapshot.go, takeSnapshot).
type Store struct {
	mu       sync.Mutex
	values   map[string]string
	hash     uint64 // XOR of catalog.HashOfPair over all pairs, so the order does not matter
	applied  uint64 // the last entry that was applied or restored
	config   raft.Configuration
	configAt uint64
}

var (
	_ raft.FSM                = (*Store)(nil)
	_ raft.ConfigurationStore = (*Store)(nil)
)

// New returns an empty store.
func New() *Store { return &Store{values: map[string]string{}} }

// Apply applies a command. The response to an OpAdd is the new value, as a string. After an error,
// the contents are unchanged.
func (s *Store) Apply(log *raft.Log) any { return s.apply(log, false) }

// Corrupt is Apply with a wrong result, as in a state machine that is not deterministic. The key
// gets a number that is 1 too high, or a text that ends in an extra "?".
func (s *Store) Corrupt(log *raft.Log) any { return s.apply(log, true) }

// Skip counts an entry as applied, and changes nothing.
func (s *Store) Skip(log *raft.Log) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.applied = log.Index
}

func (s *Store) apply(log *raft.Log, wrong bool) any {
	w, err := Decode(log.Data)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.applied = log.Index
	if err != nil {
		return fmt.Errorf("apply entry %d/%d: %w", log.Term, log.Index, err)
	}
	old, existed := s.values[w.Key]
	value := w.Value
	if w.Op == OpAdd {
		if value, err = Add(old, existed, w.Value); err != nil {
			return fmt.Errorf("add %s: %w", Show(w.Key), err)
		}
	}
	if wrong {
		value = corrupt(value)
	}
	if existed {
		s.hash ^= catalog.HashOfPair(w.Key, old)
		delete(s.values, w.Key)
	}
	if w.Op != OpDel || wrong {
		s.values[w.Key] = value
		s.hash ^= catalog.HashOfPair(w.Key, value)
	}
	if w.Op == OpAdd {
		return value
	}
	return nil
}

func corrupt(value string) string {
	if next, err := Add(value, true, "1"); err == nil {
		return next
	}
	return value + "?"
}

// StoreConfiguration records a committed configuration.
func (s *Store) StoreConfiguration(index uint64, c raft.Configuration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.applied, s.config, s.configAt = index, c.Clone(), index
}

// Get returns the value of key and whether there is one.
func (s *Store) Get(key string) (string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	v, ok := s.values[key]
	return v, ok
}

// Applied returns the index of the last entry applied or restored.
func (s *Store) Applied() uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.applied
}

// Hash returns a 64-bit hash of the contents, as 16 hex digits.
func (s *Store) Hash() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return hex.EncodeToString(binary.BigEndian.AppendUint64(make([]byte, 0, 8), s.hash))
}
