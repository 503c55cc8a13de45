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

// view returns the whole run at the same event.
func (m MachineView) view() View { return View{t: m.t(), n: m.n} }

// events returns the positions of the machine's events so far. The first one is its birth.
func (m MachineView) events() []uint32 {
	events := m.positions()
	return events[:before(events, m.n)]
}

// Events returns the positions of the machine's events so far, including the links to its effects.
// The first one is its birth. The list only grows, so a caller that asks again can continue where
// it stopped. The caller must not change the slice.
func (m MachineView) Events() []uint32 { return slices.Clip(m.events()) }

func (m MachineView) row(event uint32) *eventRow { return m.t().rows.at(event) }

// packed returns state and bits in the form of Machine.now. The writer stores the positions before
// now, so now is loaded first: if no position is too new, now is not too new either.
func (m MachineView) packed() uint32 {
	now := m.now.Load()
	events := m.positions()
	if events[len(events)-1] < m.n {
		return now
	}
	events = events[:before(events, m.n)]
	past := packNow(m.row(m.lastMoveAmong(events)).state, 0)
	if now&machineClosed != 0 {
		past |= m.endedBits(events)
	}
	return past
}

func (m MachineView) endedBits(events []uint32) uint32 {
	if _, ok := m.newest(events, abandonment); ok {
		return machineClosed | machineAbandoned
	}
	if _, ok := m.newest(events, closing); ok {
		return machineClosed
	}
	return 0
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

// MayBeOutdated reports whether the machine can have left its state in events that are missing.
func (m MachineView) MayBeOutdated() bool {
	missing := m.view().Missing()
	if missing == 0 || m.packed()&machineClosed != 0 {
		return false
	}
	canMove := m.Open() || len(m.Kind().States()[m.State()].Next) > 0
	return canMove && missing > m.t().At(int(m.lastMove())+1).Missing()
}

// OutdatedWords is what to say of the state of a machine that MayBeOutdated.
const OutdatedWords = "may be outdated, because events are missing"

// isOpen is Open for a view that may be zero.
func (m MachineView) isOpen() bool { return m.Known() && m.Open() }

// role returns the role of an entry's state.
func (m MachineView) role() entryRole {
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
	if w := m.row(m.lastMove()); m.Open() && w.typ != sm.Failed {
		return sm.Time(w.aux)
	}
	return 0
}

// lastMove returns the position of the event that brought the machine into its state. That can be its birth.
func (m MachineView) lastMove() uint32 { return m.lastMoveAmong(m.events()) }

func (m MachineView) lastMoveAmong(events []uint32) uint32 {
	if event, ok := m.newest(events, moves); ok {
		return event
	}
	return m.born
}

// Since returns when the machine entered its state.
func (m MachineView) Since() sm.Time { return m.row(m.lastMove()).at }

// Entered returns the position and the time of the event by which the machine last entered state s.
func (m MachineView) Entered(s sm.State) (event int, at sm.Time, ok bool) {
	for _, event := range slices.Backward(m.events()) {
		if w := m.row(event); w.state == s && w.entersState() {
			return int(event), w.at, true
		}
	}
	return 0, 0, false
}

// Failure returns the reason and the code of the last failure.
func (m MachineView) Failure() (reason string, code int64, ok bool) {
	for _, event := range slices.Backward(m.events()) {
		if w := m.row(event); w.typ == sm.Failed {
			return m.t().strings.get(w.text), w.aux, true
		}
	}
	return "", 0, false
}
