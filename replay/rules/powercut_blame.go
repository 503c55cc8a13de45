package rules

import (
	"cmp"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Most power cuts are harmless, so one only explains a violation that is about something that its node has forgotten:
//
//	2 s  n3 forgets entries 3–5, and gets them again
//	4 s  n2 forgets entries 3–6
//	5 s  n5 forgets entry 7
//	6 s  n3 wins without entry 6      names n2's cut, which took that entry
//	9 s  the data of n1 differs       names it too: since that election, the cluster has two histories
//
// Without the cut at 4 s, neither would name a cut, and raft would be to blame.
//
// A violation names all cuts that have the first of these links to it. Not every link fits every rule: see violationBuilder.links.
//
//  1. The node has lost the entry that the violation is about, and has not got it again.
//  2. The node has voted or stored entries in the violation's term, and its forgotten term or vote could have prevented that.
//  3. The node had removed the entry that the violation is about, and the cut has brought it back.
//  4. The cut has already left the cluster with two histories: a second leader in a term, a leader without a committed entry, or an
//     entry with a lower term than the snapshot before it. That also explains later panics and wrong reads.
//  5. The node is involved in the violation, and has not caught up since its cut.

// powerCut follows a node that has lost its cache, or its whole disk (powercut_blame.go).
type powerCut struct {
	Outage
	node *node

	missingFrom uint64             // the first lost entry that the node has not got again
	termEnds    []catalog.Position // the last lost entry of each term, in order
	end         catalog.Position   // of what it had
	snapshot    catalog.Position   // which it keeps
	isBehind    bool               // it has stored nothing since that is as new as that

	lostSnapshot uint64 // the last index in the snapshot that a wipe has taken

	revived     catalog.Range // the entries that it had removed or replaced, also below its snapshot
	revivedTerm uint64        // of the last one

	relapses []uint64 // the terms in which it has done what its forgotten term or vote would have prevented
	hasSplit bool     // it has led to two histories
	reported []string // the rules that it broke, with their causes
}

// cutsMax is how many power cuts the rules remember. They forget the harmless ones first.
const cutsMax = 128

// addCut needs the log that the node had before.
func (w *Watcher) addCut(n *node, note *sm.Event, cut PowerCut) {
	c := &powerCut{Outage: cut.Outage(note), node: n, end: cut.Had.End, snapshot: cut.Snapshot}
	if cut.Snapshot.Index > c.end.Index {
		c.end = cut.Snapshot
	}
	c.isBehind = cut.Had.End != cut.Cache.Durable.End || cut.Snapshot.Term > cut.Cache.Durable.Term

	c.revived = catalog.Range{First: min(cut.Cache.From, cut.Had.End.Index+1), Last: cut.Cache.Durable.End.Index}
	c.revivedTerm = cut.Cache.Durable.End.Term

	c.missingFrom = max(cut.Cache.From, cut.Snapshot.Index+1)
	c.termEnds = n.termEndsFrom(c.missingFrom)
	w.keepCut(c)
}

// termEndsFrom returns the last entry of each term in the node's log, from an index on.
func (n *node) termEndsFrom(index uint64) (ends []catalog.Position) {
	for x := range n.log.after(index - 1) {
		if last := len(ends) - 1; last >= 0 && ends[last].Term == x.term {
			ends = ends[:last]
		}
		ends = append(ends, x.position())
	}
	return ends
}

func (w *Watcher) keepCut(c *powerCut) {
	if len(w.cuts) == cutsMax {
		oldest := max(0, slices.IndexFunc(w.cuts, func(c *powerCut) bool { return !c.hasSplit && !c.isBehind }))
		w.cuts = slices.Delete(w.cuts, oldest, oldest+1)
	}
	w.cuts = append(w.cuts, c)
}

// hasLost reports whether the node has lost an entry in this cut, and has not got it again.
func (c *powerCut) hasLost(p catalog.Position) bool {
	i := slices.IndexFunc(c.termEnds, func(end catalog.Position) bool { return p.Index <= end.Index })
	wasInLog := i >= 0 && c.termEnds[i].Term == p.Term
	return p.Index >= c.missingFrom && (wasInLog || p.Index <= c.lostSnapshot)
}

// storedAfterCuts handles an entry that raft has just stored.
func (w *Watcher) storedAfterCuts(x *entry) {
	for _, c := range w.cuts {
		if c.node != x.node {
			continue
		}
		if c.hasLost(x.position()) {
			c.missingFrom = x.index + 1
		}
		if cmp.Or(cmp.Compare(x.term, c.end.Term), cmp.Compare(x.index, c.end.Index)) >= 0 {
			c.isBehind = false
		}
		if x.node.term < c.Term { // it would have refused that leader
			addNew(&c.relapses, x.node.term)
		}

		// Raft orders logs and snapshots by term first. So from here on, it takes the older ones for the newer.
		fallsBelowSnapshot := c.Term > 0 && x.index > c.snapshot.Index && x.term < c.snapshot.Term
		c.hasSplit = c.hasSplit || fallsBelowSnapshot
	}
}

// installedAfterCuts handles a leader's snapshot. It brings back the lost entries, unless that leader lacks them too.
func (w *Watcher) installedAfterCuts(n *node, index uint64) {
	for _, c := range w.cuts {
		if c.node == n && !c.hasSplit {
			c.missingFrom = max(c.missingFrom, index+1)
		}
	}
}

// votedAfterCuts handles a vote. Even one for the same candidate counts, which may have forgotten that it has led this term.
func (w *Watcher) votedAfterCuts(n *node, term uint64) {
	for _, c := range w.cuts {
		if c.node == n && (term < c.Term || term <= c.VoteTerm) {
			addNew(&c.relapses, term)
		}
	}
}

// cutsBehind returns the power cuts with the closest link to a violation.
func (f *violationBuilder) cutsBehind() []*powerCut {
	if len(f.w.cuts) == 0 || slices.Contains(ownRules, f.v.Rule) {
		return nil
	}

	suspects := f.w.cuts
	if f.newestOverride() != nil { // after a recovery, wiping the other nodes is the right thing to do
		suspects = slices.DeleteFunc(slices.Clone(suspects), func(c *powerCut) bool { return c.IsWipe })
	}
	for _, isLinked := range f.links() {
		found := slices.DeleteFunc(slices.Clone(suspects), func(c *powerCut) bool { return !isLinked(c) })
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// blameTest is a way in which a power cut can lead to a violation.
type blameTest func(*powerCut) bool

// links returns those that fit the broken rule, the closest first.
func (f *violationBuilder) links() []blameTest {
	switch rule := f.v.Rule; {
	case rule == OneVote:
		return []blameTest{f.tookVote}
	case rule == ElectionSafety:
		return []blameTest{f.reopenedTerm, splitHistory, f.leftBehind}
	case rule == LogMatching, rule == OneConfiguration:
		return []blameTest{f.reopenedTerm, f.revivedEntry, splitHistory}
	case slices.Contains(quorumRules, rule), f.reason.Cause == catalog.ForbiddenMove:
		return []blameTest{f.tookEntry, f.reopenedTerm, f.revivedEntry, splitHistory}
	case rule == WriteCommits && len(f.v.Machines) > 1: // the second one is a disk operation that hangs
		return nil
	case IsLiveness(rule):
		return []blameTest{splitHistory, f.leftBehind}
	}
	return []blameTest{splitHistory}
}

func (f *violationBuilder) tookEntry(c *powerCut) bool {
	return slices.ContainsFunc(f.entries, c.hasLost)
}

// tookVote is for one-vote, whose first event is the earlier vote.
func (f *violationBuilder) tookVote(c *powerCut) bool {
	return f.involves(c) && c.VoteTerm >= f.term && f.reopenedTerm(c) && len(f.v.Events) > 0 && c.Seq > f.v.Events[0]
}

func (f *violationBuilder) reopenedTerm(c *powerCut) bool {
	isReopened := func(p catalog.Position) bool { return slices.Contains(c.relapses, p.Term) }
	return slices.Contains(c.relapses, f.term) || slices.ContainsFunc(f.entries, isReopened)
}

func (f *violationBuilder) revivedEntry(c *powerCut) bool {
	return slices.ContainsFunc(f.entries, func(p catalog.Position) bool { return c.revived.Has(p.Index) && p.Term <= c.revivedTerm })
}

func (f *violationBuilder) leftBehind(c *powerCut) bool { return c.isBehind && f.involves(c) }

func (f *violationBuilder) involves(c *powerCut) bool { return slices.Contains(f.v.Nodes, c.Node) }

func splitHistory(c *powerCut) bool { return c.hasSplit }

// splittingRules leave two histories behind when they break. Raft never joins these again, so anything can follow.
var splittingRules = []string{ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, OneConfiguration}

// blameCuts adds to a violation the power cuts that explain it. It reports false if they have all broken its rule in this way before.
// A wipe is no violation by itself, so all that it leads to is news.
func (f *violationBuilder) blameCuts() (isNews bool) {
	cuts := f.cutsBehind()
	if len(cuts) == 0 {
		return true
	}

	f.v.App = false
	haveAllSplit := !slices.ContainsFunc(cuts, func(c *powerCut) bool { return !c.hasSplit })
	f.reason.SplitsHistory = haveAllSplit || slices.Contains(splittingRules, f.v.Rule)
	for _, c := range cuts {
		isFirst := addNew(&c.reported, f.v.Rule+" "+string(f.reason.Cause))
		isNews = isNews || isFirst || c.IsWipe
		c.hasSplit = c.hasSplit || f.reason.SplitsHistory
		f.reason.Tampering.Outages = append(f.reason.Tampering.Outages, c.Outage)
		f.event(c.Seq, nil)
	}
	slices.Sort(f.v.Events)
	return isNews
}

// A wipe takes from a node all that a power cut could: its entries, its term and its vote. So the rules follow it as a powerCut, and
// the same links decide which violations it explains (powercut_blame.go).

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
