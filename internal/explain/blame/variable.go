package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// A changed variable leaves no mark on the operations that it harms. So it is only blamed for what raft decides by it.

// changes returns the commands that have changed some variables in a node's newest life.
func changes(v replay.View, node string, matters func(raftvar.Change) bool) (all Causes) {
	for _, c := range v.Corruptions() {
		if c.Node == node && c.Life == v.Node(node).Life && matters(c.Change) {
			all = Join(all, Causes{facts.CommandOf(v, c)})
		}
	}
	return all
}

func variables(v replay.View, node string, some ...raftvar.Variable) Causes {
	return changes(v, node, func(c raftvar.Change) bool { return slices.Contains(some, c.Field.Variable) && c.New != c.Old })
}

// corruptions returns the changes that can break an invariant. A wrong next index only costs rejections.
func corruptions(v replay.View, node string) Causes {
	return changes(v, node, func(c raftvar.Change) bool { return c.Field.Variable != raftvar.NextIndex })
}

// wrongLogEnds returns the changes of the variables by which a leader chooses the entries for a peer.
func wrongLogEnds(v replay.View, leader, peer string) Causes {
	next := changes(v, leader, func(c raftvar.Change) bool { return c.Field == raftvar.Field{Variable: raftvar.NextIndex, Peer: peer} })
	return Join(next, variables(v, leader, raftvar.LastLogIndex))
}

// blockedBy returns the change behind a blockage, which may be zero.
func blockedBy(v replay.View, b facts.VariableBlockage) Causes {
	if !b.Exists() {
		return nil
	}
	return Causes{facts.CommandOf(v, b.Change)}
}

// earlyCommit returns the changes of a variable that have made a leader commit its entry before a majority had confirmed it.
func earlyCommit(v replay.View, entry *replay.Machine, variable raftvar.Variable) Causes {
	if !facts.IsTampered(v) || !v.Of(entry).Known() {
		return nil
	}
	event, _, isCommitted := v.Of(entry).Entered(catalog.EntryCommitted)
	if !isCommitted {
		return nil
	}

	then := facts.AfterInstant(v, event)
	account := facts.AccountOf(then, entry)
	hasConfirmed := func(voter string) bool { return voter == entry.Node() || account.On(voter).Confirmed.Reached }
	if then.Quorum(entry.Node()).Majority(hasConfirmed) {
		return nil
	}

	return changes(then, entry.Node(), func(c raftvar.Change) bool {
		return c.Field.Variable == variable && c.Old < facts.IndexOf(entry) && facts.IndexOf(entry) <= c.New
	})
}
