package plainraft

import (
	"encoding/json"
	"io"
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

// list is a state machine that keeps all values.
type list struct {
	mu            sync.Mutex
	values        []string
	beforePersist func() // if set, it runs before a snapshot is written
}

func (l *list) read() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.values)
}

func (l *list) Apply(entry *raft.Log) any {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.values = append(l.values, string(entry.Data))
	return nil
}

func (l *list) Restore(r io.ReadCloser) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return json.NewDecoder(r).Decode(&l.values)
}

func (l *list) Snapshot() (raft.FSMSnapshot, error) { return snapshot{l.read(), l.beforePersist}, nil }

type snapshot struct {
	values        []string
	beforePersist func()
}

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if s.beforePersist != nil {
		s.beforePersist()
	}
	return json.NewEncoder(sink).Encode(s.values)
}

func (snapshot) Release() {}
