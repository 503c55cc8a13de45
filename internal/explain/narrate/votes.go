package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// describeVotes describes how nodes handle requests for their vote.
func (s *scene) describeVotes() {
	s.find(catalog.Vote, "", "", func(c *change) {
		c.described = true
		from, to := ends(c.m)
		call := causeIn(s.after, c.m, catalog.ArrivesAs)
		s.markChange(call)
		vote := "vote"
		if isPreVote(c.m) {
			vote = "pre-vote"
		}
		switch {
		case c.entered(catalog.Done):
			s.mark(catalog.Meta, to, catalog.Done)
			s.say(rankVote, s.whyGranted(c, vote), s.answerLost(c, call))
		case c.entered(catalog.Rejected):
			s.mark(catalog.Meta, to, catalog.Done)
			s.say(rankVote, to, " denies ", from, " the ", vote, " for term ", itoa(c.num(catalog.AttrTerm)), ": ", denialOf(s.after, c.m), s.answerLost(c, call))
		case c.entered(catalog.Failed):
			s.say(rankVote, to, " does not answer ", from, "'s ", vote, " request", because(c))
		case c.entered(catalog.Processing):
			s.describeVoteWrite(c, vote)
		default:
			s.say(rankArrived, from, "'s ", vote, " request for term ", itoa(c.num(catalog.AttrTerm)), " arrives at ", to, whyWaiting(s.after, to))
		}
	})
}

// answerLost says why the answer does not reach its sender, or that the sender no longer waits.
func (s *scene) answerLost(request *change, call replay.MachineView) string {
	c := s.changeOf(call)
	switch {
	case isCopy(request.m):
		return "; nobody waits for the answer to a second copy"
	case call.Known() && call.Interrupted():
		return ""
	case call.Known() && call.Abandoned():
		return "; " + call.Node() + " has gone down since it sent this, so nobody waits for the answer"
	case call.Known() && !call.Open() && (c == nil || len(c.moves) == 0):
		from, _ := ends(call)
		return "; " + from + " has given up waiting for this answer"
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
	if m.due == 0 && simulated(s.after) && c.num(catalog.AttrHeld) == 0 && c.text(catalog.AttrFault) == "" {
		_, to := ends(call)
		return " (the link back from " + to + " is cut: the answer will not arrive)"
	}
	return ""
}

// diskVote returns the candidate that the voter's disk names. If the disk names one, raft decides
// without comparing logs.
func diskVote(vote replay.MachineView) (who string, ok bool) {
	r := rejectionOf(vote)
	who, ok = r.Text, r.Cause == catalog.RejectVoted && r.Text != "" // old recordings do not name it
	if _, to := ends(vote); who == to {
		who = "itself"
	}
	return human.Clip(who, labelMax), ok
}

// whyGranted lists raft's conditions for a vote: no other leader (or a leadership transfer), no
// other vote in the term, and a candidate's log that is at least as up to date.
func (s *scene) whyGranted(c *change, vote string) string {
	from, to := ends(c.m)
	term := itoa(c.num(catalog.AttrTerm))
	_, twice := diskVote(c.m)
	if twice || s.logged(to, "duplicate requestVote from") {
		return to + "'s disk says that it voted for " + from + " in term " + term + ", so it says yes without comparing logs"
	}
	logs := ", and " + from + "'s log is at least as up to date as its own"
	n := s.before.Node(to)
	if index, of := remembered(n); index > 0 {
		theirs := "entry " + itoa(c.num(catalog.AttrLastIndex)) + " of term " + itoa(c.num(catalog.AttrLastTerm))
		if index == c.num(catalog.AttrLastIndex) && of == c.num(catalog.AttrLastTerm) {
			logs = ", and both logs end with " + theirs
		} else {
			logs = ", and " + from + "'s log ends with " + theirs + ", later than its own (entry " + itoa(index) + " of term " + itoa(of) + ")"
		}
		if n.RaftLast != 0 {
			logs += ". It uses what its raft remembers: its disk " + storeEnd(n)
		}
	}
	if vote == "pre-vote" {
		return to + " would vote for " + from + " in term " + term + ": it knows no other leader" + logs
	}
	return to + " votes for " + from + " in term " + term + ", now that its vote is on disk. " + noLeader(c, otherVote(s.after, to, from, c.num(catalog.AttrTerm))) + logs
}

// noLeader says why the voter may vote although it may know a leader, and continues with otherVote.
// Raft marks the request as a transfer after any TimeoutNow, also after one that the command elect sent.
func noLeader(c *change, otherVote string) string {
	if from, to := ends(c.m); c.num(catalog.AttrTransfer) != 0 {
		return from + " was told to campaign (TimeoutNow), so " + to + " may vote even if it knows a leader. " + human.Capital(otherVote)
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
			return "its disk no longer says that it voted for " + human.Clip(who, labelMax) + " in that term"
		}
	}
	return "it has given no other vote in that term"
}

