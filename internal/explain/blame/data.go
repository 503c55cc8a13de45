package blame

import (
	"slices"

	"raftscope/internal/base/raftvar"
	"raftscope/internal/explain/facts"
	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// Violation returns the faults of the operations that break an invariant, and the edits of their nodes. The view ends with it.
func Violation(v replay.View, broken rules.Violation) (all Causes) {
	if rules.IsLiveness(broken.Rule) {
		for _, node := range broken.Nodes {
			all = Join(all, Follower(v, node), Operation(v, v.Hung(node)))
		}
		return Join(all, Leaderless(v))
	}

	for _, id := range broken.Machines {
		for _, step := range facts.Origin(v, v.Machine(id), 0) {
			all = Join(all, failureOf(v, v.Of(step)))
		}
	}
	for _, node := range broken.Nodes {
		switch broken.Rule {
		case rules.CachedLastEntry: // raft updates that after each write
			all = Join(all, failureOf(v, v.Newest(catalog.Append, node)))
		case rules.ElectionSafety:
			if won := v.Newest(catalog.Election, node); won.Known() {
				all = Join(all, edits(v, 0, facts.BallotOf(v, won).Peers(facts.Granted)...))
			}
		}
	}
	return Join(all, edits(v, 0, broken.Nodes...))
}

// Loss returns why a write that was acknowledged is gone at the end of a run: what has kept it from some voters, and what has
// taken it from the others.
func Loss(v replay.View, write replay.MachineView) (all Causes) {
	entry := v.Outcome(write.Machine).Entry
	if entry == nil {
		return nil
	}
	if v.UndoneByBackup(entry) {
		undone := facts.First(v, entry.BornEvent()+1, func(then replay.View) bool { return then.UndoneByBackup(entry) })
		return newest[grammar.Restore](undone, nil)
	}

	told := facts.AtEnd(v, write)
	gone := v
	if event, ok := v.Decided(v.Outcome(write.Machine)); ok && event > told.Events() {
		gone = v.Timeline().At(event)
	}
	if s, ok := facts.StepDownAfter(gone, entry.Node(), entry.BornEvent()); ok {
		all = Causes{s.Event}
	}

	term, index, _ := entry.Position()
	for _, voter := range told.Voters(entry.Node()) {
		if !v.Entry(voter, term, index).Known() {
			all = Join(all, absence(told, entry.Node(), voter))
		}
		all = Join(all, edits(gone, entry.BornEvent(), voter))
	}
	return Join(all, corruptions(told, entry.Node()))
}

// edits returns the commands from a position on that have changed the files of some nodes, and those that have changed the
// variables that they run with.
func edits(v replay.View, from int, nodes ...string) (all Causes) {
	for _, node := range nodes {
		forged := newest(v, func(c grammar.Forge) bool { return slices.Contains(c.Nodes, node) })
		recovered := newest(v, func(c grammar.Recover) bool { return slices.Contains(c.Nodes, node) })
		all = Join(all, forged, recovered, corruptions(v, node))
	}
	return slices.DeleteFunc(all, func(position int) bool { return position < from })
}

// corruptions returns the commands that have changed variables in a node's newest life. A wrong next index only costs a rejection.
func corruptions(v replay.View, node string) (all Causes) {
	for _, c := range recorded.Corruptions(v.Timeline(), v.Events()) {
		if c.Node == node && c.Life == v.Node(node).Life && c.Field.Variable != raftvar.NextIndex {
			all = Join(all, newest[grammar.CorruptRaft](v.Timeline().At(c.Event), nil))
		}
	}
	return all
}

// Restart returns the end of a node's previous life. Its state machine was rebuilt after that.
func Restart(v replay.View, node string) Causes {
	lives := v.ByKindOn(catalog.Node, node)
	if len(lives) < 2 {
		return nil
	}
	return endOf(v, v.Of(lives[len(lives)-2]))
}
