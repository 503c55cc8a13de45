package narrate

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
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
