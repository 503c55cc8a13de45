package narrate

import (
	"strconv"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// votesNeeded is the size of a majority.
func votesNeeded(b facts.Ballot) string { return strconv.Itoa(b.Needs()) }

// voteShare is "2 of 3".
func voteShare(b facts.Ballot) string { return outOf(b.Count(facts.Granted), len(b.Votes)) }

// grantedBy names the nodes that voted for the candidate.
func grantedBy(b facts.Ballot) string {
	peers := b.Peers(facts.Granted)
	switch {
	case len(peers) == 0:
		return "its own"
	case len(peers) == b.Count(facts.Granted):
		return possessive(peers)
	}
	return "its own and " + possessive(peers)
}

func possessive(names []string) string {
	var out []string
	for _, n := range names {
		out = append(out, n+"'s")
	}
	return List(out)
}

func leaderWords(v replay.View, node string) string {
	return node + " leads in term " + itoa(v.Node(node).Term)
}

// becomesCandidate includes the term that the node campaigns for.
func becomesCandidate(v replay.View, node string) string {
	text := node + " becomes candidate"
	if e := v.Newest(catalog.Election, node); facts.IsOpen(e) {
		text += " for " + e.Subject()
	}
	return text
}

// metaLabel parses the label of a write of the term or the vote. It calls a node that has its own vote "itself".
func metaLabel(m replay.MachineView) catalog.Label {
	label := catalog.ParseLabel(m.Label())
	if label.Text == m.Node() {
		label.Text = "itself"
	}
	return label
}

// metaWords names what a write of the term or the vote contains.
func metaWords(v replay.View, m replay.MachineView) string {
	switch label := metaLabel(m); label.Form {
	case catalog.LabelVoteFor:
		return "the candidate it votes for (" + clipLabel(label.Text) + ")"
	case catalog.LabelVoteTerm:
		return savedWords(m)
	case catalog.LabelTerm:
		was := facts.ViewBefore(v, m).Node(m.Node()).Term
		if was == 0 || was == label.Term { // raft writes an unchanged term at a start and after a pre-vote
			return "its term " + itoa(label.Term)
		}
		return "its new term " + itoa(label.Term)
	}
	return clipLabel(m.Label())
}

// diskVote returns the candidate that the voter's disk names. If the disk names one, raft decides
// without comparing logs.
func diskVote(vote replay.MachineView) (who string, ok bool) {
	r := facts.RejectionOf(vote)
	who, ok = r.Text, r.Cause == catalog.RejectVoted && r.Text != "" // old recordings do not name it
	if _, to := endsOf(vote); who == to {
		who = "itself"
	}
	return clipLabel(who), ok
}

// CachedLastEntry returns the last entry in raft's cache. Raft votes by that, not by what is on disk.
func CachedLastEntry(n replay.NodeState) (index, term uint64) {
	if n.RaftLast != 0 {
		return n.RaftLast, n.RaftLastTerm
	}
	return n.Last, n.LastTerm
}

// denialOf says why a voter has denied its vote.
func denialOf(v replay.View, vote replay.MachineView, voter nodeReference, tense tense) string {
	from, to := endsOf(vote)
	reason := vote.Text(catalog.AttrReason)
	then := v.Timeline().AtTime(vote.Since()) // the sender learns of it later
	last, lastTerm := CachedLastEntry(then.Node(to))
	if who, ok := diskVote(vote); ok {
		return voter.its + " disk says that it voted for " + who + " in that term"
	}

	ends := tense(" ends with ", " ended with ")
	switch r := catalog.ParseRejection(reason); {
	case r.Cause == catalog.RejectHasLeader:
		switch r.Text {
		case "":
			return voter.it + tense(" still knows a leader", " still knew a leader")
		case to:
			return voter.it + tense(" is leader itself", " was the leader itself")
		}
		return voter.it + tense(" still follows ", " still followed ") + clipLabel(nameOfID(v.Timeline(), r.Text))
	case r.Cause == catalog.RejectLastTerm && lastTerm > vote.Number(catalog.AttrLastTerm):
		return voter.its + " log" + ends + "an entry of term " + itoa(lastTerm) + ", " + from + "'s with one of the older term " + itoa(vote.Number(catalog.AttrLastTerm))
	case r.Cause == catalog.RejectLastIndex && last > vote.Number(catalog.AttrLastIndex):
		return voter.its + tense(" log reaches", " log reached") + " entry " + itoa(last) + ", " + from + "'s" + ends + "entry " + itoa(vote.Number(catalog.AttrLastIndex))
	case r.Cause == catalog.RejectOlderTerm:
		return voter.it + tense(" is in term ", " was in term ") + itoa(r.Term) + " already"
	case r.Cause == catalog.RejectStoreFailed:
		why := colonReason(r.Text)
		if write := newestEffect(v, vote, catalog.Meta, catalog.Persists); write.Known() && write.DoneAnyway() {
			return voter.it + tense(" has written ", " wrote ") + savedWords(write) + writeMedium(v, write).toIts() + tense(butError, ", but got an error") + why
		}
		return voter.it + tense(" must not vote, because it cannot", " could not") + " write its vote to its disk" + why
	case r.Cause == catalog.RejectNotMember:
		return from + " is not in configuration"
	case r.Cause == catalog.RejectNotVoter:
		return from + " is not a voter"
	case reason == "":
		return "the events do not say why"
	}
	return clipReason(reason)
}
