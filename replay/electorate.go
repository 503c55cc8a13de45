package replay

import (
	"slices"

	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file and elector.go describe a moment to package election, which has the rules.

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
