package sm

import "sync/atomic"

// Machine is one instance of a kind. Its methods may be called from any
// goroutine, but only one lane may use it at a time, or the order of its events
// is undefined. A nil Machine records nothing.
//
// Any call after a machine was closed or abandoned is a violation.
type Machine struct {
	buf      *Buffer
	kind     *Kind
	bornAt   Time
	birth    uint64 // how many machines its buffer had before
	bornLane Lane

	// Guarded by the buffer's lock.
	lane   Lane
	state  State
	ended  EventType // Closed or Abandoned, zero before
	openAt int32     // place in the buffer's list of open machines, -1 if not there
	made   uint32    // records made so far
	prior  *Machine  // its first priorN records come before the next record; nil if none
	priorN uint32

	outlives bool // see Outlive

	// Written by Flush alone.
	out uint32 // records flushed so far
	id  atomic.Uint64
}

// Kind returns the machine's kind, nil for a nil machine.
func (m *Machine) Kind() *Kind {
	if m == nil {
		return nil
	}
	return m.kind
}

// ID returns the machine's number, 0 until its birth has been flushed.
func (m *Machine) ID() ID {
	if m == nil {
		return 0
	}
	return ID(m.id.Load())
}

// State returns the state the machine is in, 0 for a nil machine.
func (m *Machine) State() State {
	if m == nil {
		return 0
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	return m.state
}

// SetLane passes the machine to another lane. Later records are in that lane's
// order, after all earlier records of the machine.
func (m *Machine) SetLane(lane Lane) {
	if m == nil {
		return
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	if m.ended == 0 {
		m.lane = lane
	}
}

// After orders the machine's next record after everything recorded of other so
// far, even at the same instant in another lane. Use it where no link says so: an
// answer comes after what it answers. It does nothing if other is nil.
func (m *Machine) After(other *Machine) {
	if m == nil || other == nil || other.buf.tracker != m.buf.tracker {
		return
	}
	other.buf.mu.Lock()
	made, last := other.made, other.buf.last
	other.buf.mu.Unlock()
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	if made > 0 {
		m.prior, m.priorN = other, made
		m.buf.last = max(m.buf.last, last) // an effect is never before its cause
	}
}

// Move moves the machine to a state. If the kind does not allow the move, that is
// a violation.
func (m *Machine) Move(to State) {
	if m != nil {
		m.step(Moved, to, 0, 0, "")
	}
}

// MoveDue is Move for a machine that will continue at the virtual time due.
func (m *Machine) MoveDue(to State, due Time) {
	if m != nil {
		m.step(Moved, to, due, 0, "")
	}
}

// Fail moves the machine to a failure state and records why.
func (m *Machine) Fail(to State, code int64, reason string) {
	if m != nil {
		m.step(Failed, to, 0, code, reason)
	}
}

// CodeError is the code of a failure that Done records.
const CodeError = 1

// Done moves the machine to good if err is nil. Otherwise it fails to bad, with
// CodeError and the text of err.
func (m *Machine) Done(err error, good, bad State) {
	switch {
	case m == nil:
	case err == nil:
		m.step(Moved, good, 0, 0, "")
	default:
		m.step(Failed, bad, 0, CodeError, err.Error())
	}
}

// LinkFrom records that cause brought the machine about, or helped to, in the
// given role. It does nothing if cause is nil.
func (m *Machine) LinkFrom(cause *Machine, role string) {
	if m != nil && cause != nil {
		m.link(cause, role)
	}
}

// Attr sets a numeric attribute.
func (m *Machine) Attr(key string, v int64) {
	if m != nil {
		m.attr(key, v, "", false)
	}
}

// AttrText sets a text attribute.
func (m *Machine) AttrText(key, v string) {
	if m != nil {
		m.attr(key, 0, v, true)
	}
}

// Close ends the machine. If it is not in a final state, that is a violation.
func (m *Machine) Close() {
	if m == nil {
		return
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	why := m.afterEnd("closed")
	if why == "" && !m.kind.Is(m.state, Final) {
		why = "closed in " + m.kind.StateName(m.state) + ", which is not a final state"
	}
	m.violation(why)
	m.end(Closed)
}

// Abandon ends the machine in any state, because its owner is gone. That is no failure.
func (m *Machine) Abandon() {
	if m == nil {
		return
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	m.violation(m.afterEnd("abandoned"))
	m.end(Abandoned)
}

// Outlive lets the machine continue after its buffer has ended, like a message that is still in the network. Its
// buffer does not abandon it, so call Close or Abandon.
func (m *Machine) Outlive() {
	if m == nil {
		return
	}
	m.buf.mu.Lock()
	defer m.buf.mu.Unlock()
	if !m.outlives && m.ended == 0 {
		m.outlives = true
		m.buf.outliving++
	}
}

func (m *Machine) step(typ EventType, to State, due Time, code int64, reason string) {
	b := m.buf
	b.mu.Lock()
	defer b.mu.Unlock()
	if m.ended != 0 || !m.kind.Allowed(m.state, to) || typ == Failed && !m.kind.Is(to, Failure) {
		m.violation(m.badMove(to))
		if int(to) >= m.kind.Len() {
			return
		}
	}
	if r := b.add(typ, m); r != nil {
		r.from, r.state, r.due, r.num, r.text = m.state, to, due, code, reason
		m.enter(to)
	}
}

// enter sets the machine's state. The caller holds the buffer's lock.
func (m *Machine) enter(to State) {
	m.state = to
	if final := m.kind.flags[to]&Final != 0; final != (m.openAt < 0) && m.ended == 0 {
		if final {
			m.buf.closed(m)
		} else {
			m.buf.opened(m)
		}
	}
}

// end ends the machine. The caller holds the buffer's lock.
func (m *Machine) end(typ EventType) {
	if r := m.buf.add(typ, m); r != nil {
		r.state = m.state
		m.buf.closed(m)
		m.ended = typ
	}
	if m.outlives {
		m.outlives = false
		m.buf.outliving--
	}
}

func (m *Machine) link(cause *Machine, role string) {
	b := m.buf
	b.mu.Lock()
	defer b.mu.Unlock()
	m.violation(m.afterEnd("linked"))
	if cause.buf.tracker != b.tracker {
		m.violation("linked to a machine of another tracker")
		return
	}
	b.last = max(b.last, cause.bornAt) // an effect is never before its cause
	if r := b.add(Linked, m); r != nil {
		r.cause, r.after, r.key = cause, 1, role
	}
}

func (m *Machine) attr(key string, num int64, text string, isText bool) {
	b := m.buf
	b.mu.Lock()
	defer b.mu.Unlock()
	if m.ended != 0 {
		m.violation(m.afterEnd("given the attribute " + key))
	}
	if r := b.add(Attributed, m); r != nil {
		r.key, r.num, r.text, r.isText = key, num, text, isText
	}
}
