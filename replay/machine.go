package replay

import (
	"cmp"
	"iter"
	"slices"
	"sort"
	"strconv"
	"sync/atomic"

	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Machine is one tracked state machine of a run. Its identity never changes. To ask about its
// state, take a MachineView: Now gives the newest one, View.Of one of the past.
type Machine struct {
	group   *machineGroup
	life    *nodeLife
	key     *machineKey // of entries and client requests, else nil
	subject string
	label   string
	run     atomic.Uint64 // address and length of its list of events, see positionLists
	now     atomic.Uint32 // state and bits at the newest event, stored after run
	room    uint32        // how many events fit into its list
	id      uint32
	born    uint32       // position of its birth in the timeline
	openAt  [sets]uint32 // its places in the sets of open, pending and held machines; only for the writer
}

// machineKey is what finds a machine, besides its id.
type machineKey struct {
	catalog.Position                         // a client request has its ordinal as index
	older            *Machine                // the one before it with the same position
	below            *Machine                // the one before it with the same index in the same life
	top              atomic.Pointer[Machine] // the newest one of this index in this life; only set in the first one
	gone             atomic.Uint32           // the event that removed it from its log, or never
	proposal         atomic.Uint32           // the ordinal of the write that an entry comes from, or 0. See log_compare.go
}

const never = 1<<32 - 1

// Bits of Machine.now below the state.
const (
	machineClosed    = 1 << iota // no longer tracked
	machineAbandoned             // its node stopped or crashed first
	machineDue                   // its next move has a known time; only for the writer
	machineHeld                  // a user holds it; only for the writer
	machinePending               // it is in Timeline.pendings; only for the writer
	stateShift       = 8
)

func packNow(s sm.State, bits uint32) uint32 { return uint32(s)<<stateShift | bits }

func unpackState(now uint32) sm.State { return sm.State(now >> stateShift) }

// openIn reports whether a machine with this state and these bits has not finished.
func (k *Kind) openIn(now uint32) bool {
	return now&machineClosed == 0 && !k.Is(unpackState(now), sm.Final)
}

// ID returns the machine's number.
func (m *Machine) ID() sm.ID { return sm.ID(m.id) }

// Kind returns the machine's kind.
func (m *Machine) Kind() *Kind { return m.group.kind }

func (m *Machine) t() *Timeline { return m.group.kind.t }

func (m *Machine) kindName() string { return m.group.kind.spec.Name }

// model returns the machine's kind as package catalog knows it, or nil.
func (m *Machine) model() *sm.Kind { return m.group.kind.model }

// Name returns the name that users type, such as "exec#12".
func (m *Machine) Name() string { return m.kindName() + "#" + strconv.FormatUint(uint64(m.id), 10) }

// Ref returns how commands refer to the machine.
func (m *Machine) Ref() cond.Ref {
	return cond.Ref{Form: cond.ByID, Kind: m.kindName(), ID: uint64(m.id)}
}

// appendName appends Name.
func (m *Machine) appendName(b []byte) []byte {
	return strconv.AppendUint(append(append(b, m.kindName()...), '#'), uint64(m.id), 10)
}

// Node returns the name of the machine's node. It is empty if the machine belongs to no node.
func (m *Machine) Node() string { return m.life.node.name }

// Life returns in which life of its node the machine was born. Each start of a node begins a new
// life.
func (m *Machine) Life() uint32 { return m.life.number }

// Subject returns what the machine is about, in a form that code can parse, such as "2/5" for entry
// 5 of term 2.
func (m *Machine) Subject() string { return m.subject }

// Label returns what the machine is about in words, such as "set x 1".
func (m *Machine) Label() string { return m.label }

// Born returns when the machine was born.
func (m *Machine) Born() sm.Time { return m.t().rows.at(m.born).at }

// BornEvent returns the position of the machine's birth in the timeline. Views after more events
// than that include the machine.
func (m *Machine) BornEvent() int { return int(m.born) }

// Now returns the machine at the newest event.
func (m *Machine) Now() MachineView { return MachineView{m, m.t().length.Load()} }

// Position returns the term and index of an entry, or of the last entry in a snapshot.
func (m *Machine) Position() (term, index uint64, ok bool) {
	if m.key != nil && m.key.Term > 0 { // it was parsed at the birth
		return m.key.Term, m.key.Index, true
	}
	p, ok := catalog.ParsePosition(m.subject)
	return p.Term, p.Index, ok
}

// Range returns the first and last index that a disk operation covers.
func (m *Machine) Range() (first, last uint64, ok bool) {
	r, ok := catalog.ParseRange(m.subject)
	return r.First, r.Last, ok
}

// Ends returns the sender and the receiver of a message.
func (m *Machine) Ends() (from, to string, ok bool) {
	w, ok := catalog.ParseRoute(m.subject)
	return w.From, w.To, ok
}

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

// Motion says whether a machine has finished, and how.
type Motion uint8

const (
	// NeverMoved: it was born in a final state and has only been in final states.
	NeverMoved Motion = iota
	// Running: it has not finished.
	Running
	// Finished: it reached a final state.
	Finished
	// Ended: it was closed, or its node stopped or crashed, before it reached a final state.
	Ended
)

// Motion returns whether the machine has finished, and how long that took from its birth. Moves
// between final states do not count, such as the compaction of an applied entry. For a running
// machine, it returns the time so far.
func (m MachineView) Motion() (Motion, sm.Time) {
	born := m.Born()
	rested, ended := sm.Time(-1), sm.Time(-1)
	for _, event := range m.events() {
		switch w := m.row(event); w.typ {
		case sm.Moved, sm.Failed:
			if m.final(w.state) && !m.final(w.from) {
				rested = w.at
			}
		case sm.Closed, sm.Abandoned:
			ended = w.at
		}
	}
	packed := m.packed()
	final := m.final(unpackState(packed))
	switch {
	case final && rested >= 0:
		return Finished, rested - born
	case final:
		return NeverMoved, 0
	case packed&machineClosed != 0:
		return Ended, ended - born
	}
	return Running, m.t().timeAt(m.n) - born
}

// until returns the end of the time that Motion returns.
func (m MachineView) until() sm.Time {
	_, took := m.Motion()
	return m.Born() + took
}

// Motion is MachineView.Motion, but the time of a running machine ends with the view, which can be
// later than the newest event.
func (v View) Motion(m MachineView) (Motion, sm.Time) {
	motion, took := m.Motion()
	if motion == Running {
		took = v.Now() - m.Born()
	}
	return motion, took
}

// Failed reports whether the machine ended in a failure, or its node went down before it had
// finished.
func (m MachineView) Failed() bool {
	return m.Kind().Is(m.State(), sm.Failure) || m.Abandoned() && !m.Interrupted()
}

// Removed reports whether the machine is an entry that gave way to another one.
func (m MachineView) Removed() bool {
	state := m.StateName()
	return state == catalog.Truncated || state == catalog.Overwritten
}

// Reason returns why a machine failed, in plain words if there are any. It is empty if the events do
// not say.
func (m MachineView) Reason() string {
	if m.Abandoned() && m.t().Traced() {
		return "its end is not in the trace"
	}
	if m.Interrupted() {
		return m.Node() + "'s recording ended"
	}
	if m.Abandoned() {
		return m.Node() + " went down"
	}
	if r := m.storeFailure(); r != "" {
		return r
	}
	if reason, _, ok := m.Failure(); ok && reason != "" {
		return cmp.Or(Refusal(reason), reason)
	}
	return m.Text(catalog.AttrReason)
}

// storeFailure returns the reason of an AppendEntries that a follower rejected because its store failed, or else "". The
// answer only has the follower's last index, so the leader's own reason blames the log.
func (m MachineView) storeFailure() string {
	if m.model() != catalog.AppendRPC || m.StateName() != catalog.Rejected {
		return ""
	}
	f := m.effect(catalog.AppendFollower, "")
	if !f.Known() || catalog.ParseRejection(f.Text(catalog.AttrReason)).Cause != catalog.RejectStoreFailed {
		return ""
	}
	return f.Node() + "'s " + f.Text(catalog.AttrReason)
}

// Finished yields the machines of a kind that finished at event from or later, in order, with the
// positions of these events. Machines that were born in a final state are left out. In a damaged
// recording, a machine can finish more than once.
func (v View) Finished(kind AnyKind, from int) iter.Seq2[int, *Machine] {
	return func(yield func(int, *Machine) bool) {
		k := v.t.Kind(kind.Name())
		if k == nil {
			return
		}
		steps := k.openings.before(v.n)
		i := sort.Search(len(steps), func(i int) bool { return int(steps[i].event) >= from })
		for ; i < len(steps); i++ {
			s := steps[i]
			if i > 0 && s.open < steps[i-1].open && !yield(int(s.event), v.t.machine(sm.ID(s.id))) {
				return
			}
		}
	}
}
