package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// changers are the kinds of machines that change a field of their node, the most telling one first. No link says which
// one did, but it moves in the same instant.
var changers = map[Field][]*sm.Kind{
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
func (v View) CauseSince(before View, node string, fields []Field) MachineView {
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
					return v.askedBy(m)
				}
			}
		}
	}
	return MachineView{}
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
