package replay

import (
	"slices"
	"sort"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
