package sm

import "fmt"

// Node returns the node's name. It is "" for a nil buffer, and for events that belong to no node.
//
// Deprecated: Keep the name that you gave to Tracker.Buffer.
func (b *Buffer) Node() string {
	if b == nil {
		return ""
	}
	return b.node
}

// Life returns the number of the node's life, or zero for a nil buffer.
//
// Deprecated: Keep the number that you gave to Tracker.Buffer.
func (b *Buffer) Life() uint32 {
	if b == nil {
		return 0
	}
	return b.life
}

// Invariant makes the machine call holds before and after each move. An error is a violation. No
// lock is held during the call. Set it before another goroutine gets the machine. Nil removes it.
//
// Deprecated: Check the events in a Sink.
func (m *Machine) Invariant(holds func(State) error) {
	if m != nil {
		m.holds = holds
	}
}

// checkInvariant reports a violation if the invariant does not hold.
func (m *Machine) checkInvariant(when string, to State) {
	err := m.holds(m.State())
	if err == nil {
		return
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	m.violation(fmt.Sprintf("broke its invariant %s the move to %s: %v", when, m.kind.StateName(to), err))
}
