package probe

import (
	"sync"

	"raftscope/sm"
)

// instantMutex guards a probe. What is recorded while it is locked happens at one instant, also on the
// wall clock.
type instantMutex struct {
	mu     sync.Mutex
	buffer *sm.Buffer
}

func (m *instantMutex) Lock() {
	m.mu.Lock()
	m.buffer.Hold()
}

func (m *instantMutex) Unlock() {
	m.buffer.Release()
	m.mu.Unlock()
}
