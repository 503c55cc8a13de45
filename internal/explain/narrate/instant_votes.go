package narrate

import (
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// describeVotes describes how nodes handle requests for their vote.
func (s *stepEvents) describeVotes() {
	s.describeEach(catalog.Vote, "", "", func(c *machineChange) {
		from, to := c.from, c.to
		call := s.markRequest(c)
		vote := "vote"
		if facts.IsPreVote(c.m) {
			vote = "pre-vote"
		}
		switch {
		case c.done:
			s.markDescribed(catalog.Meta, to, catalog.Done)
			s.say(rankVote, s.whyGranted(c), s.answerLost(c, call))
		case c.entered(catalog.Rejected):
			s.markDescribed(catalog.Meta, to, catalog.Done)
			s.say(rankVote, to, " denies ", from, " the ", vote, " for term ", c.digits(catalog.AttrTerm), ": ", denialOf(s.after, c.m, byName(to), inPresent),
				unlikePaper(s.after, c.m), s.answerLost(c, call))
		case c.failed:
			s.say(rankVote, to, " does not answer ", from, "'s ", vote, " request", failureReason(c))
		case c.entered(catalog.Processing):
			s.describeVoteWrite(c, vote)
		default:
			s.sayUnderway(from+"'s "+vote+" request for term "+c.digits(catalog.AttrTerm)+" arrives at "+to, whyWaiting(s.after, to))
		}
	})
}

// answerLost says why the answer does not reach its sender, or that the sender no longer waits.
func (s *stepEvents) answerLost(request *machineChange, call replay.MachineView) string {
	c := s.changeOf(call)
	switch {
	case isCopy(request.m):
		return "; nobody waits for the response to a second copy"
	case !call.Known(), call.Interrupted():
		return ""
	case call.Abandoned():
		return "; " + call.Node() + " has gone down since it sent this, so nobody waits for the response"
	case !call.Open() && (c == nil || len(c.moves) == 0):
		from, _ := endsOf(call)
		return "; " + from + " has given up waiting for this response"
	case c == nil:
		return ""
	}
	m, ok := c.moveTo(catalog.Answered)
	if !ok {
		return ""
	}
	if text := s.withFault(c, true); text != "" {
		return text
	}
	if m.due == 0 && s.after.IsCut(c.to, c.from) && c.num(catalog.AttrHeld) == 0 && c.text(catalog.AttrFault) == "" {
		if facts.OptionsOf(s.after).Retransmits() {
			return " (the link back from " + c.to + " is cut, so TCP will have to retransmit the response)"
		}
		return " (the link back from " + c.to + " is cut: the response will not arrive)"
	}
	return ""
}

// whyGranted lists raft's conditions for a vote: no other leader (or a leadership transfer), no
// other vote in the term, and a candidate's log that is at least as up to date.
func (s *stepEvents) whyGranted(c *machineChange) string {
	from, to := c.from, c.to
	term := c.digits(catalog.AttrTerm)
	_, twice := diskVote(c.m)
	if twice || s.logged(to, "duplicate requestVote from") {
		return to + "'s disk says that it voted for " + from + " in term " + term + ", so it says yes without comparing logs"
	}
	logs := ", and " + from + "'s log is at least as up to date as its own"
	n := s.before.Node(to)
	if index, of := CachedLastEntry(n); index > 0 {
		last, lastTerm := c.num(catalog.AttrLastIndex), c.num(catalog.AttrLastTerm)
		theirs := entryOf(lastTerm, last)
		if index == last && of == lastTerm {
			logs = ", and both logs end with " + theirs
		} else {
			logs = ", and " + from + "'s log ends with " + theirs + ", later than its own (" + entryOf(of, index) + ")"
		}
		if n.RaftLast != 0 {
			logs += ". It uses what its raft remembers: its disk " + storeEnd(n)
		}
	}
	if facts.IsPreVote(c.m) {
		return to + " would vote for " + from + " in term " + term + ": it knows no other leader" + logs
	}
	return to + " votes for " + from + " in term " + term + ", now that its vote is" + s.medium(c).inShort() + ". " + noLeader(c, otherVote(s.after, to, from, c.num(catalog.AttrTerm))) + logs
}

// noLeader says why the voter may vote although it may know a leader, and continues with otherVote.
// Raft marks the request as a transfer after any TimeoutNow, also after one that the command elect sent.
func noLeader(c *machineChange, otherVote string) string {
	if c.num(catalog.AttrTransfer) != 0 {
		return c.from + " was told to campaign (TimeoutNow), so " + c.to + " may vote even if it knows a leader. " + human.Capital(otherVote)
	}
	return "It knows no other leader, " + otherVote
}

// otherVote says that the node gave no other vote in the term. It also detects one that was lost
// from the disk, which is all that raft looks at.
func otherVote(v replay.View, node, candidate string, term uint64) string {
	const back = 16
	who := ""
	for m := range v.Recent(catalog.Meta, node, back) {
		label := catalog.ParseLabel(m.Label())
		if label.Form == catalog.LabelVoteFor && m.StateName() == catalog.Done {
			who = label.Text
		}
		if label.Form == catalog.LabelVoteTerm && label.Term == term && who != "" && who != candidate {
			if facts.DurabilityOf(v, m) == facts.Forgotten {
				return "a power cut has taken its vote for " + clipLabel(who) + " in that term"
			}
			return "its disk no longer says that it voted for " + clipLabel(who) + " in that term"
		}
	}
	return "it has given no other vote in that term"
}

func (s *stepEvents) describeVoteWrite(c *machineChange, vote string) {
	from, to := c.from, c.to
	meta := s.first(catalog.Meta, to, "")
	if meta == nil || !meta.born {
		s.say(rankDetail, to, " considers ", from, "'s ", vote, " request")
		return
	}
	meta.described = true
	s.markNoLeader(to)
	was, term := s.before.Node(to).Term, c.num(catalog.AttrTerm)
	switch isTerm, fault := meta.m.Subject() == catalog.KeyCurrentTerm, s.withFault(meta, false); {
	case isTerm && slices.Contains(s.stepped, to):
		s.say(rankArrived, to, writesWords(meta), "that term", s.medium(meta).toIts(), " before it answers", fault)
	case isTerm && term > was:
		s.say(rankArrived, to, " handles ", from, "'s ", vote, " request: term ", itoa(term), " is new to ", to,
			", so it", writesWords(meta), "that term", s.medium(meta).toIts(), " first", fault)
	default:
		s.say(rankArrived, to, " will grant ", from, "'s ", vote, " request once it has written ", metaWords(s.after, meta.m), s.medium(meta).toIts(), fault)
	}
}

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

// describeMeta describes writes of the term and the vote.
func (s *stepEvents) describeMeta(c *machineChange) {
	what := metaWords(s.after, c.m)
	if !c.done {
		switch {
		case c.failed:
			s.say(rankDiskDone, c.node, diskFailureWords(c, "write", "written", what+s.medium(c).toIts()), failureReason(c), withoutVote(s.after, c))
		case c.born:
			s.say(rankDiskBegun, c.node, writesWords(c), what, s.medium(c).toIts(), s.withFault(c, false))
		default:
			s.say(rankDiskBegun, s.diskBegins(c), "write ", what)
		}
		return
	}
	text := c.node + " has " + what + s.medium(c).inIts()
	cause := s.cause(c, catalog.Persists)
	if next := s.first(catalog.Meta, c.node, ""); next != nil && next.born {
		next.described = true
		why := ""
		if facts.IsKind(cause, catalog.Vote) {
			from, _ := endsOf(cause)
			why = ". Its response to " + from + " must wait"
		}
		s.say(rankDiskDone, text, " and", writesWords(next), metaWords(s.after, next.m), s.withFault(next, false), why)
		return
	}
	isOwnVote := facts.IsKind(cause, catalog.Election) && formOf(c.m) == catalog.LabelVoteFor
	switch {
	case !cause.Known() && formOf(c.m) == catalog.LabelTerm && !s.before.HasStarted(c.node) && s.changeOf(s.after.Newest(catalog.Restore, c.node)) == nil:
		if !s.after.Node(c.node).Up {
			return // the start failed: it cannot read its disk
		}
		s.say(rankLife, c.node, " is ready, in ", c.m.Label(), ", and ", awaitsLeader(s.after, c.node))
	case isOwnVote && !cause.Open():
		s.say(rankVote, c.node, " has its vote for itself", s.medium(c).inIts(), ", but too late: that election is over")
	case isOwnVote:
		b := facts.CountRound(s.after, cause, catalog.VoteRPC)
		s.say(rankVote, c.node, " has its vote for itself", s.medium(c).inIts(), ": it has ", voteShare(b), " votes and needs ", votesNeeded(b))
	default:
		s.say(rankDiskDone, text)
	}
}

// withoutVote says what a candidate does if it cannot write its own vote.
func withoutVote(v replay.View, c *machineChange) string {
	if cause := facts.CauseAs(v, c.m, catalog.Persists); !facts.IsKind(cause, catalog.Election) || c.m.Subject() == catalog.KeyCurrentTerm {
		return ""
	}
	if c.m.DoneAnyway() {
		return "; so raft gives up this election: " + c.node + " tries again after its election timeout"
	}
	return "; raft ignores all responses until its own vote is on disk: " + c.node + " tries again after its election timeout"
}
