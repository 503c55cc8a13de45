package sm

// Parked stands for a machine in a final state that may move again much later. It is small and has no pointers, so millions of
// them cost the garbage collector no time. It is comparable, and the zero value stands for no machine.
type Parked struct {
	id       ID
	bornAt   Time
	birth    uint64
	bornLane Lane
	lane     Lane
	state    State
}

// Park returns a value to keep in place of the machine, and records nothing. Use [Buffer.Unpark] instead of m from then on.
//
// ok is false unless the machine is in a final state, has not ended, and has all of its events flushed. It is also false during a
// flush, after Invariant or Outlive, and between After and the next event.
func (m *Machine) Park() (p Parked, ok bool) {
	if m == nil {
		return Parked{}, false
	}

	flushing := &m.buf.tracker.flushing // it guards m.out. A flush may be waiting for the caller: see Buffer.Hold
	if !flushing.TryLock() {
		return Parked{}, false
	}
	defer flushing.Unlock()
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()

	isAtRest := m.openAt < 0 && m.ended == 0 && m.out == m.made
	fitsValue := m.prior == nil && !m.outlives
	if !isAtRest || !fitsValue {
		return Parked{}, false
	}
	return Parked{id: m.ID(), lane: m.lane, state: m.state, bornAt: m.bornAt, birth: m.birth, bornLane: m.bornLane}, true
}

// Unpark returns a machine that continues a parked one, and records nothing. b and k must be the buffer and the kind of that
// machine. Once you have changed the result, p is out of date. The zero Parked gives nil.
func (b *Buffer) Unpark(p Parked, k *Kind) *Machine {
	if b == nil || p.id == 0 {
		return nil
	}

	m := &Machine{
		buf: b, kind: k, lane: p.lane, state: p.state,
		bornAt: p.bornAt, birth: p.birth, bornLane: p.bornLane,
		openAt: -1, made: 1, out: 1, // all earlier records are flushed, so one stands for them
	}
	m.id.Store(uint64(p.id))
	return m
}
