package truncation

import (
	"fmt"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// This file plans the loss of an entry that exists already. The other plans write the entries that they lose.

// planLoss plans for the write or the entry that a command names.
func planLoss(c ClusterState, cmd grammar.Truncate, named cond.Ref) (Plan, error) {
	p := newPlanner(c, cmd)
	m := p.View.Find(named)
	if !m.Known() {
		return Plan{}, fmt.Errorf("there is no %s", named)
	}

	switch stake, ok := facts.StakeOf(p.View, m); {
	case !ok:
		return Plan{}, fmt.Errorf("%s has no entry of its own, expected a write like exec@1, or an entry like n1:2/3", named)
	case IsRemoved(stake.Fate) && !p.injects: // the goal is reached, so the wait ends at once
		goal := Goal{Node: stake.Entry.Node()}
		goal.Term, goal.Index, _ = stake.Entry.Position()
		return Plan{Commands: []grammar.Command{runUntil(removed(p.View, stake.Entry, []string{goal.Node}))}, Goal: goal}, nil
	case !stake.InLogs():
		return Plan{}, fmt.Errorf("there is nothing to truncate: the entry of %s was %s", named, stake.Fate)
	case stake.Entry == nil:
		return Plan{Commands: []grammar.Command{p.awaitEntry(stake.Call)}, Incomplete: true}, p.checkCall(stake.Call)
	default:
		return p.lose(stake)
	}
}

// awaitEntry takes a call one step toward its entry. A leader that is cut off before that could step down without storing it.
func (p *planner) awaitEntry(call replay.MachineView) grammar.Command {
	for l := range call.EffectsBack {
		if proposal := p.View.Of(l.Machine); facts.IsKind(proposal, catalog.Apply) && proposal.Open() {
			return grammar.Step{Machine: proposal.Ref()}
		}
	}
	return grammar.Step{Machine: call.Ref()}
}

// lose lets a node without an entry take over.
func (p *planner) lose(stake facts.EntryAtRisk) (pl Plan, err error) {
	t, blocked := facts.TakeoverOf(p.View, stake.Entry)
	if blocked != nil {
		_, index, _ := stake.Entry.Position()
		return pl, obstacleError(blocked, index)
	}

	pl.takeover = t
	pl.Goal.Node = t.Losers[max(0, slices.Index(t.Losers, stake.Entry.Node()))]
	pl.Goal.Term, pl.Goal.Index, _ = stake.Entry.Position()
	if p.injects {
		return p.injectLoss(pl, stake)
	}

	if stake.Fate != replay.FateLost { // else another entry is committed in its place already
		p.takeOver(&pl, t)
	}
	if len(pl.Commands) > 0 || !p.healthy(p.Nodes) {
		pl.add(grammar.Heal{})
	}
	pl.add(runUntil(removed(p.View, stake.Entry, t.Losers)))
	return pl, nil
}

// IsRemoved reports whether a fate is that of an entry that was stored, and is in no log any more.
func IsRemoved(fate string) bool {
	return fate == replay.FateTruncated || fate == replay.FateReplaced || fate == replay.FateOverwritten
}

// takeOver waits for a commit, not only for a leader. Until then, a node with the entry could win the next election.
func (p *planner) takeOver(pl *Plan, t facts.Takeover) {
	if !p.healthy(t.Electors) {
		pl.add(grammar.Heal{})
	}
	if len(t.CutOff) > 0 {
		pl.add(grammar.Cut{Left: t.CutOff, Right: p.rest(t.CutOff...)})
	}
	for _, name := range t.Crashed {
		pl.add(grammar.Crash{Node: name}, grammar.Restart{Node: name})
	}

	var commits cond.Cond
	for _, name := range t.Candidates {
		commits = either(commits, cond.Index{What: cond.Commit, Node: name, Op: cond.Greater, N: p.highestCommit()})
	}
	pl.add(runUntil(someLeader(t.Candidates)), runUntil(commits))
}

// removed holds once no node has an entry on its disk. Usually they have truncated it, but a snapshot can also replace it.
func removed(v replay.View, entry *replay.Machine, nodes []string) (all cond.Cond) {
	term, index, _ := entry.Position()
	for _, name := range nodes {
		ref := cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: name, Term: term, Index: index}
		isNot := func(state string) cond.Cond {
			return cond.Not{C: cond.MachineIs{Machine: ref, State: state}}
		}

		if own := v.Find(ref); !own.Known() || own.StateName() == catalog.Created { // its disk may be slower than the election
			all = both(all, isNot(catalog.Created))
		}
		all = both(all, isNot(catalog.Stored))
	}
	return all
}

// either joins two conditions. The first may be nil.
func either(a, b cond.Cond) cond.Cond {
	if a == nil {
		return b
	}
	return cond.Or{A: a, B: b}
}

// both is like either.
func both(a, b cond.Cond) cond.Cond {
	if a == nil {
		return b
	}
	return cond.And{A: a, B: b}
}

// entryFrom returns the entry that from= names, if a log has it already, with as many after it as entries= asks for.
func entryFrom(c ClusterState, cmd grammar.Truncate) (entry cond.Ref, ok bool) {
	nodes := []string{cmd.Node}
	if cmd.Node == "" {
		nodes = slices.Concat([]string{c.View.NewestLeader()}, c.Nodes)
	}

	for _, name := range nodes {
		term, has := facts.TermAt(c.View, name, cmd.From)
		if has && c.View.LogSpan(name).Last+1 >= cmd.From+uint64(cmd.Entries) {
			return cond.Ref{Form: cond.EntryAt, Kind: catalog.Entry.Name(), Node: name, Term: term, Index: cmd.From}, true
		}
	}
	return entry, false
}