// remembered returns the last entry in raft's cache. Raft votes by that, not by what is on disk.
func remembered(n replay.NodeState) (index, term uint64) {
	if n.RaftLast != 0 {
		return n.RaftLast, n.RaftLastTerm
	}
	return n.Last, n.LastTerm
}

func denialOf(v replay.View, vote replay.MachineView) string {
	from, to := ends(vote)
	reason := vote.Text(catalog.AttrReason)
	then := v.Timeline().AtTime(vote.Since()) // the sender learns of it later
	last, lastTerm := remembered(then.Node(to))
	if who, ok := diskVote(vote); ok {
		return to + "'s disk says that it voted for " + who + " in that term"
	}
	switch r := catalog.ParseRejection(reason); {
	case r.Cause == catalog.RejectHasLeader:
		switch r.Text {
		case "":
			return to + " still knows a leader"
		case to:
			return to + " is leader itself"
		}
		return to + " still follows " + human.Clip(nameOfID(v.Timeline(), r.Text), labelMax)
	case r.Cause == catalog.RejectLastTerm && lastTerm > vote.Number(catalog.AttrLastTerm):
		return to + "'s log ends with an entry of term " + itoa(lastTerm) + ", " + from + "'s with one of the older term " + itoa(vote.Number(catalog.AttrLastTerm))
	case r.Cause == catalog.RejectLastIndex && last > vote.Number(catalog.AttrLastIndex):
		return to + "'s log reaches entry " + itoa(last) + ", " + from + "'s ends with entry " + itoa(vote.Number(catalog.AttrLastIndex))
	case r.Cause == catalog.RejectOlderTerm:
		return to + " is in term " + itoa(r.Term) + " already"
	case r.Cause == catalog.RejectStoreFailed:
		why := diskError(r)
		if write := newest(v, vote, catalog.Meta, catalog.Persists); write.Known() && write.DoneAnyway() {
			return to + " has written " + savedWords(write) + " to its disk" + butError + why
		}
		return to + " must not vote, because it cannot write its vote to its disk" + why
	case r.Cause == catalog.RejectNotMember:
		return from + " is not in configuration"
	case r.Cause == catalog.RejectNotVoter:
		return from + " is not a voter"
	case reason == "":
		return "the events do not say why"
	}
	return human.Clip(reason, reasonMax)
}

func (s *scene) describeVoteWrite(c *change, vote string) {
	from, to := ends(c.m)
	meta := s.first(catalog.Meta, to, "")
	if meta == nil || !meta.born {
		s.say(rankArrived, to, " considers ", from, "'s ", vote, " request")
		return
	}
	meta.described = true
	s.markNoLeader(to)
	was, term := s.before.Node(to).Term, c.num(catalog.AttrTerm)
	if meta.m.Subject() == catalog.KeyCurrentTerm && slices.Contains(s.stepped, to) {
		s.say(rankArrived, to, writesWords(meta), "that term to its disk before it answers", s.withFault(meta, false))
		return
	}
	if meta.m.Subject() == catalog.KeyCurrentTerm && term > was {
		s.say(rankArrived, to, " handles ", from, "'s ", vote, " request: term ", itoa(term), " is new to ", to,
			", so it", writesWords(meta), "that term to its disk first", s.withFault(meta, false))
		return
	}
	s.say(rankArrived, to, " will grant ", from, "'s ", vote, " request once it has written ", metaWords(s.after, meta.m), " to its disk", s.withFault(meta, false))
}
