package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var tornVote = RaftBug{
	Name:  "torn-vote",
	Title: "A crash in the middle of a vote elects a node that lacks committed entries",
	Rules: []string{rules.LeaderCompleteness, rules.AcknowledgedWrite, rules.StateMachineSafety},
	Place: "raft.go, persistVote",
	Cause: "A vote is two writes (raft.go, persistVote). A crash between them leaves the new term with an older term's " +
		"candidate. Raft then takes that candidate's next request for a duplicate and grants it, whatever its log " +
		"lacks.",
	explains: (*violationContext).electedByTornVote,
}

// electedByTornVote reports whether a leader that lacks an entry got a vote that its voter had never
// stored, and would have refused by its log.
func (s *violationContext) electedByTornVote() bool {
	leader := s.incompleteLeader()
	return s.electedBy(leader, func(vote replay.MachineView) bool {
		v := s.Timeline().At(facts.LastEvent(vote))
		return isTorn(v, vote) && !v.Quorum(leader.Node()).UpToDate(vote.Node())
	})
}

// incompleteLeader returns the life of a leader that lacks an entry, if the violation is that. Otherwise it returns the zero view.
func (s *violationContext) incompleteLeader() replay.MachineView {
	if leaders := s.lives; s.breaksRule(rules.LeaderCompleteness, rules.AcknowledgedWrite) && len(leaders) > 0 {
		return leaders[0]
	}
	return replay.MachineView{}
}

// electedBy reports whether a leader got a certain vote for its term. The leader may be the zero view.
func (s *violationContext) electedBy(leader replay.MachineView, is func(vote replay.MachineView) bool) bool {
	return leader.Known() && slices.ContainsFunc(s.votesFor(leader.Node(), leader.Number(catalog.AttrTerm)), is)
}

// votesFor returns the votes that a node was granted in a term.
func (s *violationContext) votesFor(leader string, term uint64) (all []replay.MachineView) {
	label := catalog.Label{Form: catalog.LabelTerm, Term: term}.String()
	for vote := range newestFirst(s.View, catalog.Vote, "") {
		if from, _, _ := vote.Ends(); from == leader && vote.Label() == label && vote.StateName() == catalog.Done {
			all = append(all, vote)
		}
	}
	return all
}

// isTorn reports whether a crash or a disk error has left a voter with the term of one vote, and the candidate of an earlier one.
func isTorn(v replay.View, vote replay.MachineView) bool {
	candidate, _, _ := vote.Ends()
	var torn, failed bool
	for write := range newestFirst(v, catalog.Meta, vote.Node()) {
		label := catalog.ParseLabel(write.Label())
		failed = failed || write.StateName() == catalog.Failed
		switch {
		case !isOnDisk(write) && !write.Abandoned():
		case label.Form == catalog.LabelVoteFor && torn && label.Text == candidate:
			return true
		case label.Form == catalog.LabelVoteFor && isOnDisk(write):
			return false
		case label.Form == catalog.LabelVoteTerm && !torn:
			if torn = label.Term == vote.Number(catalog.AttrTerm) && (failed || write.Life() < vote.Life()); !torn {
				return false
			}
		}
	}
	return torn // the candidate is from forged files
}
