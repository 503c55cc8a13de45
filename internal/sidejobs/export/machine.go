package export

import (
	"strconv"
	"strings"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// ListMax is the length of the longest list in a [Machine]. A request has at most 1024 entries as its causes (raft's
// MaxAppendEntries). Only a machine that lives as long as its node has more moves.
const ListMax = bounds.BatchMax

// Ref is what is known about a machine until the run ends.
type Ref struct {
	ID   sm.ID
	Kind *sm.Kind // nil if there is no such machine, for example because its birth is in a damaged part
	Node string   // empty if it belongs to no node
	Root sm.ID    // where you get if you follow its parents; its own ID if it has none
}

// Known reports whether there is such a machine.
func (r Ref) Known() bool { return r.Kind != nil }

// Name returns the name that raftscope's commands take, like exec#12. The machine must be known.
func (r Ref) Name() string { return r.Kind.Name() + "#" + strconv.FormatUint(uint64(r.ID), 10) }

// Machine is a machine from its birth until it finished. Later changes are only in the events, such as the compaction of an
// applied entry.
type Machine struct {
	Ref
	Life           uint32
	Subject, Label string

	// Parent is its first cause. It is zero if there is none, or if that is younger or came later than an effect. So parents form trees.
	//
	// There is one exception, which keeps each write in one tree. A request with several entries belongs to the first of them. On the
	// follower, each of the others has the leader's copy of the entry as its parent, although no link joins the two.
	Parent sm.ID

	Born, End sm.Time       // End is the end of the run if it is running, and never before Born
	Motion    replay.Motion // whether it finished, and how
	State     sm.State      // at End
	Reason    string        // why it failed; empty if the events do not say

	Moves           []Move      // its birth is the first one
	Attributes      []Attribute // with their last values
	Causes, Effects []Link      // Effects may lack those that came long after End
	Dropped         Dropped

	machineTracking
}

// Move is a change of state.
type Move struct {
	At sm.Time
	To sm.State
}

// Attribute is a named value.
type Attribute struct {
	Key string
	replay.Value
}

// Link is the other end of a link, which is always known.
type Link struct {
	Ref
	Role string
}

// Dropped counts what did not fit into the lists of a [Machine], see [ListMax]. The events have everything.
type Dropped struct{ Moves, Attributes, Causes, Effects int }

// Outcome says how it ended.
func (m *Machine) Outcome() Outcome {
	if m.Motion == replay.Running {
		return Running
	}
	return OutcomeOf(m.Kind, m.State)
}

// Attribute returns the last value of an attribute. If there is none, it returns an empty text.
func (m *Machine) Attribute(key string) replay.Value {
	for _, a := range m.Attributes {
		if a.Key == key {
			return a.Value
		}
	}
	return replay.Value{IsText: true}
}

// machineTracking is what the Exporter needs to know about a machine that it holds.
type machineTracking struct {
	now     sm.State // it may have moved on since it finished
	counted int      // how many Moves it had at End
	closed  bool
	turn    uint64 // its place in the queue of finished machines, or zero
	bytes   int    // about how much memory it takes
}

// The memory of a machine and of the items in its lists, without texts.
const (
	machineBytes   = 400
	moveBytes      = 16
	attributeBytes = 48
	linkBytes      = 72
)

// newMachine returns the machine of a birth. A machine has copies of all texts, because a text of an event shares its memory with
// the whole frame, which can have 16 MiB.
func newMachine(e *Event) *Machine {
	m := &Machine{Ref: e.Of, Life: e.Life, Subject: strings.Clone(e.Key), Label: strings.Clone(e.Text), Born: e.At, End: e.At}
	m.Moves = append(make([]Move, 0, 4), Move{e.At, e.State})
	m.State, m.now, m.counted, m.Motion = e.State, e.State, 1, replay.Running
	if m.Kind.Is(e.State, sm.Final) {
		m.Motion = replay.NeverMoved
	}
	return m
}

// move follows the rules of replay.MachineView.Motion, except that the first move always counts. Otherwise a truncated entry of
// dqlite would stay CREATED, which is final. It returns by how many bytes the machine grew.
func (m *Machine) move(e *sm.Event) (grew int) {
	grew = add(&m.Moves, Move{e.At, e.State}, moveBytes, &m.Dropped.Moves)
	was, is := m.Kind.Is(m.now, sm.Final), m.Kind.Is(e.State, sm.Final)
	if m.now = e.State; was && is && m.Motion != replay.NeverMoved {
		return grew
	}
	m.State, m.End, m.counted, m.Motion = e.State, max(m.End, e.At), len(m.Moves), replay.Running
	if is {
		m.Motion = replay.Finished
	}
	if e.Type == sm.Failed {
		grew += len(e.Text) - len(m.Reason)
		m.Reason = strings.Clone(e.Text)
	}
	return grew
}

func (m *Machine) close(at sm.Time) {
	if m.closed = true; m.Motion == replay.Running {
		m.Motion, m.End = replay.Ended, max(m.End, at)
	}
}

// set returns by how many bytes the machine grew.
func (m *Machine) set(e *sm.Event) (grew int) {
	value := replay.Value{Text: strings.Clone(e.Text), Num: e.Num, IsText: e.IsText}
	for i := range m.Attributes {
		if a := &m.Attributes[i]; a.Key == e.Key {
			grew, a.Value = len(e.Text)-len(a.Text), value
			return grew
		}
	}
	if m.Attributes == nil {
		m.Attributes = make([]Attribute, 0, 4)
	}
	return add(&m.Attributes, Attribute{strings.Clone(e.Key), value}, attributeBytes+len(e.Key)+len(e.Text), &m.Dropped.Attributes)
}

// done reports whether nothing more is expected of the machine. A committed entry can wait long for the state machine.
func (m *Machine) done() bool {
	if m.closed || m.Motion == replay.Running {
		return m.closed
	}
	return m.Kind.Name() != catalog.Entry.Name() || m.Kind.StateName(m.now) != catalog.Committed
}

// add appends x and returns bytes. If the list is full, it counts x as dropped and returns 0.
func add[T any](list *[]T, x T, bytes int, dropped *int) (grew int) {
	if len(*list) == ListMax {
		*dropped++
		return 0
	}
	*list = append(*list, x)
	return bytes
}
