package truncation

import (
	"slices"

	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// prepare brings the cluster into the state that fresh needs: no cuts, a leader, equal logs,
// and a committed configuration.
func (p *planner) prepare(node string) (pl Plan) {
	if !p.healthy(p.members()) {
		pl.add(grammar.Heal{})
	}
	if p.View.Leader() == "" || len(pl.Commands) > 0 {
		pl.add(runUntil(cond.Leader{}))
	}
	if !p.unequal && (!p.hasCaughtUp(node) || len(pl.Commands) > 0) {
		pl.add(p.catchUp(node, p.leadersLast()))
	}
	if p.config.Pending() {
		pl.add(runUntil(cond.Index{What: cond.Commit, Node: cond.AllNodes, Op: cond.GreaterEqual, N: p.config.Newest.Index}))
	}
	pl.Incomplete = true
	return pl
}

// leadersLast returns the last index of the leader's log, or zero without a leader.
func (p *planner) leadersLast() uint64 { return p.View.Node(p.View.Leader()).Last }

// mayStayBehind reports whether a fault can keep a member from ever catching up. Then only the plan's own node has to.
func (p *planner) mayStayBehind() bool {
	return p.blocked || slices.ContainsFunc(p.members(), func(node string) bool { return p.runs(node) && !p.isAble(node) })
}

// catchUp waits until a node's log equals the leader's, which ends at an index.
func (p *planner) catchUp(node string, last uint64) grammar.RunUntil {
	if p.mayStayBehind() {
		return runUntil(cond.Index{What: cond.Commit, Node: node, Op: cond.GreaterEqual, N: last})
	}
	return runUntil(cond.LogsEqual{})
}

// hasCaughtUp reports whether a plan needs no catchUp.
func (p *planner) hasCaughtUp(node string) bool {
	equal, _ := p.View.LogsEqual()
	return equal || p.mayStayBehind() && p.View.Node(node).Commit >= p.leadersLast()
}
