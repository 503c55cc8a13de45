package winners

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// Package election counts every vote that the logs allow. Some of these votes cannot be cast now:
//
//	n1  1 2 3  down     n2 has the votes of n2, n3 and n4. It can win now.
//	n2  1 2 3
//	n3  1 2             n3 has those of n3 and n4. It could win if n5 returns.
//	n4  1 2             The return of n1 would not help it, because n1's log is newer.
//	n5  1 2    down

// RequiredChange is something that must happen before a node can campaign or vote.
type RequiredChange uint8

// The changes.
const (
	Start RequiredChange = iota // it has never run
	Return
	Restart   // only the log on its disk allows the vote, and raft goes by its memory
	FailWrite // only the log from before its running write allows it
	Thaw
	ReleaseDisk
	HealCut    // between it and the candidate
	FixAddress // that the candidate has for it
)

// NodeHurdle is a change that one node needs.
type NodeHurdle struct {
	Node  string
	Needs RequiredChange
}

// CanWinNow reports whether the candidate can win in the cluster as it is, once its voters have no leader.
func (c Candidate) CanWinNow() bool { return c.CanWin() && len(c.Awaits) == 0 }

// IsAbsent reports whether one of the candidate's Voters cannot vote for it now.
func (c Candidate) IsAbsent(voter string) bool { return len(c.hurdles[voter]) > 0 }

// assessHurdles finds the absent voters of each candidate, and sets Awaits.
func (o *ElectionOutlook) assessHurdles(all *election.Cluster) {
	if len(o.View.Nodes()) == 0 { // before the first start, it goes without saying that the nodes must run
		return
	}

	for i := range o.Candidates {
		c := &o.Candidates[i]
		c.hurdles = map[string][]NodeHurdle{}
		for _, voter := range c.Voters {
			for _, change := range c.changesFor(o.View, all.Node(voter)) {
				c.hurdles[voter] = append(c.hurdles[voter], NodeHurdle{voter, change})
			}
		}
		if c.CanWin() {
			c.Awaits = c.fewestHurdles()
		}
	}
}

// changesFor returns all that must happen before the candidate gets the vote of one of its Voters.
func (c Candidate) changesFor(v replay.View, voter *election.Node) []RequiredChange {
	if voter.Name == c.Name {
		isWinningLog := func(l election.Log) bool { return l.End == c.Log.End && l.Config.Index == c.Log.Config.Index }
		return nodeChanges(v, voter, isWinningLog)
	}

	_, isMisled := v.Detour(c.Name, voter.Name)
	if isMisled && v.Quorum(c.Name).Reaches(voter.Name) { // raft counts the answer of any node at that address
		return nil
	}

	all := nodeChanges(v, voter, func(l election.Log) bool { return l.Vote(c.Name, c.Log.End) == election.Granted })
	if v.IsCut(c.Name, voter.Name) || v.IsCut(voter.Name, c.Name) {
		all = append(all, HealCut)
	}
	if isMisled {
		all = append(all, FixAddress)
	}
	return all
}

// nodeChanges returns what must happen before a node takes part with a log that fits.
func nodeChanges(v replay.View, n *election.Node, fits func(election.Log) bool) []RequiredChange {
	switch state := v.Node(n.Name); {
	case state.Life == 0:
		return []RequiredChange{Start}
	case !state.Up, state.Stopping, state.Role == catalog.Alone:
		return []RequiredChange{Return}
	case !fits(n.Written) && fits(n.Disk):
		return []RequiredChange{Restart}
	case !fits(n.Written):
		return []RequiredChange{FailWrite}
	case state.Frozen:
		return []RequiredChange{Thaw}
	case facts.WhyOut(v, n.Name).Cause == facts.MainBlocked:
		return []RequiredChange{ReleaseDisk}
	}
	return nil
}

// fewestHurdles returns those of a winner itself, and of the voters that complete its majority most easily.
func (c Candidate) fewestHurdles() []NodeHurdle {
	others := slices.DeleteFunc(slices.Clone(c.Voters), func(voter string) bool { return voter == c.Name })
	slices.SortStableFunc(others, func(a, b string) int { return len(c.hurdles[a]) - len(c.hurdles[b]) })

	all := slices.Clone(c.hurdles[c.Name])
	for _, voter := range others[:c.Log.Config.Needs()-1] {
		all = append(all, c.hurdles[voter]...)
	}
	slices.SortFunc(all, func(a, b NodeHurdle) int { return cmp.Compare(a.Node, b.Node) })
	return all
}
