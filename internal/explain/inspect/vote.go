package inspect

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/sm/catalog"
)

var voteOrigins = [...]string{
	facts.NeverVoted:      "none",
	facts.VoteForged:      "as in its forged files",
	facts.VoteNotRecorded: narrate.NotRecorded,
	facts.VoteNotLoaded:   "not in this part of the run",
}

// vote adds the last vote that a node has given. If its disk says something else, it adds both keys.
func (in *inspector) vote(s facts.StoredVote) {
	switch {
	case s.Candidate == "":
		in.addText("vote", voteOrigins[s.Before])
	case s.GivenIn == 0:
		in.addText("voted for", s.Candidate)
	default:
		in.addText("voted for", s.Candidate+" in term "+Number(s.GivenIn).String())
	}
	if !s.IsTorn {
		return
	}

	term := Number(s.Term)
	in.add(Field{catalog.KeyLastVoteTerm, term}, textField(catalog.KeyLastVoteCand, cmp.Or(s.Candidate, voteOrigins[s.Before])))

	if cut, _ := facts.PowerCutNow(in.v, in.m.Node()); cut.ForgetsVote() {
		in.remark("Only the term of a newer vote is in its cache.")
	} else {
		in.remark("Only the term of a newer vote is on its disk.")
	}
	if s.Candidate != "" {
		in.remark("To raft, that is a vote for " + s.Candidate + " in term " + term.String() + ".")
	}
}
