package locks

import (
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// Handle answers a client. "owner NAME" is a read, and all other requests are commands for the table.
func Handle(r *raft.Raft, t *Table, request []byte) (any, error) {
	if name, ok := strings.CutPrefix(string(request), "owner "); ok {
		if r.State() != raft.Leader {
			return nil, raft.ErrNotLeader
		}
		return t.Owner(name), nil
	}
	future := r.Apply(request, time.Second)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Response(), nil
}

// Owner returns who holds a lock, or "" if it is free.
func (t *Table) Owner(name string) string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.held[name].Owner
}
