package random

import (
	"math/rand/v2"
	"slices"

	"raftscope/replay/election"
	"raftscope/replay/grammar"
)

// forgedHistory invents what a cluster did before a trial. It only takes the steps of figure 2 in the raft paper, so every state that it
// reaches is one that raft can reach. Arbitrary logs would break the rules without any bug in raft.
type forgedHistory struct {
	nodes  []forgedNode
	voters int    // the first nodes vote
	term   uint64 // the highest so far
	leader int    // of that term; -1 if there is none
	commit int    // the leader's commit index
}

// forgedNode is what a node has on its disk, and what it knows to be committed.
type forgedNode struct {
	name     string
	log      []uint64 // the term of each entry, from index 1
	term     uint64
	vote     string
	voteTerm uint64
	commit   int
}

// newForgedHistory returns a cluster in term 1, whose members all have the first configuration.
func newForgedHistory(members []string, voters int) *forgedHistory {
	p := &forgedHistory{voters: voters, term: 1, leader: -1}
	for _, name := range members {
		p.nodes = append(p.nodes, forgedNode{name: name, term: 1, log: []uint64{1}})
	}
	return p
}

// campaign lets a candidate ask some voters for their votes, in a new term. It reports whether the candidate wins.
func (p *forgedHistory) campaign(candidate int, asked ...int) bool {
	p.term++
	p.leader = -1
	c, votes := &p.nodes[candidate], 0
	for i := range p.voters {
		if n := &p.nodes[i]; i == candidate || slices.Contains(asked, i) {
			n.term = p.term
			if !n.isAheadOf(c) {
				n.vote, n.voteTerm = c.name, p.term
				votes++
			}
		}
	}
	if votes >= election.Majority(p.voters) {
		p.leader, p.commit = candidate, c.commit
	}
	return p.leader >= 0
}

// isAheadOf reports whether the node's log is more up to date than the other's (raft paper, section 5.4.1).
func (n *forgedNode) isAheadOf(other *forgedNode) bool {
	mine, theirs := n.log[len(n.log)-1], other.log[len(other.log)-1]
	return mine > theirs || mine == theirs && len(n.log) > len(other.log)
}

// write appends entries to the leader's log.
func (p *forgedHistory) write(entries int) {
	l := &p.nodes[p.leader]
	l.log = append(l.log, slices.Repeat([]uint64{p.term}, entries)...)
	p.advanceCommit()
}

// send replicates the leader's log up to an index.
func (p *forgedHistory) send(index, to int) {
	n, sent := &p.nodes[to], p.nodes[p.leader].log[:index]
	if !n.has(sent) {
		n.log = slices.Clone(sent)
	}
	n.term, n.commit = p.term, max(n.commit, min(p.commit, index))
	p.advanceCommit()
}

// has reports whether the node's log begins with these entries.
func (n *forgedNode) has(entries []uint64) bool {
	return len(n.log) >= len(entries) && slices.Equal(n.log[:len(entries)], entries)
}

// advanceCommit commits the last entry of the leader's own term that a majority has (raft paper, section 5.4.2).
func (p *forgedHistory) advanceCommit() {
	l := &p.nodes[p.leader]
	for index := len(l.log); index > p.commit && l.log[index-1] == p.term; index-- {
		copies := 0
		for i := range p.voters {
			if p.nodes[i].has(l.log[:index]) {
				copies++
			}
		}
		if copies >= election.Majority(p.voters) {
			p.commit, l.commit = index, index
		}
	}
}

// electPartialLeaders elects leaders that reach only some followers, with only some of their entries. A leader writes up to burst entries
// at once.
func (p *forgedHistory) electPartialLeaders(rnd *rand.Rand, leaders, burst int) {
	some := func() (nodes []int) {
		for i := range p.nodes {
			if rnd.IntN(3) > 0 {
				nodes = append(nodes, i)
			}
		}
		return nodes
	}
	for range leaders {
		for !p.campaign(rnd.IntN(p.voters), some()...) { // the node with the best log can always win
		}
		p.write(1 + rnd.IntN(burst))
		for range rnd.IntN(3) {
			last := len(p.nodes[p.leader].log)
			for _, follower := range some() {
				p.send(max(1, last-rnd.IntN(2)*rnd.IntN(burst+1)), follower)
			}
			p.write(rnd.IntN(burst + 1))
		}
	}
}

// forge returns the command that writes the node's files. With snapshots, it may have one of entries that it knows to be committed,
// and have removed some or all of these from its log.
func (n *forgedNode) forge(rnd *rand.Rand, snapshots bool) grammar.Forge {
	f := grammar.Forge{Nodes: []string{n.name}, Terms: n.log, Term: n.term, Vote: n.vote, VoteTerm: n.voteTerm}
	if snapshots && n.commit > 1 && rnd.IntN(3) > 0 {
		f.Snapshot = 2 + rnd.Uint64N(uint64(n.commit)-1)
		f.FirstIndex = []uint64{0, 2 + rnd.Uint64N(f.Snapshot), f.Snapshot + 1}[rnd.IntN(3)]
	}
	return f
}
