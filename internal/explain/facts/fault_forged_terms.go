package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
)

// ImpossibleTerms says that forged files have an entry of a term in which no majority can have voted. So the cluster can elect
// a leader of that term or an older one. Exercises often give only the logs, and lead to this.
type ImpossibleTerms struct {
	Term   uint64   // the highest one of any entry
	Holder string   // a node with such an entry
	Behind []string // the forged voters in an older term
	Fresh  []string // the voters that are not forged, and so begin in term 1
}

// ImpossibleTermsAt checks the files from which the command at a position starts a cluster. found is false for other commands, and
// if some voter has files that no command describes.
func ImpossibleTermsAt(t *replay.Timeline, event int) (x ImpossibleTerms, found bool) {
	if event >= t.Events() || !startsNodes(t.CommandAt(event).Done()) {
		return x, false
	}

	cluster, _ := t.Options()
	disks := disksAtStart(t.At(event), cluster)
	for _, node := range cluster.NodeNames() {
		if disks[node].lastTerm > x.Term {
			x.Term = disks[node].lastTerm
			x.Holder = node
		}
	}

	voters, _ := cluster.Members()
	spent := 0
	for _, voter := range voters {
		switch d := disks[voter]; {
		case d.lastTerm == 0:
			return x, false
		case d.term < x.Term && d.isForged:
			x.Behind = append(x.Behind, voter)
		case d.term < x.Term:
			x.Fresh = append(x.Fresh, voter)
		case disks.hasNoVoteLeft(voter, x.Term):
			spent++
		}
	}

	// If all voters have reached the term, nobody campaigns for it. Then it does not matter that their votes are left out.
	hasCandidate := len(x.Behind)+len(x.Fresh) > 0
	return x, hasCandidate && spent < election.Majority(len(voters))
}

// ImpossibleLogsAt returns where newly forged logs break log matching, if the command at a position starts nodes.
func ImpossibleLogsAt(t *replay.Timeline, event int) (m rules.Mismatch, found bool) {
	if event >= t.Events() || !startsNodes(t.CommandAt(event).Done()) {
		return m, false
	}

	cluster, _ := t.Options()
	disks := disksAtStart(t.At(event), cluster)
	m = t.At(event).ForgedMismatch()
	return m, disks[m.Node].isForged || disks[m.Other].isForged
}

// SplitTerm is a term that begins at different indexes in two forged logs. Its one leader can only have begun it at one.
type SplitTerm struct {
	Term              uint64
	Node, Other       string
	Index, OtherIndex int
}

// SplitTermAt returns such a term among newly forged logs, if the command at a position starts nodes.
func SplitTermAt(t *replay.Timeline, event int) (_ SplitTerm, found bool) {
	if event >= t.Events() || !startsNodes(t.CommandAt(event).Done()) {
		return SplitTerm{}, false
	}

	cluster, _ := t.Options()
	disks := disksAtStart(t.At(event), cluster)
	nodes := cluster.NodeNames()
	for i, node := range nodes {
		for _, other := range nodes[i+1:] {
			for at, term := range disks[node].entries {
				isFirst := at == 0 || disks[node].entries[at-1] != term
				if otherAt, has := slices.BinarySearch(disks[other].entries, term); isFirst && has && otherAt != at {
					return SplitTerm{term, node, other, at + 1, otherAt + 1}, true
				}
			}
		}
	}
	return SplitTerm{}, false
}

func startsNodes(c grammar.Command) bool {
	switch c.(type) {
	case grammar.Start, grammar.Restart, grammar.Recover:
		return true
	}
	return false
}

// storedTerms is what a node's files say about terms.
type storedTerms struct {
	isForged bool
	entries  []uint64 // if it is forged
	lastTerm uint64   // of its last entry; 0 if the files are not known
	term     uint64
	vote     string
	voteTerm uint64
}

// termsByNode has the files of a cluster.
type termsByNode map[string]storedTerms

// hasNoVoteLeft reports whether a voter refuses every node that has yet to reach a term.
func (all termsByNode) hasNoVoteLeft(voter string, term uint64) bool {
	d := all[voter]
	hasVoted := d.voteTerm == term && all[d.vote].term >= term
	return d.term > term || d.lastTerm == term || hasVoted
}

// disksAtStart returns what the commands since the last start say about the nodes' files.
func disksAtStart(v replay.View, cluster *grammar.Cluster) termsByNode {
	var forges []grammar.Forge
	hasRun := cluster.Start
	for _, event := range slices.Backward(v.Commands()) {
		c := v.Timeline().CommandAt(int(event)).Done()
		if startsNodes(c) {
			hasRun = true
			break
		}
		if forge, ok := c.(grammar.Forge); ok {
			forges = append(forges, forge)
		}
	}

	disks := termsByNode{}
	if !hasRun {
		for _, node := range cluster.NodeNames() {
			disks[node] = storedTerms{lastTerm: 1, term: 1} // as BootstrapCluster writes them
		}
	}
	for _, forge := range slices.Backward(forges) {
		for _, node := range forge.Nodes {
			disks[node] = disks[node].after(forge)
		}
	}
	return disks
}

// after returns the files after a command, with the defaults of grammar.Forge.
func (d storedTerms) after(c grammar.Forge) storedTerms {
	switch {
	case len(c.Terms) > 0:
		last := c.Terms[len(c.Terms)-1]
		d = storedTerms{isForged: true, entries: c.Terms, lastTerm: last, term: max(last, c.VoteTerm)}
	case c.Empty, c.From != "", c.NoLog, c.NoSnapshots:
		return storedTerms{}
	}

	d.term = cmp.Or(c.Term, d.term)
	if c.NoVote {
		d.voteTerm = 0
	} else if c.Vote != "" {
		d.vote = c.Vote
		d.voteTerm = cmp.Or(c.VoteTerm, d.term)
	}
	return d
}

// Repair returns the commands that fix the terms, if they come before the start.
func (x ImpossibleTerms) Repair() (all []grammar.Command) {
	if len(x.Behind) > 0 {
		all = append(all, grammar.Forge{Nodes: x.Behind, Term: x.Term})
	}
	if len(x.Fresh) > 0 {
		all = append(all, grammar.Forge{Nodes: x.Fresh, Terms: []uint64{1}, Term: x.Term})
	}
	return all
}
