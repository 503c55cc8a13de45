package dialog

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// operationClass is a sort of pending operation. Each sort has its own faults.
type operationClass uint8

const (
	noOperation operationClass = iota
	diskOperation
	request
	requestCopy // the second copy of a duplicated request whose first copy was lost
	answer
	apply
)

// operationOf returns the pending operation of a machine.
func operationOf(v replay.View, m replay.MachineView) operationClass {
	if !m.Known() {
		return noOperation
	}
	kind, state := m.Kind().Model(), m.StateName()
	if late, ok := v.Late(m.Machine); ok {
		state = late.What
	} else if !m.Open() {
		return noOperation
	}
	switch {
	case catalog.IsDisk(kind):
		return diskOperation
	case kind == catalog.Entry && state == catalog.Applying:
		return apply
	case !catalog.IsMessage(kind) || m.Open() && !inFlight(v, m):
		return noOperation
	case state == catalog.Sent && wasLost(v, m): // only its copy is left
		return requestCopy
	case state == catalog.Sent && hasArrived(v, m):
		return answer
	case state == catalog.Sent:
		return request
	case state == catalog.Answered:
		return answer
	}
	return noOperation
}

// sortOfRow is operationOf, but a message and a disk operation keep their sort when nothing is pending.
func sortOfRow(v replay.View, m replay.MachineView) operationClass {
	switch op := operationOf(v, m); {
	case op != noOperation:
		return op
	case facts.IsMessage(m):
		return request
	case facts.IsDisk(m):
		return diskOperation
	}
	return noOperation
}

// isQueued reports whether a disk operation waits for an earlier one. A held one is pending too, even on a disk that is free.
func isQueued(v replay.View, m replay.MachineView) bool {
	isAhead := func(p replay.Pending) bool {
		return p.Node == m.Node() && p.Machine.ID() < m.ID() && operationOf(v, v.Of(p.Machine)) == diskOperation
	}
	return m.StateName() == catalog.Pending && (!m.IsHeld() || slices.ContainsFunc(v.Pending(), isAhead))
}

// inFlight reports whether a message that its sender waits for is held or will arrive.
func inFlight(v replay.View, m replay.MachineView) bool {
	p, ok := v.PendingOf(m.Machine)
	if !ok || p.Held {
		return ok
	}
	_, lost := v.Lost(m.Machine)
	return p.Due > v.Now() && !lost
}

// wasLost reports whether a fault has ended a request. It need not be the last one: later faults hit its copy.
func wasLost(v replay.View, m replay.MachineView) bool {
	for _, i := range m.Events() {
		if e := v.Timeline().Event(int(i)); e.Type == sm.Attributed && e.Key == catalog.AttrFault {
			if f, _ := catalog.ParseFault(e.Text); f.Over() {
				return true
			}
		}
	}
	return false
}

// hasArrived reports whether a request has reached a node that is down. No event says so, and
// the request is still in the state "sent". But it was due, so a later hold or delay is about
// the answer.
func hasArrived(v replay.View, m replay.MachineView) bool {
	var due sm.Time // 0: not known, because it is held
	for _, i := range m.Events() {
		e := v.Timeline().Event(int(i))
		next := e.Due
		switch {
		case e.Type == sm.Born || e.Type == sm.Moved:
			due = next // in the past if the request was hidden and arrived before it was held
		case e.Type != sm.Attributed || e.IsText:
			continue
		case e.Key == catalog.AttrDue:
			next = sm.Time(e.Num)
		case e.Key != catalog.AttrHeld || e.Num == 0:
			continue
		}
		if due != 0 && due <= e.At {
			return true
		}
		due = next
	}
	return false
}
