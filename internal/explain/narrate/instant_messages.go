package narrate

import (
	"cmp"
	"slices"
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// describeMessages describes AppendEntries and heartbeats as their sender sees them.
func (s *stepEvents) describeMessages() {
	s.describeUnread()
	s.find(catalog.AppendRPC, "", "", s.describeMessage)
	s.find(catalog.Heartbeat, "", "", s.describeMessage)
}

// describeUnread describes the end of requests that have outlived their sender.
func (s *stepEvents) describeUnread() {
	for _, c := range s.changes {
		if !c.abandoned || c.described || !c.m.Outlives() {
			continue
		}
		c.described = true
		if c.m.StateName() == catalog.Answered {
			s.say(rankArrived, "nobody reads ", c.to, "'s response: ", c.from, " went down after it had sent the request")
		} else {
			s.say(rankArrived, OperationWords(s.after, c.m, false), " is gone, and ", c.to, " has not answered it")
		}
	}
}

func (s *stepEvents) describeMessage(c *machineChange) {
	switch {
	case c.done:
		c.described = true
		s.describeConfirmed(c)
	case c.failed:
		s.describeFailed(c)
	case c.born && c.entered(catalog.Answered): // quiet messages are recorded only once they matter
		c.described = true
		s.say(rankArrived, c.to, " answers ", messageWords(c.m), s.withFault(c, true))
	case c.born:
		s.describeSent(c)
	default:
		s.describeUnderway(c)
	}
}

// describeUnderway describes a request that has reached its receiver, or whose answer is in flight.
func (s *stepEvents) describeUnderway(c *machineChange) {
	c.described = true
	if c.entered(catalog.Delivered) {
		s.say(rankDetail, messageWords(c.m), " has reached ", c.to)
		return
	}
	s.sayUnderway(OperationWords(s.after, c.m, true)+" is in flight", s.withFault(c, true))
}

// sayUnderway says where a message is. That is a detail, unless something stops it there.
func (s *stepEvents) sayUnderway(where, obstacle string) {
	if obstacle == "" {
		s.say(rankDetail, where)
		return
	}
	s.say(rankArrived, where, obstacle)
}

// describeConfirmed describes an accepted request that does not lead to a commit.
func (s *stepEvents) describeConfirmed(c *machineChange) {
	from, to := c.from, c.to
	if c.kind == catalog.Heartbeat {
		follows := ""
		if s.leads(from) {
			follows = ": " + to + " still follows it"
		}
		s.say(rankArrived, from, " gets ", to, "'s response to its heartbeat", follows)
		return
	}
	first, last, ok := requestEntries(c.m)
	if !ok {
		s.say(rankArrived, from, " hears from ", to, " that their logs are equal up to ", previousEntry(s.after, c.m), byTerm(s.after, from, 1, c.num(catalog.AttrPrevIndex), to))
		return
	}
	text := to + " confirms to " + from + " that it has " + spanOn(s.after, c.m) + byTerm(s.after, from, first, last, to) + confirmedIn(s.after, from, to, last)
	counted := s.focus.indexIn(first, last)
	n, peers := len(s.after.Voters(from)), confirmed(s.after, from, counted)
	switch commit := s.after.Node(from).Commit; {
	case commit >= last:
		text += " too; " + from + " has committed " + pronoun(first, last) + " already"
	case commit >= counted:
		text += "; " + from + " has committed entry " + itoa(counted) + " already"
	case s.leads(from) && !slices.Contains(s.after.Voters(from), to):
		text += ", which does not count: it has no vote"
	case s.leads(from):
		have := len(countedVoters(s.after, from, peers))
		had := len(countedVoters(s.before, from, confirmed(s.before, from, counted)))
		if completes := had < have && have == election.Majority(n); completes {
			text += ", which makes a majority, " + outOf(have, n)
			if counted != last {
				text += ", for entry " + itoa(counted)
			}
		} else if len(weakCopiesAt(s.after, from, counted).Forgotten) > 0 {
			text += ": " + from + " counts " + outOf(have, n) + " for entry " + itoa(counted)
		} else {
			text += ": " + outOf(have, n) + " have entry " + itoa(counted)
		}
		if have < election.Majority(n) {
			text += ", " + strconv.Itoa(election.Majority(n)) + " are needed"
		} else {
			text += whyNoCommit(s.after, from, counted)
		}
	}
	s.say(rankArrived, text)
}

// whyNoCommit continues a sentence about an entry that a majority has, but that the leader has not committed.
func whyNoCommit(v replay.View, leader string, index uint64) string {
	busy := busyWith(v, leader)
	mayBreakRule := busy != "" && facts.IsTampered(v)
	if term, _ := facts.TermAt(v, leader, index); term > 0 && term < v.Node(leader).Term && !mayBreakRule {
		return ". That does not commit entry " + itoa(index) + ", because it is of the older term " + itoa(term)
	}
	return Around("; "+leader+" cannot commit while its main goroutine is ", busy, "")
}

func (c *machineChange) failure() string { return c.moves[len(c.moves)-1].reason }

// describeFailed describes messages without an answer. All requests on a pipeline fail together,
// because of the first.
func (s *stepEvents) describeFailed(c *machineChange) {
	from := c.from
	if c.kind == catalog.Heartbeat {
		c.described = true
		s.say(rankArrived, s.unanswered(c, "a heartbeat"))
		return
	}
	all := []*machineChange{}
	s.find(c.kind, c.node, catalog.Failed, func(o *machineChange) {
		if o.m.Subject() != c.m.Subject() {
			return
		}
		o.described = true
		if catalog.ParseFailure(o.failure()) != catalog.FailPipelineClosed && catalog.ParseFailure(c.failure()) == catalog.FailPipelineClosed {
			c = o
		}
		all = append(all, o)
	})
	var with []string
	for _, o := range all {
		if o != c {
			with = addName(with, payload(s.after, o.m))
		}
	}
	text := s.unanswered(c, payload(s.after, c.m))
	if len(with) > 0 {
		text += "; this ends the pipeline, which also carried " + List(with)
	}
	if s.leads(from) {
		text += triesAgain(s.after, from, c.to)
	}
	s.say(rankArrived, text)
}

// transportErrorMax is the length from which a real transport's error would lose its end in a row of the screen.
const transportErrorMax = 48

// unanswered says how far a message got before its sender gave up.
func (s *stepEvents) unanswered(c *machineChange, what string) string {
	from, to := c.from, c.to
	reason := clipReason(c.failure())
	if s.before.Records().AppTransport && len(reason) > transportErrorMax {
		reason = human.ErrorCause(reason)
	}
	text := from + " gets no response from " + to + " to " + what
	was := ""
	if m := s.before.Of(c.m.Machine); m.Known() {
		was = m.StateName()
	}
	if why := brokenConnection(s.after, c.m, reason, inPresent); why != "" {
		return text + ": " + why
	}
	text += Around(" (", reason, ")")
	switch was {
	case "sent":
		if s.after.Records().SimulatedNetwork {
			return text + ": " + s.whyMissing(c, "the message", false)
		}
	case "delivered":
		switch r := facts.EffectAs(s.after, c.m, catalog.ArrivesAs); {
		case r.Known() && r.Abandoned():
			return text + ": " + wentDown(r) + " before it answered"
		case r.Known() && !r.Open():
			return text + ": " + to + " did answer, but the response did not arrive"
		}
		text += ": " + to + " has the message, but has not answered it"
		text += Around(" and is ", busyWith(s.after, to), "")
	case "answered":
		return text + ": " + to + " did answer, but " + s.whyMissing(c, "the response", true)
	}
	return text
}

// describeSent describes new messages. Those with the same content share a clause.
func (s *stepEvents) describeSent(c *machineChange) {
	from := c.node
	var sent []*machineChange
	s.find(c.kind, from, catalog.Sent, func(o *machineChange) {
		if o.born && len(o.moves) == 1 && (o == c || s.areSentAlike(c, o)) {
			o.described = true
			sent = append(sent, o)
		}
	})
	c.described = true
	if len(sent) == 0 {
		return
	}

	peers, lost := receivers(s.after, sent...)
	cut := lost + s.blockedOnPipeline(c) + s.withFault(c, false)
	_, _, ok := requestEntries(c.m)
	switch {
	case c.kind == catalog.Heartbeat:
		s.say(rankSent, from, Around(", ", s.title(c), ","), " sends ", List(peers), " a heartbeat", cut)
	case !ok:
		s.describeEmptyAppend(c, peers, cut)
	default:
		how := s.howSent(c)
		if slices.ContainsFunc(sent, func(o *machineChange) bool { return s.howSent(o) != how }) {
			how = ""
		}
		prev := ""
		if p := c.num(catalog.AttrPrevIndex); p > 0 {
			prev = " (after " + entryOf(c.num(catalog.AttrPrevTerm), p) + ")"
		}
		s.say(rankSent, from, " sends ", spanOn(s.after, c.m), prev, " to ", List(peers), how, cut)
	}
}

// areSentAlike reports whether the words for one new message are true of another one from the same node.
func (s *stepEvents) areSentAlike(a, b *machineChange) bool {
	if a.m.Label() != b.m.Label() || s.hasFault(a) || s.hasFault(b) || s.blockedOnPipeline(a) != s.blockedOnPipeline(b) {
		return false
	}
	if _, _, hasEntries := requestEntries(a.m); hasEntries || a.kind == catalog.Heartbeat {
		return true
	}
	if s.isProbe(a) != s.isProbe(b) {
		return false
	}
	return !s.isProbe(a) || a.num(catalog.AttrPrevIndex) == b.num(catalog.AttrPrevIndex)
}

// howSent relates a new request with entries to the earlier ones to its peer. It may be empty.
func (s *stepEvents) howSent(c *machineChange) string {
	switch {
	case earlierFailures(s.after, c):
		return " again"
	case s.blockedOnPipeline(c) == "" && followsUnanswered(s.after, c.m):
		return " before the last response is back"
	}
	return ""
}

// title returns "leader of term 2" for the sender of a message. It is empty after a step-down, which raft's senders can outlast.
func (s *stepEvents) title(c *machineChange) string {
	if !s.leads(c.node) || s.after.Node(c.node).Term != c.num(catalog.AttrTerm) {
		return ""
	}
	return "leader of term " + c.digits(catalog.AttrTerm)
}

// isProbe reports whether a request without entries serves to compare the logs, and not to announce a commit.
func (s *stepEvents) isProbe(c *machineChange) bool {
	before := previousRequest(s.after, c.m)
	return c.num(catalog.AttrCommit) == 0 || !before.Known() || before.Number(catalog.AttrTerm) != c.num(catalog.AttrTerm)
}

func (s *stepEvents) describeEmptyAppend(c *machineChange, peers []string, cut string) {
	commit := c.num(catalog.AttrCommit)
	news := false
	for _, p := range peers {
		news = news || s.before.Node(p).Commit < commit
	}
	switch {
	case s.isProbe(c):
		s.say(rankSent, c.node, Around(", as ", s.title(c), ","), " asks ", List(peers), " without sending entries whether ",
			human.Pick(len(peers), "it has", "they have"), " entry ", c.digits(catalog.AttrPrevIndex), " of term ", c.digits(catalog.AttrPrevTerm), " too", cut)
	case news:
		s.say(rankSent, c.node, " tells ", List(peers), " that it has committed up to entry ", itoa(commit), ofTerm(s.after, c.node, commit, commit), cut)
	default:
		s.say(rankSent, c.node, " tells ", List(peers), " again, without entries, that it has committed up to entry ", itoa(commit), ofTerm(s.after, c.node, commit, commit), cut)
	}
}

// blockedOnPipeline says that a message cannot arrive, because an earlier one on its pipeline does not.
func (s *stepEvents) blockedOnPipeline(c *machineChange) string {
	before := previousRequest(s.after, c.m)
	if c.num(catalog.AttrPipelined) == 0 || !facts.IsOpen(before) || before.StateName() != catalog.Sent || before.Number(catalog.AttrPipelined) == 0 {
		return ""
	}
	d := before.Fault()
	switch {
	case d.Verb == catalog.FaultDropped || d.Verb == catalog.FaultFailed || d.Verb == catalog.FaultFails:
		return ", on a pipeline that has dropped the message before it: it will not arrive"
	case before.IsHeld() && !s.hasFault(c):
		return ", on a pipeline where the message before it is held: it waits too"
	}
	return ""
}

// whyMissing says why a message or its answer did not arrive.
func (s *stepEvents) whyMissing(c *machineChange, what string, answer bool) string {
	before := s.before.Of(c.m.Machine)
	var d catalog.Fault
	if answeredBefore(before, facts.SetAt(before, catalog.AttrFault)) == answer {
		d, _ = parseFault(s.before, before.Text(catalog.AttrFault))
	}
	by := d.By
	switch {
	case before.IsHeld():
		if freeze := frozenWords(s.after, c, answer, what); freeze != "" {
			return freeze
		}
		if by == "" {
			return what + " is held"
		}
		return by + " still holds " + what
	case d.Verb == catalog.FaultDropped:
		return orUser(by) + " dropped " + what
	case d.Verb == catalog.FaultFailed || d.Verb == catalog.FaultFails:
		return orUser(by) + " broke the connection that carries " + what
	case before.Due() > s.at, d.Verb == catalog.FaultDelayed:
		return what + " is still in flight"
	case answer:
		return what + " did not arrive"
	}
	return what + " never arrived"
}

// orUser is the rule that did something, or "the user".
func orUser(by string) string {
	return cmp.Or(by, "the user")
}

// earlierFailures reports whether the previous request had some of the same entries and failed.
func earlierFailures(v replay.View, c *machineChange) bool {
	m := previousRequest(v, c.m)
	if !facts.IsIn(m, catalog.Failed) {
		return false
	}
	first, last, ok := requestEntries(c.m)
	a, b, before := requestEntries(m)
	return ok && before && a <= last && first <= b
}
