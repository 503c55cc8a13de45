package cluster

import (
	"slices"
	"strconv"

	"raftscope/internal/grammar"
	"raftscope/replay/cond"
)

// fresh plans for a cluster with no cuts, a leader and, unless it is busy, equal logs. from is zero, or beyond the node's log.
func (p *planner) fresh(node string, from uint64) plan {
	leader, last := p.View.Leader(), p.View.Node(node).Last
	if p.busy {
		last = p.View.Node(leader).Last
	}
	if from == 0 {
		from = last + 1
	}
	var pl plan
	if gap := from - last - 1; gap > 0 { // committed entries give the lost one the right index
		fill := writes(grammar.LeaderNode, keptValue, gap)
		fill.Wait = true
		pl.add(fill, runUntil(cond.LogsEqual{}))
	}
	switch others := p.others(node); {
	case node == leader, len(others)-1 >= p.majority():
		p.withLeader(&pl, node, leader, from)
	case p.busy: // its log may be too short to win an election, and a transfer waits until it has caught up
		pl.add(grammar.Transfer{Node: node}, runUntil(cond.Leader{Node: node}))
		pl.Incomplete = true
	default:
		p.electedAlone(&pl, node, leader, from)
	}
	return pl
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

// Distinguish replaces the equal writes that the plan loses with ones that have values of their own.
func (pl *plan) Distinguish() {
	var all []grammar.Command
	for _, c := range pl.Commands {
		w, isWrite := c.(grammar.Write)
		if !isWrite || w.Wait {
			all = append(all, c)
			continue
		}
		for i := range max(1, w.Times) {
			w.Times, w.Args = 0, []string{strconv.Itoa(2 + i)}
			all = append(all, w)
		}
	}
	pl.Commands = all
}

// stored waits until the node has all entries that it will truncate.
func (p *planner) stored(node string, from uint64) grammar.RunUntil {
	return runUntil(cond.Index{What: cond.Last, Node: node, Op: cond.GreaterEqual, N: from + p.entries - 1})
}

// withLeader plans for a node that leads, or for a follower when the others are a majority without the leader. The plan cuts off
// the leader together with the node, and writes to it before its lease ends. So only these store the write.
func (p *planner) withLeader(pl *plan, node, leader string, from uint64) {
	side := slices.Compact([]string{leader, node})
	others := slices.DeleteFunc(p.others(node), func(name string) bool { return name == leader })
	pl.add(
		grammar.Cut{Left: side, Right: p.rest(side...)},
		writes(leader, lostValue, p.entries),
		p.stored(node, from),
		runUntil(someLeader(others)),
		grammar.Heal{},
		p.truncated(node),
	)
}

// electedAlone plans for a follower that must lead first. The plan cuts off the leader and
// drops the vote requests of all others. It cuts off the node as soon as it is elected, so the
// first entry of its term is the first one that is lost.
func (p *planner) electedAlone(pl *plan, node, leader string, from uint64) {
	pl.add(grammar.Cut{Left: []string{leader}, Right: p.rest(leader)})
	kind, rules := "prevote-rpc", 0
	if !p.PreVote {
		kind = "vote-rpc"
	}
	for _, other := range p.others(node) {
		if other != leader {
			pl.add(grammar.Fault{Verb: grammar.Drop, Ops: grammar.Ops{Kind: kind, From: other, To: cond.AllNodes}, Chance: 1})
			rules++
		}
	}
	pl.add(runUntil(cond.NodeState{Node: node, Role: "leader"}), grammar.Heal{}, grammar.Cut{Left: []string{node}, Right: p.rest(node)})
	for i := range rules {
		pl.add(grammar.Clear{Rule: p.Rules + i + 1})
	}
	if p.entries > 1 {
		pl.add(writes(node, lostValue, p.entries-1))
	}
	pl.add(
		p.stored(node, from),
		runUntil(someLeader(p.others(node))),
		grammar.Heal{},
		p.truncated(node),
	)
}
