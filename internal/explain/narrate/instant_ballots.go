package narrate

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeVoteRequests describes requests for votes as the candidate sees them. describeVotes
// has covered those that the receiver handled.
func (s *stepEvents) describeVoteRequests(kind *sm.Kind, vote string) {
	var sent []*machineChange
	s.describeEach(kind, "", "", func(c *machineChange) {
		switch {
		case c.done:
			s.say(rankVote, c.to, "'s ", vote, " reaches ", c.from, ballotProgress(s.after, c, kind))
		case c.entered(catalog.Rejected):
			s.say(rankVote, c.from, " learns that ", c.to, " denies it the ", vote, whyDenied(s.after, facts.EffectAs(s.after, c.m, catalog.ArrivesAs)), ballotProgress(s.after, c, kind))
		case c.failed:
			s.say(rankVote, s.unanswered(c, "its "+vote+" request"), meaningOfSilence(s.after, c))
		case c.born:
			sent = append(sent, c)
		default:
			s.describeUnderway(c)
		}
	})
	for len(sent) > 0 {
		node, others := sent[0].node, 1
		for !s.hasFault(sent[0]) && others < len(sent) && sent[others].node == node && !s.hasFault(sent[others]) {
			others++
		}
		s.describeVoteRequest(node, vote, sent[:others])
		sent = sent[others:]
	}
}

func (s *stepEvents) describeVoteRequest(from, vote string, requests []*machineChange) {
	peers, lost := receivers(s.after, requests...)
	term := requests[len(requests)-1].num(catalog.AttrTerm)
	text := from + " asks " + List(peers) + " for a " + vote + " in term " + itoa(term)
	isPreVote := requests[0].kind == catalog.PreVoteRPC
	if isPreVote {
		text = from + " asks " + List(peers) + " whether " + human.Pick(len(peers), "it", "they") + " would vote for " + from + " in term " + itoa(term) + " (pre-vote)"
	}
	if index, of := requests[0].num(catalog.AttrLastIndex), requests[0].num(catalog.AttrLastTerm); index > 0 && !isPreVote {
		text += " (its log ends with " + entryOf(of, index) + ")"
	}
	s.say(rankSent, text, lost, s.withFault(requests[0], false))
}

// receivers returns the peers that new messages of one node are for, and says which of the messages will be lost.
func receivers(v replay.View, sent ...*machineChange) (peers []string, loss string) {
	var lost []string
	for _, c := range sent {
		peers = addName(peers, c.to)
		if willBeLost(v, c) {
			lost = addName(lost, c.to)
		}
	}
	if facts.OptionsOf(v).Retransmits() {
		return peers, Around(", but the link from "+sent[0].node+" to ", List(lost), " is cut, so TCP will have to retransmit")
	}
	return peers, Around(", which will be dropped: the link from "+sent[0].node+" to ", List(lost), " is cut")
}

// willBeLost reports whether a new message meets a cut link. The simulated network gives such a
// message no arrival time. A held or faulty message has none either, but is not lost yet.
func willBeLost(v replay.View, c *machineChange) bool {
	return c.moves[0].due == 0 && v.IsCut(c.from, c.to) && c.num(catalog.AttrHeld) == 0 && c.text(catalog.AttrFault) == ""
}

// ballotProgress says how many votes the candidate has after this answer.
func ballotProgress(v replay.View, c *machineChange, kind *sm.Kind) string {
	e := facts.CauseAs(v, c.m, catalog.Asks)
	if !e.Known() {
		return ""
	}
	voting := kind == catalog.VoteRPC
	switch state := e.StateName(); {
	case state == catalog.Won:
		return "; it is already leader"
	case !e.Open():
		return "; too late, that election is over"
	case !voting && state == catalog.Voting:
		return "; it has a majority of pre-votes already"
	}
	b := facts.CountRound(v, e, kind)
	if b.IsLost() {
		return "; it can no longer get " + votesNeeded(b) + " of " + strconv.Itoa(len(b.Votes)) + " votes"
	}
	return "; it has " + voteShare(b) + " now and needs " + votesNeeded(b)
}

// meaningOfSilence says what a missing answer means for the election.
func meaningOfSilence(v replay.View, c *machineChange) string {
	switch e := facts.CauseAs(v, c.m, catalog.Asks); {
	case !e.Known():
		return ""
	case !e.Open():
		return "; it no longer matters: that election is over"
	case c.kind == catalog.PreVoteRPC && e.StateName() == catalog.Voting:
		return "; it has a majority of pre-votes already"
	}
	return "; that counts as a no"
}

func whyDenied(v replay.View, vote replay.MachineView) string {
	if !vote.Known() {
		return ""
	}
	return " (" + denialOf(v, vote, byName(vote.Node()), inPresent) + ")"
}
