package rules

import (
	"slices"

	"raftscope/sm/catalog"
)

// A wipe takes from a node all that a power cut could: its entries, its term and its vote. So the rules follow it as a powerCut, and
// the same links decide which violations it explains (power_blame.go).

// addWipe handles a node that is about to get an empty disk. It needs the log that the node had before.
func (w *Watcher) addWipe(n *node) {
	c := &powerCut{node: n, missingFrom: 1, lostSnapshot: n.snapshotIndex, termEnds: n.termEndsFrom(1), isBehind: true}
	c.end.Index = n.snapshotIndex
	if last := n.log.last(); last != nil && last.index >= c.end.Index {
		c.end = last.position()
	}
	if hasNothing := c.end.Index == 0 && n.term == 0; hasNothing || !w.mayCountOn(n) {
		return
	}

	c.Outage = Outage{Node: n.name, At: w.at, Seq: w.seq, IsWipe: true, FromTerm: 1, Term: n.term}
	c.Entries = catalog.Range{First: 1, Last: c.end.Index}
	for _, v := range n.votes {
		c.VoteTerm = max(c.VoteTerm, v.term)
	}
	w.keepCut(c)
}

// mayCountOn reports whether a majority may include a node. Raft needs nothing from the disk of a nonvoter or a removed server.
func (w *Watcher) mayCountOn(n *node) bool {
	voters := slices.Concat(w.committedConfig.Voters, w.newestConfig.Voters)
	return len(voters) == 0 || slices.Contains(voters, n.name)
}

// hasPowerCuts reports whether any of the cuts is no wipe.
func (w *Watcher) hasPowerCuts() bool {
	return slices.ContainsFunc(w.cuts, func(c *powerCut) bool { return !c.IsWipe })
}
