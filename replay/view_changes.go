package replay

import (
	"cmp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Change is a step of a run that changed something.
type Change struct {
	From  int      // the cursor before the change. Earlier changes are in the view there.
	Event int      // position of the event that completed it
	Of    *Machine // the machine or entry that changed; nil for a field, and for a cell that a snapshot covers
}

// LastChange returns the machine's newest move, as Timeline.NextMove counts them. The first one is
// its birth. ok is false if the machine did not exist.
func (m MachineView) LastChange() (c Change, ok bool) {
	if !m.Known() {
		return Change{}, false
	}
	for _, event := range slices.Backward(m.events()) {
		if m.t().moves(m.Machine, event) {
			return Change{int(event), int(event), m.Machine}, true
		}
	}
	return Change{}, false
}

// CellChange returns the last change of what a node's log has at an index, in any life of the node.
// An entry moved there, a snapshot covered the empty index, or a new life began without the entry.
// ok is false if the log never had anything there.
func (v View) CellChange(node string, index uint64) (c Change, ok bool) {
	for l := v.life(node); l.nodeLife != nil; {
		if c, ok = l.cellChange(index); ok {
			return c, true
		}
		began := lastStep(&l.node.lives, l.n)
		loaded := lifeView{l.nodeLife, max(l.n, uint32(v.t.EndOfInstant(began)))}.entryAt(index)
		if l = v.t.At(began).life(node); l.nodeLife != nil && l.entryAt(index) != nil && !l.entryAt(index).same(loaded) {
			return Change{began, began, l.entryAt(index)}, true
		}
	}
	return Change{}, false
}

// cellChange is CellChange for one life.
func (l lifeView) cellChange(index uint64) (c Change, ok bool) {
	c.Event = -1
	for m := range l.everAt(index) {
		if event := int(MachineView{m, l.n}.lastMove()); event > c.Event {
			c.Event, c.Of = event, m
		}
	}
	for _, s := range items(&l.snapshots) {
		if s.event < l.n && s.value.Index >= index {
			if int(s.event) > c.Event && (lifeView{l.nodeLife, s.event}).entryAt(index) == nil {
				c.Event, c.Of = int(s.event), nil
			}
			break
		}
	}
	c.From = c.Event
	return c, c.Event >= 0
}

// NodeField is a part of a node's state. Its value is the word that users type.
type NodeField string

// The fields.
const (
	FieldRole     NodeField = "role"
	FieldTerm     NodeField = "term"
	FieldVote     NodeField = "vote"
	FieldLeader   NodeField = "leader"
	FieldLast     NodeField = "last"
	FieldCommit   NodeField = "commit"
	FieldApplied  NodeField = "applied"
	FieldSnapshot NodeField = "snapshot"
)

// Noun returns what a field is called in a sentence: "commit index".
func (f NodeField) Noun() string {
	switch f {
	case FieldLast, FieldCommit, FieldApplied, FieldSnapshot:
		return string(f) + " index"
	}
	return string(f)
}

// Field returns a field of a node as text: "leader", "3", "n1 in term 2", "none".
func (v View) Field(node string, f NodeField) string {
	value, _ := v.field(node, f)
	return cmp.Or(value, "none")
}

// field returns a field, and the position of the last event that may have changed it, or -1.
func (v View) field(node string, f NodeField) (value string, event int) {
	l := v.life(node)
	if l.nodeLife == nil {
		return "", -1
	}
	var n uint64
	switch event = lastStep(&l.node.lives, l.n); f {
	case FieldRole:
		c, _ := l.machine().LastChange()
		return strings.ToLower(l.role()), max(event, c.Event)
	case FieldVote:
		return v.voteAfterPowerCuts(node)
	case FieldLeader:
		return l.leader(), max(event, lastStep(&l.leaders, l.n))
	case FieldTerm:
		n, event = l.term(), max(event, lastStep(&l.terms, l.n))
	case FieldLast:
		n, event = l.end().Index, max(event, lastStep(&l.log.lasts, l.n), lastStep(&l.unread, l.n), lastStep(&l.snapshots, l.n))
	case FieldCommit:
		n, event = l.commit(), max(event, lastStep(&l.commits, l.n))
	case FieldApplied:
		n, event = l.applied(), max(event, lastStep(&l.applies, l.n))
	case FieldSnapshot:
		n, event = l.snapshot().Index, max(event, lastStep(&l.snapshots, l.n))
	}
	return strconv.FormatUint(n, 10), event
}

// vote is field for the vote on a node's disk. A write has set it, or a power cut has brought it back.
func (v View) vote(node string) (value string, event int) {
	value, event = v.writtenVote(node)
	for _, cut := range v.PowerCuts() {
		if cut.Node == node && cut.ForgetsVote() {
			event = max(event, cut.Event)
		}
	}
	return value, event
}

// writtenVote returns the last vote that a node wrote to its disk, and still has. Raft writes the term of a vote
// first, and then the candidate (persistVote). A changed raft may do it the other way around.
func (v View) writtenVote(node string) (value string, event int) {
	event = -1
	var later MachineView // the term that it has stored after its last candidate
	for _, m := range slices.Backward(v.on(catalog.Meta.Name(), node)) {
		write := MachineView{m, v.n}
		if write.isUndone() {
			continue
		}
		if label := catalog.ParseLabel(m.Label()); label.Form == catalog.LabelVoteFor && event < 0 && write.tookEffect() {
			c, _ := write.LastChange()
			if value, event = label.Text, c.Event; write.Abandoned() {
				events := write.events()
				event = int(events[len(events)-1])
			}
			if why := write.cause(catalog.Persists); why.Known() && later.Known() && later.cause(catalog.Persists).Machine == why.Machine {
				c, _ = later.LastChange()
				return value + " in term " + strconv.FormatUint(catalog.ParseLabel(later.Label()).Term, 10), c.Event
			}
		} else if label.Form == catalog.LabelVoteTerm && event >= 0 {
			return value + " in term " + strconv.FormatUint(label.Term, 10), event
		} else if label.Form == catalog.LabelVoteTerm && write.StateName() == catalog.Done {
			later = write
		}
	}
	return value, event
}

// FieldChange returns the last change of any of a node's fields. The events of an instant count as
// one change, so a truncation of ten entries changes the last index once. ok is false if there is
// no change.
func (v View) FieldChange(node string, fields []NodeField) (c Change, ok bool) {
	for {
		c.Event = -1
		for _, f := range fields {
			_, event := v.field(node, f)
			c.Event = max(c.Event, event)
		}
		if c.Event < 0 {
			return Change{}, false
		}
		before := v.t.At(c.Event + 1).beforeStep()
		c.From = before.Events()
		if slices.ContainsFunc(fields, func(f NodeField) bool { return before.Field(node, f) != v.Field(node, f) }) {
			return c, true
		}
		v = before
	}
}

// IsSettled reports whether a cursor is between two instants, or before a command. A cluster only
// pauses at such moments. Elsewhere, the events so far can describe a state that never existed.
func (t *Timeline) IsSettled(cursor int) bool {
	if cursor <= 0 || cursor >= t.Events() {
		return true
	}
	n := uint32(cursor)
	return t.rows.at(n).typ == sm.Command || t.rows.latest(n) != t.rows.latest(n-1)
}

// lastStep returns the position of the last step among n events, or -1.
func lastStep[T any](steps *appendList[valueStep[T]], n uint32) int {
	if all := stepsBefore(items(steps), n); len(all) > 0 {
		return int(all[len(all)-1].event)
	}
	return -1
}

// changers are the kinds of machines that change a field of their node, the most telling one first. No link says which
// one did, but it moves in the same instant.
var changers = map[NodeField][]*sm.Kind{
	FieldTerm:     {catalog.Meta, catalog.Vote, catalog.AppendFollower, catalog.Install, catalog.Election},
	FieldVote:     {catalog.Meta},
	FieldRole:     roleChangers,
	FieldLeader:   roleChangers,
	FieldLast:     {catalog.Truncate, catalog.Install, catalog.AppendFollower, catalog.Entry, catalog.Snapshot},
	FieldCommit:   {catalog.AppendFollower, catalog.AppendRPC, catalog.Install, catalog.Append},
	FieldApplied:  {catalog.Install, catalog.Restore, catalog.Entry},
	FieldSnapshot: {catalog.Install, catalog.Restore, catalog.Snapshot},
}

var roleChangers = []*sm.Kind{
	catalog.Vote, catalog.AppendFollower, catalog.Install, catalog.Meta, catalog.Election, catalog.ConfigChange, catalog.AppendRPC, catalog.Heartbeat,
}

// CauseSince returns the message, the election or the request that has changed one of a node's fields since the
// beginning of v's instant, which is before. It is the zero view if none has changed, or if the events do not say why.
func (v View) CauseSince(before View, node string, fields []NodeField) MachineView {
	if before.Node(node).Life != v.Node(node).Life || !v.Node(node).Up {
		return MachineView{} // a start or a crash changes everything
	}
	for _, f := range fields {
		if before.Field(node, f) == v.Field(node, f) {
			continue
		}
		for _, kind := range changers[f] {
			for k := v.Events() - 1; k >= before.Events(); k-- {
				e := v.t.Event(k)
				if m := v.Machine(e.Machine); m.Known() && m.Node() == node && m.model() == kind && e.Type != sm.Attributed {
					return v.causeOfMove(m, f)
				}
			}
		}
	}
	return MachineView{}
}

// causeOfMove returns what made a machine change a field. A follower applies an entry because of the request with the commit index,
// which is often a later one than that with the entry.
func (v View) causeOfMove(m MachineView, f NodeField) MachineView {
	asker := v.askedBy(m)
	if f != FieldApplied || m.model() != catalog.Entry || v.Node(m.Node()).Role == catalog.Leader {
		return asker
	}

	now := v.Node(m.Node())
	first := v.t.FirstEvent()
	committed := first + sort.Search(v.Events()-first, func(i int) bool {
		then := v.t.At(first + i + 1).Node(m.Node())
		return then.Life == now.Life && then.Commit >= now.Applied
	})
	if committed == v.Events() {
		return MachineView{}
	}

	instant := v.t.At(min(v.t.EndOfInstant(committed), v.Events()))
	return instant.CauseSince(v.t.At(committed+1).beforeStep(), m.Node(), []NodeField{FieldCommit})
}

// serves are the links from what a node was asked to do, to its work for that.
var serves = []string{
	catalog.ArrivesAs, catalog.Persists, catalog.TruncatesBy, catalog.StoresBy, catalog.Writes, catalog.RestoresBy, catalog.Brings,
	catalog.Becomes, catalog.Proposes, catalog.Asserts,
}

// askedBy returns what made a node do some work.
func (v View) askedBy(m MachineView) MachineView {
	for range len(serves) { // a damaged recording can have circles
		causes := m.Causes()
		i := slices.IndexFunc(causes, func(l Link) bool { return v.Of(l.Machine).Known() && slices.Contains(serves, l.Role) })
		if i < 0 {
			break
		}
		m = v.Of(causes[i].Machine)
	}
	return m
}
