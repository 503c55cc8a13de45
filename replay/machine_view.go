package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// MachineView is a machine as it was after some event. The zero value stands for a machine that did
// not exist, and only has Known.
type MachineView struct {
	*Machine
	n uint32 // how many events have happened
}

// Known reports whether the machine existed.
func (m MachineView) Known() bool { return m.Machine != nil }

func (m MachineView) t() *Timeline { return m.group.kind.t }

// events returns the positions of the machine's events so far. The first one is its birth.
func (m MachineView) events() []uint32 {
	events := m.positions()
	return events[:before(events, m.n)]
}

// Events returns the positions of the machine's events so far, including the links to its effects.
// The first one is its birth. The list only grows, so a caller that asks again can continue where
// it stopped. The caller must not change the slice.
func (m MachineView) Events() []uint32 {
	events := m.events()
	return events[:len(events):len(events)]
}

func (m MachineView) row(event uint32) *row { return m.t().rows.at(event) }

// packed returns state and bits in the form of Machine.now. The writer stores the positions before
// now, so now is loaded first: if no position is too new, now is not too new either.
func (m MachineView) packed() uint32 {
	now := m.now.Load()
	events := m.positions()
	if events[len(events)-1] < m.n {
		return now
	}
	events = events[:before(events, m.n)]
	past := packNow(m.row(events[m.lastMove(events)]).state, 0)
	if now&machineClosed != 0 {
		past |= m.endedBits(events)
	}
	return past
}

func (m MachineView) endedBits(events []uint32) (bits uint32) {
	for _, event := range events {
		switch m.row(event).typ {
		case sm.Abandoned:
			bits |= machineClosed | machineAbandoned
		case sm.Closed:
			bits |= machineClosed
		}
	}
	return bits
}

// State returns the machine's state. An abandoned machine keeps its last one.
func (m MachineView) State() sm.State { return unpackState(m.packed()) }

// StateName returns the name of State.
func (m MachineView) StateName() string { return m.group.kind.StateName(m.State()) }

// Abandoned reports whether the node stopped or crashed before the machine had finished.
func (m MachineView) Abandoned() bool { return m.packed()&machineAbandoned != 0 }

// Open reports whether the machine had not finished: it was not in a final state, closed or
// abandoned.
func (m MachineView) Open() bool { return m.group.kind.openIn(m.packed()) }

// role returns the role of an entry's state.
func (m MachineView) role() role {
	r := m.group.kind.roles[m.State()]
	if r == roleCreated && m.model() == catalog.DqliteEntry {
		return m.createdRole()
	}
	return r
}

// Move is a change of state. The first move of a machine is its birth.
type Move struct {
	Event  int // position in the timeline
	At     sm.Time
	Wall   int64   // real time in ns
	Due    sm.Time // when the next move follows, 0 if unknown
	From   sm.State
	State  sm.State
	Failed bool
	Code   int64  // if it failed
	Reason string // if it failed
}

// Moves returns the machine's moves in order. The first one is its birth.
func (m MachineView) Moves() []Move { return slices.Collect(m.EachMove) }

// EachMove yields the moves without allocating: a hostile recording can have millions of them for
// one machine.
func (m MachineView) EachMove(yield func(Move) bool) {
	for _, event := range m.events() {
		w := m.row(event)
		mv := Move{Event: int(event), At: w.at, Wall: w.wall, From: w.from, State: w.state}
		switch w.typ {
		case sm.Born:
			mv.From, mv.Due = w.state, sm.Time(w.aux)
		case sm.Moved:
			mv.Due = sm.Time(w.aux)
		case sm.Failed:
			mv.Failed, mv.Code, mv.Reason = true, w.aux, m.t().strings.get(w.text)
		default:
			continue
		}
		if !yield(mv) {
			return
		}
	}
}

// Due returns when the machine's next move follows, 0 if that is unknown.
func (m MachineView) Due() sm.Time {
	events := m.events()
	if w := m.row(events[m.lastMove(events)]); m.Open() && w.typ != sm.Failed {
		return sm.Time(w.aux)
	}
	return 0
}

// lastMove returns the index of the event that brought the machine into its state.
func (m MachineView) lastMove(events []uint32) int {
	for i := len(events) - 1; i > 0; i-- {
		if typ := m.row(events[i]).typ; typ == sm.Moved || typ == sm.Failed {
			return i
		}
	}
	return 0
}

// Since returns when the machine entered its state.
func (m MachineView) Since() sm.Time {
	events := m.events()
	return m.row(events[m.lastMove(events)]).at
}

// Entered returns the position and the time of the event by which the machine last entered state s.
func (m MachineView) Entered(s sm.State) (event int, at sm.Time, ok bool) {
	events := m.events()
	for i := len(events) - 1; i >= 0; i-- {
		if w := m.row(events[i]); w.state == s && w.entersState() {
			return int(events[i]), w.at, true
		}
	}
	return 0, 0, false
}

// Failure returns the reason and the code of the last failure.
func (m MachineView) Failure() (reason string, code int64, ok bool) {
	events := m.events()
	for i := len(events) - 1; i >= 0; i-- {
		if w := m.row(events[i]); w.typ == sm.Failed {
			return m.t().strings.get(w.text), w.aux, true
		}
	}
	return "", 0, false
}
