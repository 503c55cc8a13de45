package main

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

// encodeSet returns the only command. It is the quoted key, a newline and the value.
func encodeSet(key string, value []byte) []byte {
	return fmt.Appendf(nil, "%q\n%s", key, value)
}

// describe returns a label for a command. It leaves out the value, which may be private.
func describe(command []byte) string {
	key, _, _ := bytes.Cut(command, []byte("\n"))
	return "set " + string(key)
}

// store is the state machine. It lives in memory, so raft rebuilds it from a snapshot and the log at each start.
type store struct {
	mu     sync.RWMutex
	values map[string][]byte // by quoted key; a value is replaced, never changed
}

func newStore() *store { return &store{values: map[string][]byte{}} }

func (s *store) get(key string) ([]byte, bool) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	value, ok := s.values[strconv.Quote(key)]
	return value, ok
}

// Apply implements raft.FSM.
func (s *store) Apply(entry *raft.Log) any {
	key, value, _ := bytes.Cut(entry.Data, []byte("\n"))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values[string(key)] = value
	return nil
}

// Snapshot implements raft.FSM.
func (s *store) Snapshot() (raft.FSMSnapshot, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return snapshot(maps.Clone(s.values)), nil
}

// Restore implements raft.FSM.
func (s *store) Restore(r io.ReadCloser) error {
	defer r.Close()
	values := map[string][]byte{}
	if err := gob.NewDecoder(r).Decode(&values); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.values = values
	return nil
}

type snapshot map[string][]byte

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if err := gob.NewEncoder(sink).Encode(s); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (snapshot) Release() {}
