package replay

import (
	"slices"

	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// This file describes disks that do not sync to package election. A power cut can take three things from its proof:
//
//	a copy   the node votes with an older log                             election.Node.Durable
//	a term   it follows an older leader, and puts entry 2/9 after 3/8     election.Node.HasOldTerm
//	a vote   term 2 gets a second leader, and two entries are called 2/3  election.Cluster.Unsound
//
// A forgotten term or vote does no harm to the names of entries until somebody wins such a term. electorate_votes.go says who
// still can, and contested.go has what a lost commit does to the data.

// TrustsCommits reports whether a commit proves that a majority will keep the entry. A leader also counts a copy that is only in
// a cache, and never takes back one that a follower has forgotten (commitment.go, match), or lost with its files.
func (v View) TrustsCommits() bool {
	isDirty := func(c nodeCache) bool { return c.IsDirty }
	return !v.hasCorruptions() && !v.HasLostStorage() && !slices.ContainsFunc(v.allCaches(), isDirty)
}

// HasLostStorage reports whether a power cut or a user has taken from a node what it had stored.
func (v View) HasLostStorage() bool { return len(v.PowerCuts()) > 0 || v.Rewrites() > 0 }

// withPower adds what a power cut would do to a node, or has done.
func (e voterLogs) withPower(n election.Node) election.Node {
	if e.v.allCaches() == nil || e.life.nodeLife == nil {
		return n
	}
	n.HasOldTerm = len(e.v.PowerCuts()) > 0 && e.Term > 0 && e.Term < max(e.stored.Term, e.SnapTerm)

	cache := e.v.Cache(e.Name)
	if !cache.IsDirty {
		return n
	}

	snapshot := e.life.snapshot()
	newest, fallback := e.v.durableMembers(e.Name, cache, snapshot.Index)
	log := election.Log{End: cache.Durable.End, Config: newest.config()}
	if snapshot.Index > log.End.Index { // state.go, getLastEntry
		log.End = snapshot
	}
	reaches, _ := e.hasUpTo(log.End)
	log.Has = reaches && n.Disk.Has && !cache.Holds(e.entry.Index, snapshot.Index)

	n.Durable = new(election.AtRest(e.Name, log))
	n.Durable.Fallback = fallback.config()
	n.Durable.HasOldTerm = cache.Durable.Term < max(log.End.Term, snapshot.Term)
	return n
}

// durableMembers is voterLogs.members for what a power cut leaves. The node's snapshot, which ends at an index, can have newer ones.
func (v View) durableMembers(node string, cache rules.DiskCache, snapshot uint64) (newest, fallback *Members) {
	newest, fallback = View{t: v.t, n: uint32(cache.Since)}.voterLogs(node, entryAtRisk{}).members()
	if newest.config().Index > max(cache.Durable.End.Index, snapshot) {
		newest = fallback
	}

	latest, before := v.voterLogs(node, entryAtRisk{}).members()
	for _, m := range []*Members{latest, before} {
		if index := m.config().Index; newest.config().Index < index && index <= snapshot {
			return m, m
		}
	}
	return newest, fallback
}

// repeatedElection is a won election for a term that some node had reached, and then forgotten.
type repeatedElection struct {
	machine *Machine
	event   uint32
	terms   catalog.Range // from its own to the highest forgotten one
}

// reusedTerms returns the terms whose entries are in doubt if somebody wins a term now.
func (v View) reusedTerms(term uint64) (terms catalog.Range, ok bool) {
	terms.First = term
	for _, cut := range v.PowerCuts() {
		if cut.ForgetsTerm() || cut.ForgetsVote() {
			terms.Last = max(terms.Last, cut.Had.Term)
		}
	}
	return terms, 0 < term && term <= terms.Last
}

// noteWin handles an election that is won.
func (t *Timeline) noteWin(m *Machine, event uint32) {
	if terms, ok := (View{t: t, n: event}).reusedTerms(catalog.ParseLabel(m.Subject()).Term); ok {
		push(&t.caches.reelections, repeatedElection{m, event, terms})
	}
}

// isInDoubt reports whether power cuts can still take an entry, however many logs have it.
func (v View) isInDoubt(entry entryAtRisk) bool {
	if v.hasLateRival(entry) {
		return true
	}
	return len(v.PowerCuts()) > 0 && (v.isInReusedTerm(entry.Position) || v.mayReuseTerm(entry.Position) || v.mayBeSkipped(entry.machine))
}

// isInReusedTerm reports whether an entry's term and index may also be those of another entry.
func (v View) isInReusedTerm(entry catalog.Position) bool {
	return slices.ContainsFunc(items(&v.t.caches.reelections), func(r repeatedElection) bool { return r.event < v.n && r.terms.Has(entry.Term) })
}

// mayReuseTerm reports whether that can still come about by votes that are in flight.
func (v View) mayReuseTerm(entry catalog.Position) bool {
	return slices.ContainsFunc(v.Unfinished(catalog.Election), func(campaign MachineView) bool {
		terms, ok := v.reusedTerms(v.Node(campaign.Node()).Term)
		return ok && campaign.StateName() == catalog.Voting && terms.Has(entry.Term)
	})
}
