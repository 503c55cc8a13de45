package truncation

import (
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// electable returns an error if a node cannot lose entries, or the other voters cannot elect a leader without them.
func (p *planner) electable(node string) error {
	voters := p.voters()
	switch all := len(voters) == len(p.Nodes); {
	case len(voters) == 1 && all:
		return fmt.Errorf("a cluster of one node never truncates, because no other node can lead")
	case len(voters) == 1:
		return fmt.Errorf("%s is the only voter, so it commits whatever it stores and nothing is truncated", voters[0])
	case len(voters) == 2 && all:
		return fmt.Errorf("a cluster of two nodes never truncates, because only the node with the more up-to-date log can win an election")
	case len(voters) == 2:
		return fmt.Errorf("with only %s and %s as voters nothing is truncated, because only the one with the more up-to-date log can win an election", voters[0], voters[1])
	}

	missing := p.missingVoters(node)
	switch {
	case !p.isAble(node):
		return unable(slices.Insert(missing, 0, p.whyUnable(node))...)
	case len(p.others(node)) >= p.majority():
		return nil
	}
	return fmt.Errorf("the others must elect a leader without %s, which takes %s, but %w",
		node, human.Plural(p.majority(), "vote"), unable(missing...))
}

// missingVoters returns as many unable voters as an election without a node still needs.
func (p *planner) missingVoters(node string) (missing []facts.UnavailableNode) {
	able := p.others(node)
	for _, name := range p.voters() {
		isNeeded := len(able)+len(missing) < p.majority()
		if isNeeded && name != node && !slices.Contains(able, name) {
			missing = append(missing, p.whyUnable(name))
		}
	}
	return missing
}

// isAble reports whether a node can vote and store entries.
func (p *planner) isAble(node string) bool {
	return p.runs(node) && !p.IsFrozen(node) && !p.IsFull(node)
}

// whyUnable is for a node that is not able.
func (p *planner) whyUnable(node string) facts.UnavailableNode {
	return facts.UnavailableNode{Node: node, Down: !p.runs(node), Frozen: p.IsFrozen(node), Full: p.IsFull(node)}
}

// beforeChange returns a planner with the members from before a change that only the leader has. ok is false without one.
func (p *planner) beforeChange() (_ *planner, ok bool) {
	if p.View.Leader() == "" || !p.config.Pending() || changeHasSpread(p.View) {
		return nil, false
	}

	before := *p
	before.config = replay.Configuration{Newest: p.config.Committed}
	before.unequal = true
	return &before, true
}

func (p *planner) voters() []string { return p.with(replay.Voter) }

func (p *planner) with(s string) []string {
	return slices.DeleteFunc(slices.Clone(p.Nodes), func(n string) bool { return p.config.Of(n) != s })
}

// members returns the voters, then the nonvoters.
func (p *planner) members() []string { return append(p.voters(), p.with(replay.Nonvoter)...) }

// majority is how many votes a leader needs.
func (p *planner) majority() int { return election.Majority(len(p.voters())) }

// runs reports whether raft runs on the node.
func (c ClusterState) runs(node string) bool {
	n := c.View.Node(node)
	return n.Up && !n.Stopping && n.Role != catalog.Alone
}

// others returns the other voters that are able.
func (p *planner) others(node string) []string {
	return slices.DeleteFunc(p.voters(), func(name string) bool { return name == node || !p.isAble(name) })
}

// changeHasSpread reports whether another node than the leader has its newest configuration, or is about to store it.
func changeHasSpread(v replay.View) bool {
	return slices.ContainsFunc(v.Roster(), func(node string) bool { return node != v.Leader() && facts.GetsNewestConfiguration(v, node) })
}
