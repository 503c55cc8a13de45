package narrate

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// electionFinding describes an attempt to become leader. If no election can succeed now, that matters
// more than the details of this one.
func electionFinding(v replay.View, m replay.MachineView) explainedHeadline {
	f := attemptFinding(v, m)
	if unelectableAfter(v, m) != "" {
		f.Why = whoCounts(v)
	}
	if !m.Open() {
		f.More = cmp.Or(aftermath(v, m), f.More)
		return f
	}
	if s, ok := facts.StalemateOf(v); ok {
		f.Text = NobodyCanWin(s)
	}
	return f
}

// unelectableAfter says why no node can be elected, if an election is the newest of its node.
func unelectableAfter(v replay.View, election replay.MachineView) string {
	switch {
	case v.Newest(catalog.Election, election.Node()).Machine != election.Machine:
		return ""
	case v.Timeline().Joined(): // many recordings end with the shutdown of all servers
		return unelectableSince(v, election)
	}
	return unelectable(v)
}

// aftermath returns the part of a finished election's headline that is about the present. It can be empty.
func aftermath(v replay.View, election replay.MachineView) string {
	if text := unelectableAfter(v, election); text != "" {
		return text
	}
	if election.StateName() == catalog.Won && v.Node(election.Node()).Role != catalog.Leader {
		return "It no longer leads."
	}
	return ""
}

func attemptFinding(v replay.View, m replay.MachineView) explainedHeadline {
	node, term := m.Node(), m.Subject()
	if m.Abandoned() {
		return newHeadline(wentDown(m) + " during its election of " + term)
	}
	b := facts.BallotOf(v, m)
	v, m = b.At, b.Election
	switch {
	case m.StateName() == catalog.Won:
		return newHeadline(node+" won the election of "+term+" in "+timeOf(m)+", with "+voteShare(b)+" votes",
			"A leader first adds a no-op entry to its log. It can commit older entries only together with one of its own term.")
	case m.StateName() == catalog.Lost && b.IsPreVote():
		return newHeadline(node+" gave up during its pre-vote", whyGivenUp(v, m))
	case m.StateName() == catalog.Lost:
		return newHeadline(node+" gave up its election of "+term, whyGivenUp(v, m))
	case !m.Open() && b.IsPreVote():
		f := newHeadline(node+" found no majority that would vote for it", firstDenial(v, b.FirstNo()))
		f.More = voteShare(b) + " said yes, and " + votesNeeded(b) + " are needed."
		return f
	case !m.Open():
		f := newHeadline(node+" did not win "+term+": it got "+voteShare(b)+" votes and needed "+votesNeeded(b), "It tries again in a new term.")
		if f.More = rivalOf(v, m); f.More != "" {
			f.Why += " Election timeouts are random, so two candidates rarely collide twice."
		}
		return f
	}
	f := campaign(v, m, b)
	if q := (majorityWords{facts.Confirmations(v, node)}); q.Needs-q.Known > len(q.Open) {
		f.Text = node + " wants to become leader, but " + q.absentFor("it") + "."
	}
	return f
}

// campaign describes an election that has not ended.
func campaign(v replay.View, m replay.MachineView, b facts.Ballot) explainedHeadline {
	node, term := m.Node(), m.Subject()
	f := explainedHeadline{Why: firstDenial(v, b.FirstNo())}
	switch {
	case b.IsPreVote():
		f.Text = node + " is asking whether the others would vote for it."
		f.More = voteShare(b) + " said yes, and " + votesNeeded(b) + " are needed."
		began := "It has heard from no leader for its HeartbeatTimeout."
		if facts.IsForcedTimeout(v, m) {
			began = "You made its timer expire."
		}
		f.Why = cmp.Or(f.Why, began+" If a majority would vote for it, it starts a real election, of "+term+".")
		return f
	case !slices.ContainsFunc(b.Votes, func(x facts.BallotVote) bool { return x.Request.Known() }):
		return newHeadline(node+" is voting for itself in "+term+butUser(facts.MainBlockerOf(v, node).Root), "It writes the term and its vote"+nodeMedium(v, node).toShort()+". Then it asks the others for their votes.")
	case b.IsLost():
		f.Text = node + " cannot win " + term + " anymore."
	default:
		f.Text = node + " is asking for votes in " + term + "."
	}
	f.More = "It has " + human.Plural(b.Count(facts.Granted), "vote") + " and needs " + votesNeeded(b) + "."
	f.Why = cmp.Or(f.Why, "Each node has one vote per term. It votes for the first candidate whose log is at least as up to date as its own.")
	return f
}

