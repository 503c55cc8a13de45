package finding

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var tornVote = Finding{
	Name:  "torn-vote",
	Title: "A crash in the middle of a vote elects a node that lacks committed entries",
	Rules: []string{rules.LeaderCompleteness, rules.AcknowledgedWrite, rules.StateMachineSafety},
	Place: "raft.go, persistVote",
	Cause: "A vote is two writes (raft.go, persistVote). A crash between them leaves the new term with an older term's " +
		"candidate. Raft then takes that candidate's next request for a duplicate and grants it, whatever its log " +
		"lacks.",
	explains: (*scene).electedByTornVote,
}

// electedByTornVote reports whether a leader that lacks an entry got a vote that its voter had never
// stored, and would have refused by its log.
func (s *scene) electedByTornVote() bool {
	leader := s.incompleteLeader()
	return s.electedBy(leader, func(vote replay.MachineView) bool {
		v := s.Timeline().At(int(lastEvent(vote)))
		return isTorn(v, vote.Node(), leader.Number(catalog.AttrTerm)) && !v.Quorum(leader.Node()).UpToDate(vote.Node())
	})
}

// incompleteLeader returns the life of a leader that lacks an entry, if the violation is that. Otherwise it returns the zero view.
func (s *scene) incompleteLeader() replay.MachineView {
	if leaders := s.involved(catalog.Node); s.breaks(rules.LeaderCompleteness, rules.AcknowledgedWrite) && len(leaders) > 0 {
		return leaders[0]
	}
	return replay.MachineView{}
}

// electedBy reports whether a leader got a certain vote for its term. The leader may be the zero view.
func (s *scene) electedBy(leader replay.MachineView, is func(vote replay.MachineView) bool) bool {
	return leader.Known() && slices.ContainsFunc(s.votesFor(leader.Node(), leader.Number(catalog.AttrTerm)), is)
}

// votesFor returns the votes that a node was granted in a term.
func (s *scene) votesFor(leader string, term uint64) (all []replay.MachineView) {
	label := catalog.Label{Form: catalog.LabelTerm, Term: term}.String()
	for vote := range newestFirst(s.View, catalog.Vote, "") {
		if from, _, _ := vote.Ends(); from == leader && vote.Label() == label && vote.StateName() == catalog.Done {
			all = append(all, vote)
		}
	}
	return all
}

// isTorn reports whether the last thing that a node stored of its vote is this term, without the
// candidate.
func isTorn(v replay.View, node string, term uint64) bool {
	for write := range newestFirst(v, catalog.Meta, node) {
		switch stored := write.StateName() == catalog.Done || write.DoneAnyway(); {
		case write.Subject() == catalog.KeyLastVoteCand && stored:
			return false
		case write.Subject() == catalog.KeyLastVoteTerm && (stored || write.Abandoned()):
			return catalog.ParseLabel(write.Label()) == catalog.Label{Form: catalog.LabelVoteTerm, Term: term}
		}
	}
	return false
}
