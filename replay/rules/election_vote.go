package rules

import (
	"cmp"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// votesMax is how many votes of a node the rules remember.
const votesMax = 64

// castVote is a node's vote in a term.
type castVote struct {
	term    uint64
	who     string
	seq     uint64
	machine sm.ID
}

// voteRequest is a request for a node's vote.
type voteRequest struct {
	onlyMoves
	n    *node
	who  string
	term uint64
}

func (b *voteRequest) machineKind() *sm.Kind { return catalog.Vote }

// bornVote adds a request that arrived. Pre-votes do not count.
func (w *Watcher) bornVote(e *sm.Event) {
	route, ok := catalog.ParseRoute(e.Key)
	if label := catalog.ParseLabel(e.Text); ok && route.To == e.Node && label.Form == catalog.LabelTerm {
		w.machines[e.Machine] = &voteRequest{n: w.nodeOf(e.Node), who: route.From, term: label.Term}
	}
}

func (b *voteRequest) entered(w *Watcher, e *sm.Event, to machineState) {
	if to == stateDone {
		b.n.recordVote(w, b.who, b.term, e)
	}
	if to.finished() {
		delete(w.machines, e.Machine)
	}
}

// voteRecord is a vote on a disk. It takes two writes, and is no vote until both are done. Raft writes the term first,
// but a changed raft may begin with the candidate.
type voteRecord struct {
	term uint64
	who  string
}

// voteWrite is the write of one half of a voteRecord.
type voteWrite struct {
	onlyMoves
	n    *node
	term uint64
	who  string
}

func (s *voteWrite) machineKind() *sm.Kind { return catalog.Meta }

func (w *Watcher) bornMeta(e *sm.Event) {
	switch label := catalog.ParseLabel(e.Text); {
	case label.Form == catalog.LabelVoteTerm:
		w.machines[e.Machine] = &voteWrite{n: w.nodeOf(e.Node), term: label.Term}
	case label.Form == catalog.LabelVoteFor && label.Text != "":
		w.machines[e.Machine] = &voteWrite{n: w.nodeOf(e.Node), who: label.Text}
	}
}

func (s *voteWrite) entered(w *Watcher, e *sm.Event, to machineState) {
	if !to.finished() {
		return
	}
	delete(w.machines, e.Machine)
	n := s.n
	record := voteRecord{cmp.Or(s.term, n.halfVote.term), cmp.Or(s.who, n.halfVote.who)}
	n.halfVote = voteRecord{}
	// If events are missing, the halves may belong to different votes. So expect raft's order then, and ignore a record
	// below the node's term.
	switch {
	case to != stateDone || e.Life != n.life:
	case record.who == "", record.term == 0 && n.wholeLife:
		n.halfVote = record
	case record.term == 0, record.term < n.term && !n.wholeLife:
	case n.server && !n.campaigns: // raft stores an address, and the candidate may have taken over an old one of this server
	case record.who == n.name: // votes for others count when the node answers
		n.recordVote(w, record.who, record.term, e)
	}
}

// recordVote records a vote, and checks that it is the only one in its term.
func (n *node) recordVote(w *Watcher, who string, term uint64, e *sm.Event) {
	w.votedAfterCuts(n, term)
	for _, v := range n.votes {
		if v.term != term {
			continue
		}
		if v.who != who {
			w.newViolation(OneVote, "%s voted for %s in term %d, and then for %s in the same term", n.name, v.who, term, who).
				inTerm(term).event(v.seq, n).event(e.Seq, n).machine(v.machine, e.Machine).report()
		}
		return
	}
	if len(n.votes) >= votesMax {
		n.votes = n.votes[1:]
	}
	n.votes = append(n.votes, castVote{term, who, e.Seq, e.Machine})
}
