package plainraft

import (
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// plainStore writes one term at a time, as raft-boltdb does, in the order of the calls.
type plainStore struct {
	*raft.InmemStore
	last    atomic.Pointer[chan struct{}] // closed when the newest turn has ended
	waiting atomic.Int32                  // writes in the queue
	stall   atomic.Pointer[chan struct{}] // if set, appends wait until it is closed
}

func (s *plainStore) StoreLogs(entries []*raft.Log) error {
	if stall := s.stall.Load(); stall != nil {
		<-*stall
	}
	return s.InmemStore.StoreLogs(entries)
}

func (s *plainStore) SetUint64(key []byte, value uint64) error {
	defer s.turn()()
	return s.InmemStore.SetUint64(key, value)
}

// turn waits for all earlier writes, and stalls later ones until end is called.
func (s *plainStore) turn() (end func()) {
	ended := make(chan struct{})
	if before := s.last.Swap(&ended); before != nil {
		s.waiting.Add(1)
		<-*before
		s.waiting.Add(-1)
	}
	return sync.OnceFunc(func() { close(ended) })
}
