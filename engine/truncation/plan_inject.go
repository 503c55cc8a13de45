package truncation

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// This file ends the plans of "truncate wait=off". No time passes between their faults, and none after them.

var errWallRace = human.Advise(errors.New("the wall clock cannot stop, so this entry would spread before the faults are in place"),
	"To lose the next entries, type: truncate wait=off")

// roundMin is raft's default. Disks and backoffs are no faster if the timeouts are shorter.
const roundMin = 2 * time.Second

// electionRound returns the time in which each node has campaigned about once.
func electionRound(v replay.View) time.Duration {
	round := roundMin
	for _, node := range v.Roster() {
		t := facts.TimeoutsOf(v, node)
		round = max(round, time.Duration(t.Heartbeat+t.Election))
	}
	return min(round, grammar.DurationMax/deadlineRounds)
}

// How long things may take, in units of electionRound.
const (
	overdueRounds  = 5  // then the progress names the other faults
	finishRounds   = 15 // then a wait for the end gives up, while the user can still end these
	deadlineRounds = 30 // then the cut heals, even if nobody has won
)

// isolate cuts some nodes off until the fate of all entries of a term is decided. A new leader is not enough for that: until it
// has committed an entry, a node with the old ones can win the next election.
func (p *planner) isolate(nodes []string, term uint64) grammar.Timed {
	return grammar.Timed{
		Command: grammar.Cut{Left: nodes, Right: p.rest(nodes...)},
		For:     deadlineRounds * electionRound(p.View),
		Until:   cond.CommitTerm{Op: cond.Greater, N: term},
	}
}

// injectLoss adds the commands to the plan for an entry that exists.
func (p *planner) injectLoss(pl Plan, stake facts.EntryAtRisk) (Plan, error) {
	t := pl.takeover
	pl.injects = true
	if stake.Fate == replay.FateLost { // another entry is committed in its place already
		pl.takeover = facts.Takeover{Losers: t.Losers}
		pl.add(grammar.Heal{})
		return pl, nil
	}
	if p.View.Timeline().WallClock() && p.healthy(p.Nodes) {
		return Plan{}, errWallRace
	}

	if older, wait := p.spare(stake.Entry); wait != nil {
		pl.add(runUntil(wait))
		pl.spares = older
		pl.Incomplete = true
		return pl, nil
	}

	// The end of a cut leaves older cuts of the same links in place. And undo needs a command, even if there is no fault to inject.
	if !p.healthy(p.Nodes) || len(t.CutOff)+len(t.Crashed) == 0 {
		pl.add(grammar.Heal{})
	}
	if len(t.CutOff) > 0 {
		pl.add(p.isolate(t.CutOff, pl.Goal.Term))
	}
	for _, name := range t.Crashed {
		pl.add(grammar.Crash{Node: name}, grammar.Restart{Node: name})
	}
	return pl, nil
}

// loseSuffix plans for a node that has entries which the others lack.
func (p *planner) loseSuffix(node string, from uint64) (Plan, error) {
	stake, ok := facts.StakeOf(p.View, p.View.Find(p.entryAt(node, from).Ref()))
	if !ok {
		return Plan{}, fmt.Errorf("entry %d of %s is not known yet, because the node is still starting", from, node)
	}

	pl, err := p.lose(stake)
	return pl, cmp.Or(err, p.enough(node, from))
}

// checkCall refuses a call without an entry now, if the plan for that entry would be refused later.
func (p *planner) checkCall(call replay.MachineView) error {
	node := call.Node()
	switch {
	case p.injects && p.View.Timeline().WallClock():
		return errWallRace
	case p.View.Node(node).Role != catalog.Leader:
		return fmt.Errorf("%s does not lead, so it gives this request no entry", node)
	case !p.isAble(node):
		return p.electable(node)
	case len(p.others(node)) >= p.majority():
		return nil
	}

	if before, ok := p.beforeChange(); ok {
		return before.checkCall(call)
	}
	return p.electable(node)
}

// injectFresh is fresh for a plan that does not wait.
func (p *planner) injectFresh(node string, from uint64) (pl Plan) {
	leader := p.View.Leader()
	next := p.View.Node(leader).Last + 1
	switch {
	case from > next:
		pl = p.fill(node, next-1, from-1)
		pl.Incomplete = true
	case p.canFollow(node, leader):
		pl = p.cutAndWrite(node, leader)
	case from == 0:
		pl.transfer(node)
	default: // a transfer would commit the new leader's no-op at that index
		pl = p.electAndCut(node, leader, from)
	}
	return pl
}

// cutAndWrite cuts the leader off together with a node, and loses the entries that it stores next.
func (p *planner) cutAndWrite(node, leader string) Plan {
	side := slices.Compact([]string{leader, node})
	term := p.View.Node(leader).Term
	write := func(v replay.View) Plan {
		next := catalog.Position{Term: term, Index: v.Node(leader).Last + 1}
		return Plan{Commands: p.lostWrites(leader, p.entries), Goal: Goal{node, next}, injects: true}
	}

	pl := write(p.View)
	if p.View.Records().RunsBetweenCommands { // the log grows meanwhile, so the index is only known once the cut is in place
		pl = Plan{Incomplete: true, Rest: func(v replay.View) (Plan, error) { return write(v), nil }}
	}
	pl.Commands = slices.Insert(pl.Commands, 0, grammar.Command(p.isolate(side, term)))
	pl.takeover.Losers = side
	pl.takeover.Candidates = slices.DeleteFunc(p.others(node), func(name string) bool { return name == leader })
	return pl
}

// electAndCut is electedAlone for a plan that does not wait.
func (p *planner) electAndCut(node, leader string, from uint64) Plan {
	wins := cond.NodeState{Node: node, Role: catalog.Leader}
	pl := Plan{Incomplete: true}
	for _, fault := range p.favor(node, leader) {
		pl.add(grammar.Timed{Command: fault, For: planPatience, Until: wins})
	}
	pl.add(runUntil(wins))

	pl.Rest = func(v replay.View) (Plan, error) {
		noOp := catalog.Position{Term: v.Node(node).Term, Index: from}
		rest := Plan{Goal: Goal{node, noOp}, injects: true}
		rest.add(p.isolate([]string{node}, noOp.Term))
		rest.add(p.lostWrites(node, p.entries-1)...)
		return rest, nil
	}
	return pl
}
