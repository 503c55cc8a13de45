// Package winners says who can win the next election, with whose votes, and which entries each winner would remove.
//
// Package election decides who can win and what is safe. This package finds what keeps a winner from winning now, compares
// the winners' logs with the others, and has the words.
package winners

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

// ElectionOutlook is what the next election can bring, if no further entry reaches any node.
type ElectionOutlook struct {
	View       replay.View
	Candidates []Candidate // all nodes, the possible winners first; none if the log of a voter is not known
	Safe       uint64      // the winners' entries up to this index can no longer be lost
	Power      PowerRisk

	logs     []*nodeLog     // sorted by name
	mismatch rules.Mismatch // with one, equal terms and indexes no longer mean equal logs
}

// Candidate is a node in that election.
type Candidate struct {
	election.Candidate
	Awaits   []NodeHurdle             // if it can win: the fewest changes that this takes. Others may do as well
	ByBug    bool                     // it cannot win by the rules, but a torn vote can elect it
	Removals map[string]RemovedSuffix // by node, if it can win

	WinsAfter []string // if it cannot: the nodes whose power cuts would change that

	log     *nodeLog                // that it would lead with
	hurdles map[string][]NodeHurdle // by voter
}

// At returns the outlook at a moment.
func At(v replay.View) *ElectionOutlook {
	o := &ElectionOutlook{View: v}
	if !v.Records().Raft {
		return o
	}
	all := v.Electorate(nil)
	if all.Incomplete {
		return o
	}

	o.mismatch = v.ForgedMismatch()
	for _, n := range all.Nodes {
		o.logs = append(o.logs, logOf(v, n))
	}

	var losers []Candidate
	for _, l := range o.logs {
		c := Candidate{Candidate: all.Candidate(l.node)}
		c.log = l.upTo(c.Log.End.Index)
		switch {
		case l.unseen: // it is no voter, and nothing else is known
		case c.CanWin():
			c.Removals = o.removalsBy(c)
			o.Candidates = append(o.Candidates, c)
		default:
			c.ByBug = v.WinsByTornVote(c.Candidate)
			losers = append(losers, c)
		}
	}
	o.Candidates = append(o.Candidates, losers...)

	o.Safe = o.lastSafe()
	o.assessHurdles(all)
	o.assessPower(all)
	return o
}

// IsKnown reports whether the run shows the logs of all voters.
func (o *ElectionOutlook) IsKnown() bool { return len(o.Candidates) > 0 }

// IsOpen reports whether nobody leads, and the logs of the members differ.
func (o *ElectionOutlook) IsOpen() bool {
	members := o.View.Configuration()
	var ends []catalog.Position
	for _, l := range o.logs {
		if !l.unseen && members.Of(l.node) != replay.Outside {
			ends = append(ends, l.end)
		}
	}
	return len(slices.Compact(ends)) > 1 && facts.IsLeaderless(o.View)
}

// Winners returns the candidates that can win, now or after the changes that they await.
func (o *ElectionOutlook) Winners() []Candidate {
	n := sort.Search(len(o.Candidates), func(i int) bool { return !o.Candidates[i].CanWin() })
	return o.Candidates[:n]
}

func (o *ElectionOutlook) winnersByBug() (names []string) {
	for _, c := range o.Candidates {
		if c.ByBug {
			names = append(names, c.Name)
		}
	}
	return names
}

// removalsBy returns what the nodes remove under a winner. It only replicates to the members of its own configuration.
func (o *ElectionOutlook) removalsBy(c Candidate) map[string]RemovedSuffix {
	own, _ := o.View.Members(c.Name)
	members := cmp.Or(own, o.View.Cluster())

	all := map[string]RemovedSuffix{}
	for _, l := range o.logs {
		follows := c.Log.Config.HasVote(l.node) || members.Of(l.node) == replay.Nonvoter
		if follows && o.mismatch.Exists() {
			all[l.node] = RemovedSuffix{MayBeMore: true}
		} else if follows {
			all[l.node] = l.removalUnder(c.log)
		}
	}
	return all
}

// lastSafe searches a winner's log, because that has all safe entries.
func (o *ElectionOutlook) lastSafe() uint64 {
	if len(o.Winners()) == 0 || len(o.winnersByBug()) > 0 || o.mismatch.Exists() {
		return 0
	}
	l := o.Candidates[0].log
	isSafe := func(index uint64) bool {
		entry := catalog.Position{Term: l.termAt(index), Index: index}
		return entry.Term > 0 && o.View.Risk(entry) == election.Safe
	}

	// The search skips what is committed, because old terms may be unknown. Only after a broken rule is that not safe.
	safe := l.snapshot.Index
	for _, other := range o.logs {
		if other.commit > safe && isSafe(other.commit) {
			safe = other.commit
		}
	}
	safe += uint64(sort.Search(int(l.end.Index-min(safe, l.end.Index)), func(i int) bool { return !isSafe(safe + 1 + uint64(i)) }))

	if safe == l.snapshot.Index && !isSafe(safe) {
		return 0
	}
	return safe
}

// EntryVersion is an entry at some index, with the possible winners that have it.
type EntryVersion struct {
	Term    uint64 // 0: it is in their snapshots
	Keepers []string
}

// KeptAt returns the entries that the possible winners have at an index.
func (o *ElectionOutlook) KeptAt(index uint64) (all []EntryVersion) {
	for _, c := range o.Winners() {
		if index > c.log.end.Index {
			continue
		}
		term := c.log.termAt(index)
		if i := slices.IndexFunc(all, func(v EntryVersion) bool { return v.Term == term }); i >= 0 {
			all[i].Keepers = append(all[i].Keepers, c.Name)
		} else {
			all = append(all, EntryVersion{term, []string{c.Name}})
		}
	}
	return all
}
