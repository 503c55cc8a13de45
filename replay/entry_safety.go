package replay

import (
	"slices"
	"sort"

	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// entryAtRisk is an entry whose safety is in question. The zero value is none.
type entryAtRisk struct {
	catalog.Position
	machine *Machine // any node's copy; nil if it is forged and not read yet, or if a window has forgotten it
}

// entryAtRiskOf returns the zero value for nil.
func entryAtRiskOf(entry *Machine) entryAtRisk {
	if entry == nil || entry.key == nil {
		return entryAtRisk{}
	}
	return entryAtRisk{entry.key.Position, entry}
}

func (v View) entryAtRiskAt(at catalog.Position) entryAtRisk {
	return entryAtRisk{at, v.Entry("", at.Term, at.Index).Machine}
}

func (s entryAtRisk) exists() bool { return s.Index > 0 }

// Risk says whether an entry can still be lost. The entry needs no machine.
func (v View) Risk(entry catalog.Position) election.Risk {
	return v.safety(v.entryAtRiskAt(entry)).Risk
}

// safety returns the risk of an entry of any age. If package election finds neither a rival nor a proof, the entry is still safe
// if it is committed, or precedes a safe one.
func (v View) safety(entry entryAtRisk) election.Safety {
	all := v.electorate(entry)
	safety := all.Safety()
	if safety.Risk == election.UnknownRisk && (v.isCommitted(entry) && v.TrustsCommits() || v.precedesSafe(entry, all)) {
		safety.Risk = election.Safe
	}
	return safety
}

func (v View) isCommitted(entry entryAtRisk) bool {
	fate := v.Fate(entry.machine)
	return fate == FateCommitted || fate == FateApplied
}

// isCommittedTooEarly reports whether a node can win without a committed entry, with no further power cut.
func (v View) isCommittedTooEarly(entry *Machine) bool {
	if !v.hasCorruptions() && !v.HasLostStorage() {
		return false
	}
	safety := v.electorate(entryAtRiskOf(entry)).Safety()
	return safety.Risk == election.AtRisk && !safety.NeedsPowerCut()
}

// precedesSafe reports whether a log has a safe entry after this one. Of each term, the first entry is the safest.
func (v View) precedesSafe(entry entryAtRisk, all *election.Cluster) bool {
	for _, n := range all.Nodes {
		if all.Incomplete || v.isInDoubt(entry) || !n.Disk.Has {
			continue
		}
		holder := v.voterLogs(n.Name, entryAtRisk{})
		for at := holder.nextTerm(entry.Position); at.Term > 0; at = holder.nextTerm(at) {
			if v.electorate(v.entryAtRiskAt(at)).Safety().Risk == election.Safe {
				return true
			}
		}
	}
	return false
}

// nextTerm returns the first stored entry with a later term than one of the node's entries, or zero.
func (e voterLogs) nextTerm(after catalog.Position) catalog.Position {
	left := int(e.stored.Index - after.Index)
	skipped := sort.Search(left, func(i int) bool { return e.termAt(after.Index+1+uint64(i)) > after.Term })
	if skipped >= left {
		return catalog.Position{}
	}
	index := after.Index + 1 + uint64(skipped)
	return catalog.Position{Term: e.termAt(index), Index: index}
}

// An entry has no chance left a little before its fate is lost:
//
//	n1   2/2 2/3   cut off
//	n2   2/2 3/3   leads, and has not heard from n3 yet
//	n3   2/2 3/3
//
// Nobody has committed 3/3. But it is safe, so every later leader has it, and lacks 2/3.

// SafeRival returns a safe entry that conflicts with an entry. It has the same index or a lower one.
func (v View) SafeRival(entry *Machine) (rival catalog.Position, ok bool) {
	return v.safeRival(v.t.own(entry))
}

// safeRival returns a safe entry that no log can have together with this one, which may be nil.
func (v View) safeRival(entry *Machine) (_ catalog.Position, ok bool) {
	// Where commits prove nothing, a deposed leader may yet commit and apply its entry, whatever the others keep.
	if !entryAtRiskOf(entry).exists() || !v.TrustsCommits() {
		return catalog.Position{}, false
	}

	for _, node := range v.Roster() {
		rival, conflicts := v.voterLogs(node, entryAtRisk{}).conflictWith(entry.key.Position)
		if conflicts && v.safety(v.entryAtRiskAt(rival)).Risk == election.Safe && v.whyNothingIsSafe() == "" {
			return rival, true
		}
	}
	return catalog.Position{}, false
}

// conflictWith returns the first stored entry that excludes another one, because the first is the safest. It has a later term at
// a lower index, or any other term at the same index.
func (e voterLogs) conflictWith(entry catalog.Position) (first catalog.Position, ok bool) {
	last := min(entry.Index, e.stored.Index)
	first.Index = uint64(sort.Search(int(last), func(index int) bool { return e.termAt(uint64(index)) > entry.Term }))
	first.Term = e.termAt(first.Index)

	isInItsPlace := first.Index == entry.Index && first.Term != 0 && first.Term != entry.Term
	return first, isInItsPlace || first.Term > entry.Term
}

// Package election assumes that voters compare logs. Raft skips that for a candidate that its disk already names in this term
// (raft.go, requestVote). A vote is two writes, so a crash between them leaves such a vote: see the known bug torn-vote.

// WinsByTornVote reports whether torn votes give a candidate the majority that its log does not.
func (v View) WinsByTornVote(c election.Candidate) bool {
	return !c.CanWin() && c.Log.Config.Elects(c.Name, func(voter string) bool {
		n := v.Node(voter)
		canStillAsk := slices.Contains(c.Newer, voter) && v.Node(c.Name).Term <= n.Term
		return slices.Contains(c.Voters, voter) || canStillAsk && v.tornVote(n) == c.Name
	})
}

// writesBack is how many of a node's writes of terms and votes tornVote looks at.
const writesBack = 64

// tornVote returns the candidate of an earlier term that a node's disk names for its current term, or "".
func (v View) tornVote(n NodeState) string {
	var isTorn, hasFailed bool
	for write := range v.Recent(catalog.Meta, n.Name, writesBack) {
		hasFailed = hasFailed || write.Failed()
		switch label := catalog.ParseLabel(write.Label()); {
		case !write.tookEffect(), write.isUndone():
		case label.Form == catalog.LabelVoteFor && isTorn:
			return label.Text
		case label.Form == catalog.LabelVoteFor:
			return ""
		case label.Form == catalog.LabelVoteTerm && label.Term == n.Term:
			isTorn = hasFailed || !n.Up || write.Life() < n.Life
		}
	}
	return ""
}

// isUndone reports whether a power cut has undone a disk operation.
func (m MachineView) isUndone() bool {
	return slices.ContainsFunc(m.view().PowerCuts(), func(cut rules.PowerCut) bool {
		events := m.events()
		return cut.Undoes(m.Node(), int(events[len(events)-1]))
	})
}

// This file and entry_safety_voters.go describe a moment to package election, which has the rules.

// Electorate returns the logs of all nodes, and which of them have an entry. That may be nil.
func (v View) Electorate(entry *Machine) *election.Cluster {
	return v.electorate(entryAtRiskOf(v.t.own(entry)))
}

// Terms returns a node's log, also before its first start. A term is 0 if the events do not say.
func (v View) Terms(node string) func(index uint64) (term uint64) {
	return v.voterLogs(node, entryAtRisk{}).termAt
}

// electorate returns all nodes as they bear on an entry, which may be zero.
func (v View) electorate(entry entryAtRisk) *election.Cluster {
	members := v.Configuration()
	roster := v.Roster()
	c := &election.Cluster{Nodes: make([]election.Node, 0, len(roster)), Incomplete: members.Newest == nil || v.Missing() > 0}
	c.Entry = entry.Position

	voters := members.Newest.config().Voters
	if members.Pending() {
		voters = slices.Concat(voters, members.Committed.Voters)
	}

	var newestTerm uint64
	for _, name := range withNodes(slices.Clip(roster), voters...) {
		e := v.voterLogs(name, entry)
		c.Nodes = append(c.Nodes, e.withPower(e.node()))
		if slices.Contains(voters, name) && !e.isKnown() {
			c.Incomplete = true
		}
		if committed := e.newestCommitted(); committed.Compare(c.Committed) > 0 {
			c.Committed = committed
		}
		newestTerm = max(newestTerm, e.Term)
	}

	if !v.TrustsCommits() {
		c.Committed = catalog.Position{}
	}
	c.Unsound = v.hasCorruptedVoter() || v.isInDoubt(entry)

	// Only a later term can replace the entry, so an ordinary write needs no search.
	if entry.exists() && newestTerm > c.Entry.Term {
		c.InFlight = append(v.rivalRequests(entry), v.rivalCampaigns(c, entry)...)
	}
	return c
}

// rivalRequests returns the logs of later leaders without an entry, as long as their requests or the truncations for them are in
// flight. By now, the sender may have another log.
func (v View) rivalRequests(entry entryAtRisk) (logs []election.Log) {
	for _, kind := range []*sm.Kind{catalog.AppendRPC, catalog.AppendFollower} {
		for _, request := range v.Unfinished(kind) {
			term := request.Number(catalog.AttrTerm)
			if term <= entry.Term || request.Number(catalog.AttrEntries) == 0 {
				continue
			}

			sender, _, _ := request.Ends()
			if log := v.t.At(request.BornEvent()).voterLogs(sender, entry).node().Written; !log.Has {
				logs = append(logs, log)
			}
		}
	}
	return logs
}

// rivalCampaigns returns the logs that candidates without an entry get if they win. A voter that has the entry now may have
// granted its vote earlier, and then got the entry in an even later term.
func (v View) rivalCampaigns(c *election.Cluster, entry entryAtRisk) (logs []election.Log) {
	for _, campaign := range v.Unfinished(catalog.Election) {
		log := c.Node(campaign.Node()).Written
		term := v.Node(campaign.Node()).Term
		if log.Has || term <= entry.Term || campaign.StateName() != catalog.Voting {
			continue
		}

		mayHaveGranted := func(voter string) bool {
			then := v.t.At(campaign.BornEvent()).voterLogs(voter, entry).node()
			return !c.Node(voter).Keeps() || v.Node(voter).Term > term && !then.Keeps()
		}
		if log.Config.Majority(mayHaveGranted) {
			log.End = catalog.Position{Term: term, Index: log.End.Index + 1}
			logs = append(logs, log)
		}
	}
	return logs
}

// isSafe reports whether an entry, which may be nil, can no longer be lost.
func (v View) isSafe(entry *Machine) bool {
	return entry != nil && v.electorate(entryAtRiskOf(entry)).Safety().Risk == election.Safe
}

// config returns the zero value for nil.
func (m *Members) config() election.Config {
	if m == nil {
		return election.Config{}
	}
	return election.Config{Index: m.Index, Voters: m.Voters}
}
