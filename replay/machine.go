package replay

import (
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
	proposal         atomic.Uint32           // the ordinal of the write that an entry comes from, or 0. See identity.go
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
