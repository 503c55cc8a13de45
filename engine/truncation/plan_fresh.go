package truncation

import (
	"slices"
	"strconv"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// fresh plans for a cluster with no cuts, a leader and, unless they may never be, equal logs. from is zero, or beyond the node's log.
func (p *planner) fresh(node string, from uint64) Plan {
	leader, last := p.View.Leader(), p.View.Node(node).Last
	if p.unequal {
		last = p.View.Node(leader).Last
	}
	if from == 0 {
		from = last + 1
	}
	pl := p.fill(node, last, from-1)
	switch {
	case p.canFollow(node, leader):
		p.withLeader(&pl, node, leader, from)
	case p.unequal: // its log may be too short to win an election, and a transfer waits until it has caught up
		pl.transfer(node)
	default:
		p.electedAlone(&pl, node, leader, from)
	}
	return pl
}

// fill commits the entries after last and up to an index. They give the one that a node loses the right index.
func (p *planner) fill(node string, last, upTo uint64) (pl Plan) {
	if upTo > last {
		kept := writes(grammar.LeaderNode, keptValue, upTo-last)
		kept.Wait = true
		pl.add(kept, p.catchUp(node, upTo))
	}
	return pl
}

// canFollow reports whether a node can be cut off together with the leader, because the other voters are still a majority.
func (p *planner) canFollow(node, leader string) bool {
	return node == leader || len(p.others(node))-1 >= p.majority()
}

// transfer ends a plan by making a node the leader.
func (p *Plan) transfer(node string) {
	p.add(grammar.Transfer{Node: node}, runUntil(cond.Leader{Node: node}))
	p.Incomplete = true
	p.promotes = node
}

// key is the one that plans write to.
const key = "demo"

// The values of the writes that a plan commits, and of those that it truncates.
const keptValue, lostValue = "1", "2"

// writes returns n equal writes.
func writes(node, value string, n uint64) grammar.Write {
	w := grammar.Write{Node: node, Op: grammar.Set, Key: key, Args: []string{value}}
	if n > 1 {
		w.Times = int(n)
	}
	return w
}

// lostWrites returns the commands for n writes that the plan loses.
func (p *planner) lostWrites(node string, n uint64) (all []grammar.Command) {
	if n > 0 && !p.distinct {
		return []grammar.Command{writes(node, lostValue, n)}
	}
	for i := range n {
		all = append(all, writes(node, strconv.FormatUint(2+i, 10), 1))
	}
	return all
}

// stored waits until the node has all entries that it will truncate.
func (p *planner) stored(node string, from uint64) grammar.RunUntil {
	return runUntil(cond.Index{What: cond.Last, Node: node, Op: cond.GreaterEqual, N: from + p.entries - 1})
}

// withLeader plans for a node that leads, or for a follower when the others are a majority without the leader. The plan cuts off
// the leader together with the node, and writes to it before its lease ends. So only these store the write.
func (p *planner) withLeader(pl *Plan, node, leader string, from uint64) {
	side := slices.Compact([]string{leader, node})
	others := slices.DeleteFunc(p.others(node), func(name string) bool { return name == leader })
	pl.Goal = Goal{node, catalog.Position{Term: p.View.Node(leader).Term, Index: from}}
	pl.add(grammar.Cut{Left: side, Right: p.rest(side...)})
	pl.add(p.lostWrites(leader, p.entries)...)
	pl.add(
		p.stored(node, from),
		runUntil(someLeader(others)),
		grammar.Heal{},
		p.truncated(pl.Goal),
	)
}

// electedAlone plans for a follower that must lead first. The plan cuts off the leader and
// drops the vote requests of all others. It cuts off the node as soon as it is elected, so the
// first entry of its term is the first one that is lost.
func (p *planner) electedAlone(pl *Plan, node, leader string, from uint64) {
	faults := p.favor(node, leader)
	rules := len(faults) - 1
	pl.add(faults...)
	pl.add(runUntil(cond.NodeState{Node: node, Role: "leader"}), grammar.Heal{}, grammar.Cut{Left: []string{node}, Right: p.rest(node)})
	for i := range rules {
		pl.add(grammar.Clear{Rule: p.Rules + i + 1})
	}
	pl.add(p.lostWrites(node, p.entries-1)...)
	pl.add(
		p.stored(node, from),
		runUntil(someLeader(p.others(node))),
		grammar.Heal{},
		p.truncated(Goal{Node: node}),
	)
}

// favor returns a cut and then some rules, under which only one node can win an election.
func (p *planner) favor(node, leader string) []grammar.Command {
	faults := []grammar.Command{grammar.Cut{Left: []string{leader}, Right: p.rest(leader)}}
	for _, other := range p.others(node) {
		if other != leader {
			faults = append(faults, p.silence(other))
		}
	}
	return faults
}

// silence returns a rule under which a node cannot win an election, but still votes.
func (p *planner) silence(node string) grammar.Fault {
	kind := "prevote-rpc"
	if !p.PreVote {
		kind = "vote-rpc"
	}
	return grammar.Fault{Verb: grammar.Drop, Ops: grammar.OpSelector{Kind: kind, From: node, To: cond.AllNodes}, Chance: 1}
}
