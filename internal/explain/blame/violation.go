package blame

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
	"raftscope/sm/raftvar"
)

// Violation returns the faults of the operations that break an invariant, and the edits of their nodes. The view ends with it.
func Violation(v replay.View, broken rules.Violation) (all Causes) {
	all = Outages(v, broken.Reason.Tampering.Outages)
	if rules.IsLiveness(broken.Rule) {
		for _, node := range broken.Nodes {
			all = Join(all, Follower(v, node), Operation(v, v.Hung(node)))
		}
		return Join(all, leaderless(v))
	}

	for _, id := range broken.Machines {
		for _, step := range facts.CauseChain(v, v.Machine(id), 0) {
			// While a failed apply spoils a node's data, that rule is not checked.
			if isRepaired := broken.Rule == rules.StateMachineSafety && facts.IsKind(v.Of(step), catalog.Entry); !isRepaired {
				all = Join(all, Failure(v, v.Of(step)))
			}
		}
		if m := v.Machine(id); facts.IsKind(m, catalog.Entry) {
			all = Join(all, departures(v, facts.AccountOf(v, m.Machine)))
		}
	}
	for _, node := range broken.Nodes {
		switch broken.Rule {
		case rules.CachedLastEntry: // raft updates that after each write
			all = Join(all, Failure(v, v.Newest(catalog.Append, node)))
		case rules.ElectionSafety:
			if won := v.Newest(catalog.Election, node); won.Known() {
				all = Join(all, edits(v, 0, facts.BallotOf(v, won).Peers(facts.Granted)...))
			}
		}
	}
	return Join(all, edits(v, 0, broken.Nodes...))
}

// Outages returns the commands that have cut the power of some nodes, and those that had stopped their syncs.
func Outages(v replay.View, outages rules.Outages) (all Causes) {
	for _, cut := range v.PowerCuts() {
		seq := v.Timeline().Event(cut.Event).Seq
		if slices.ContainsFunc(outages, func(o rules.Outage) bool { return o.Seq == seq }) {
			all = append(all, cut.Cache.Command, cut.Command)
		}
	}
	return Join(all)
}

// edits returns the commands from a position on that have changed the files of some nodes, and those that have changed the
// variables that they run with.
func edits(v replay.View, from int, nodes ...string) (all Causes) {
	for _, node := range nodes {
		forged := newestFault(v, func(c grammar.Forge) bool { return slices.Contains(c.Nodes, node) })
		recovered := newestFault(v, func(c grammar.Recover) bool { return slices.Contains(c.Nodes, node) })
		all = Join(all, forged, recovered, corruptions(v, node))
	}
	return slices.DeleteFunc(all, func(position int) bool { return position < from })
}

// Restart returns the end of a node's previous life. Its state machine was rebuilt after that.
func Restart(v replay.View, node string) Causes {
	lives := v.ByKindOn(catalog.Node, node)
	if len(lives) < 2 {
		return nil
	}
	return endOf(v, v.Of(lives[len(lives)-2]))
}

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
