package sequence

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
)

// Sequence is what happened between the nodes in a part of a run.
type Sequence struct {
	From, To sm.Time
	Notes    []NodeNote     // by time
	Messages []Message      // by the time they were sent
	Work     []DiskWork     // by the time it began
	Roles    []RoleChange   // by time; those of From come first
	Commands []FaultCommand // by time
}

// NodeNote is something that happened on one node, in a few words.
type NodeNote struct {
	At      sm.Time
	Node    string
	Sign    NoteKind
	Text    string          // "stores 4–6"; it can come from a user or a recording
	Machine *replay.Machine // what it happened to

	writes int    // how many writes of real servers it stands for; Machine is the last one
	answer string // that all of them got
}

// NoteKind says who a note is about.
type NoteKind uint8

const (
	Does    NoteKind = iota // the node does Text
	Asks                    // a client asks the node for Text
	Answers                 // a client gets its answer: Text
	Fault                   // the user did Text to the node or to its links
	Will                    // the node will have done Text, if nothing happens before
)

// DiskWork is an operation of a disk. If a user held it meanwhile, each part in which the disk worked is one.
type DiskWork struct {
	Node    string
	From    sm.Time
	To      sm.Time // when it ended or will end; 0 if that is not known
	Machine *replay.Machine
}

// RoleChange is the role of a node from some moment on.
type RoleChange struct {
	At   sm.Time
	Node string
	Role string // the state of its node machine; empty if it has not started
	Term uint64
}

// FaultCommand is how the user injected a fault, or ended one. Commands that crash or stop a node are only notes.
type FaultCommand struct {
	At   sm.Time
	Text string
	Ends bool // it ends a fault
}

// pendingMax limits the operations that began before a sequence. A damaged recording can have millions.
const pendingMax = 256

// Of returns what happened from one event to another, both given as numbers of events. It knows everything
// that v knows, so a message can arrive after the last event. If that is the last one of v, the sequence
// includes what the operations in flight will lead to.
func Of(v replay.View, from, to int) *Sequence { return build(v, from, to, inFull) }

// Abbreviated is Of with words that fit between narrow lanes. It does not shorten those of the user.
func Abbreviated(v replay.View, from, to int) *Sequence { return build(v, from, to, inBrief) }

func build(v replay.View, from, to int, length wordingLength) *Sequence {
	t := v.Timeline()
	to = max(0, min(to, v.Events()))
	from = min(max(t.FirstEvent(), from), to)
	start, end := t.At(from), t.At(to)
	const usual = 64 // notes and so on of a screen
	b := &sequenceBuilder{Sequence: &Sequence{
		From: start.Now(), To: end.Now(),
		Notes: make([]NodeNote, 0, usual), Messages: make([]Message, 0, usual), Work: make([]DiskWork, 0, usual), Roles: make([]RoleChange, 0, usual),
	}, v: v, length: length}
	for _, name := range v.Roster() {
		n := start.Node(name)
		b.Roles = append(b.Roles, RoleChange{b.From, name, n.Role, n.Term})
	}
	pending := start.Pending()
	for _, p := range pending[:min(len(pending), pendingMax)] {
		b.inFlight(p)
	}
	for i := from; i < to; i++ {
		e := t.Event(i)
		if m := t.Machine(e.Machine); m != nil {
			b.event(&e, m)
		} else if e.Type == sm.Command {
			b.command(&e, t.At(i))
		}
	}
	b.endCommits()
	if to == v.Events() {
		b.To = v.Now()
		b.future()
	}
	slices.SortStableFunc(b.Messages, func(x, y Message) int { return cmp.Compare(x.Sent, y.Sent) })
	slices.SortStableFunc(b.Work, func(x, y DiskWork) int { return cmp.Compare(x.From, y.From) })
	return b.Sequence
}