// firstDenial says why the first node refused to vote for a candidate, or "".
func firstDenial(v replay.View, vote replay.MachineView) string {
	if !vote.Known() {
		return ""
	}
	return vote.Node() + " " + voteWords(vote, inPast) + ". " + whyNoVote(v, vote)
}

// whyNoVote says why a node refused to vote: "It still follows n3."
func whyNoVote(v replay.View, vote replay.MachineView) string {
	from, _ := endsOf(vote)
	if who, ok := diskVote(vote); ok {
		return "Its disk had a vote for " + who + "." // after a crash, it may never have cast that vote
	}
	if facts.RejectionOf(vote).Cause == catalog.RejectNotMember {
		return Sentence(v, "it did not know "+from+" as a member")
	}
	return Sentence(v, denialOf(v, vote, byPronoun, inPast)+unlikePaper(v, vote))
}

// whyGivenUp says what a candidate learned when it gave up.
func whyGivenUp(v replay.View, m replay.MachineView) string {
	down, _ := facts.StepDownAfter(v, m.Node(), v.Timeline().EndOfInstant(m.BornEvent()))
	return Sentence(v, WhySteppedDown(down))
}

// rivalsBack limits the search for other candidates.
const rivalsBack = 16

// rivalOf names another candidate of the same term with its votes.
func rivalOf(v replay.View, m replay.MachineView) string {
	for other := range v.Recent(catalog.Election, "", rivalsBack) {
		if other.Node() != m.Node() && other.Subject() == m.Subject() && facts.RoundOf(other) == catalog.VoteRPC {
			return other.Node() + " got " + voteShare(facts.BallotOf(v, other)) + "."
		}
	}
	return ""
}

// voteFinding describes how a node handles a request for its vote.
func voteFinding(v replay.View, m replay.MachineView) explainedHeadline {
	from, to := endsOf(m)
	term := " in term " + itoa(m.Number(catalog.AttrTerm))
	switch {
	case m.Abandoned():
		return newHeadline(wentDown(m) + " before it had answered " + from)
	case m.Open() && facts.IsPreVote(m):
		return newHeadline(to + " is deciding whether it would vote for " + from + term)
	case m.Open():
		why := "It writes its vote to disk before it answers, so that it cannot vote twice in a term."
		if nodeMedium(v, to) == cacheMedium {
			why = "It only writes its vote to its cache, so after a power cut it can vote twice in a term."
		}
		return newHeadline(to+" is deciding whether to vote for "+from+term, why)
	}
	f := newHeadline(to + " " + voteWords(m, inPast) + term)
	if m.StateName() == catalog.Rejected {
		f.Why = whyNoVote(v, m)
		f.More = f.Why // a narrow screen has no other room for it
	}
	return f
}

// transferWaits describes a leadership transfer that is still running.
func transferWaits(v replay.View, m replay.MachineView, what string) explainedHeadline {
	node, to := m.Node(), "another node"
	if call := newestEffect(v, m, catalog.TimeoutNow, catalog.Sends); call.Known() {
		_, to = endsOf(call)
	}
	switch m.StateName() {
	case catalog.CatchingUp:
		return newHeadline(node+" is sending the next leader the entries that it lacks", "Meanwhile, "+node+" refuses writes. They are not stored, so clients can safely try again.")
	case catalog.Sent:
		return newHeadline(node+" has asked "+to+" to start an election", node+" still leads, but it refuses writes. It steps down when "+to+" asks for its vote.")
	}
	return queueFinding(v, what+" is", node, m.Since())
}
