// Package locks is a replicated lock service with fencing tokens. It has two bugs, which its test finds.
package locks

import (
	"encoding/json"
	"fmt"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

type lock struct {
	Owner string
	Token uint64
}

// Table is the state machine. Each grant gets a higher token than all before it, so that storage can reject a former owner.
type Table struct {
	mu        sync.Mutex
	held      map[string]lock
	lastToken uint64
}

// NewTable returns a table in which all locks are free.
func NewTable() *Table { return &Table{held: map[string]lock{}} }

// Apply runs "lock NAME OWNER", which returns a token, or "unlock NAME OWNER". Both can return an error.
func (t *Table) Apply(log *raft.Log) any {
	var op, name, owner string
	if _, err := fmt.Sscan(string(log.Data), &op, &name, &owner); err != nil || op != "lock" && op != "unlock" {
		return fmt.Errorf("got %q, expected lock|unlock NAME OWNER", log.Data)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	switch l, held := t.held[name]; {
	case held && l.Owner != owner:
		return fmt.Errorf("%s holds %s", l.Owner, name)
	case op == "unlock":
		delete(t.held, name)
		return nil
	case !held:
		t.lastToken++
		t.held[name] = lock{owner, t.lastToken}
	}
	return t.held[name].Token
}

// saved is the format of a snapshot.
type saved struct {
	Held map[string]lock
}

// Snapshot implements raft.FSM.
func (t *Table) Snapshot() (raft.FSMSnapshot, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	data, err := json.Marshal(saved{t.held})
	return snapshot(data), err
}

// Restore implements raft.FSM.
func (t *Table) Restore(r io.ReadCloser) error {
	var s saved
	if err := json.NewDecoder(r).Decode(&s); err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.held, t.lastToken = s.Held, 0
	for _, l := range s.Held {
		t.lastToken = max(t.lastToken, l.Token)
	}
	return nil
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		sink.Cancel()
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}
