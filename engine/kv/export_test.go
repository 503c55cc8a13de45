package kv

import "github.com/hashicorp/raft"

// Configuration returns the last committed configuration and the index of its entry, or zero.
func (s *Store) Configuration() (raft.Configuration, uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.config.Clone(), s.configAt
}
