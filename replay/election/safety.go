package election

import (
	"slices"

	"raftscope/sm/catalog"
)

// An entry is at risk if a node without it can win the next election. The converse is false, because logs and configurations
// change until then. So Safe has its own proof: for each log without the entry that can still arise, the nodes that keep the entry
// deny it a majority.
//
// That is neither the entry's majority nor its commit. With four voters, two copies are safe. In figure 8 of the Raft paper, three
// of five are not.

// Risk says whether an entry can still be lost.
type Risk uint8

// The risks.
const (
	UnknownRisk Risk = iota // a log is not known, or only further changes of the logs can lose the entry
	AtRisk
	Safe
)

// Undecided says what can become of entries that are not committed yet. Its subject may be singular or plural.
func Undecided(risk Risk) string {
	if risk == Safe {
		return "not committed yet, but can no longer be lost"
	}
	return "not committed yet, and may still be lost"
}

// Safety is a risk with its reason.
type Safety struct {
	Risk     Risk
	Rivals   []Winner // if AtRisk: the winners without the entry
	Blockers []string // if Safe: the nodes that keep it, and refuse every log without it
}

// NeedsPowerCut reports whether all rivals need power cuts. Then the first one needs the fewest.
func (s Safety) NeedsPowerCut() bool { return len(s.Rivals) > 0 && len(s.Rivals[0].Cuts) > 0 }

// Safety returns the risk of the cluster's entry.
func (c *Cluster) Safety() Safety {
	if c.Incomplete {
		return Safety{}
	}
	lacksEntry := func(l Log) bool { return !l.Has }
	rivals := c.winnersWith(lacksEntry)
	if len(rivals) == 0 {
		rivals = c.powerWinnersWith(lacksEntry)
		slices.SortStableFunc(rivals, func(a, b Winner) int { return len(a.Cuts) - len(b.Cuts) })
	}
	if len(rivals) > 0 {
		return Safety{Risk: AtRisk, Rivals: rivals}
	}

	if c.Unsound {
		return Safety{}
	}

	// All other voters count for a threat: a truncation can shorten their logs, and roll back their configurations.
	threats := c.threats()
	blockers := c.blockers(threats)
	mayWin := func(threat Log) bool {
		return threat.Config.Majority(func(voter string) bool { return !slices.Contains(blockers, voter) })
	}
	if len(blockers) == 0 || slices.ContainsFunc(threats, mayWin) {
		return Safety{}
	}
	return Safety{Risk: Safe, Blockers: blockers}
}

// threats returns the logs without the entry that some node may campaign with. Replication can take them to any node.
func (c *Cluster) threats() []Log {
	all := slices.Grow(slices.Clone(c.InFlight), 3*len(c.Nodes))
	for n := range c.states {
		for _, log := range n.logs() {
			all = c.appendThreat(all, log)
			if log.Config.Index > c.Committed.Index {
				log.Config = n.Fallback
				all = c.appendThreat(all, log)
			}
		}

		// A leader uses a new configuration at once, also if it is deposed and does not know it. Only a removal lowers its majority.
		if n.Leads && !n.Written.Has {
			for i := range n.Written.Config.Voters {
				log := n.Written
				log.Config.Voters = slices.Delete(slices.Clone(log.Config.Voters), i, i+1)
				all = append(all, log)
			}
		}
	}

	// Nobody wins without a committed entry (section 5.4.3). This rules out old configurations on nodes that were left behind.
	return slices.DeleteFunc(all, func(l Log) bool { return !UpToDate(l.End, c.Committed) })
}

// appendThreat appends a log without the entry. Of a log with the entry, a follower may get only the part before it.
func (c *Cluster) appendThreat(all []Log, log Log) []Log {
	switch {
	case !log.Has:
		return append(all, log)
	case log.Config.Index < c.Entry.Index:
		return append(all, Log{End: catalog.Position{Term: c.Entry.Term, Index: c.Entry.Index - 1}, Config: log.Config})
	}
	return all
}

// blockers returns the nodes that refuse all threats, now and under any leader that has the entry.
func (c *Cluster) blockers(threats []Log) (names []string) {
	var newestTerm uint64
	for n := range c.states {
		newestTerm = max(newestTerm, n.Written.End.Term, n.Disk.End.Term)
	}

	// Such a leader can still truncate what follows the entry. Only entries of the newest term have nothing to replace them.
	mayYield := func(own Log) bool {
		lasting := c.Entry
		if own.End.Term == newestTerm && newestTerm > c.Entry.Term {
			lasting = catalog.Position{Term: newestTerm}
		}
		return slices.ContainsFunc(threats, func(threat Log) bool { return UpToDate(threat.End, lasting) })
	}
	refuses := func(n *Node) bool { return !n.HasOldTerm && !slices.ContainsFunc(n.logs(), mayYield) }
	for _, n := range c.Nodes {
		if n.Keeps() && refuses(&n) && (n.Durable == nil || refuses(n.Durable)) {
			names = append(names, n.Name)
		}
	}
	return names
}
