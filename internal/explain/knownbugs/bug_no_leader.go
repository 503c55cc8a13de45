package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var unknownCandidate = RaftBug{
	Name:  "unknown-candidate",
	Title: "A healthy majority elects nobody if one voter has missed a membership change",
	Rules: []string{rules.LeaderExists},
	Place: "raft.go, requestVote",
	Cause: "A node only votes for servers that are voters in its own configuration (raft.go, requestPreVote and requestVote). " +
		"If it was away while a server was added, it refuses that server, and cannot win itself. The check is deliberate: it " +
		"keeps removed servers from disrupting the cluster. But in Ongaro's dissertation, a server also votes " +
		"for candidates outside its configuration, to keep the cluster available (section 4.1).",
	explains: func(s *violationContext) bool { return s.anyCandidate(s.isUnknownToVoter) },
}

var stuckRemoval = RaftBug{
	Name:  "stuck-removal",
	Title: "A leader that fails to remove itself can leave the cluster without any",
	Rules: []string{rules.LeaderExists},
	Place: "raft.go, runFollower",
	Cause: "A node stops campaigning as soon as its own removal or demotion is in its log (raft.go, runFollower). If the " +
		"others lack that entry and need its vote, nobody can win. That takes two voters, or an even number with some " +
		"of them down. Restarts do not help. The check is meant to keep non-voters from campaigning. But in " +
		"Ongaro's dissertation, the node campaigns until the change is committed (section 4.2.2).",
	explains: func(s *violationContext) bool { return s.anyCandidate(s.isHalfRemoved) },
}

var rememberedLeader = RaftBug{
	Name:  "remembered-leader",
	Title: "After a late transfer, a candidate refuses all votes because of a leader that is gone",
	Rules: []string{rules.LeaderExists},
	Place: "raft.go, appendEntries",
	Cause: "The target of a transfer stays a candidate when it gets a heartbeat, but it remembers the sender as its leader " +
		"(raft.go, appendEntries). A candidate has no timer that forgets a leader, and a node that knows one refuses all " +
		"others (raft.go, requestPreVote). If its own log is too short to win, and its vote is needed, nobody leads. " +
		"Pre-votes raise no term, so nothing makes it a follower.",
	explains: func(s *violationContext) bool { return s.anyCandidate(s.isRefusedForOldLeader) },
}

// anyCandidate reports whether nobody leads because a healthy node that has the log to win is hindered in some way.
// That explains nothing if raft could elect another one.
func (s *violationContext) anyCandidate(hindered func(node string) bool) bool {
	return s.breaksRule(rules.LeaderExists) && slices.ContainsFunc(s.nodes, func(node string) bool {
		// Each vote that a node grants restarts its timer, so it may never campaign itself.
		couldLead := func(rival string) bool { return s.isElectable(rival) && !s.backs(rival, node) }
		return s.Quorum(node).Majority(func(voter string) bool { return s.supports(voter, node) }) && hindered(node) &&
			!slices.ContainsFunc(s.nodes, couldLead)
	})
}

// supports reports whether a voter is healthy, and its log is not newer than a node's.
func (s *violationContext) supports(voter, node string) bool {
	return slices.Contains(s.nodes, voter) && s.Quorum(node).UpToDate(voter)
}

// knows reports whether the configuration in a voter's log and snapshot lets it vote for a candidate. An empty one does.
func (s *violationContext) knows(voter, candidate string) bool {
	members, _ := s.Members(voter)
	return members == nil || election.Config{Voters: members.Voters}.Admits(candidate)
}

// isElectable reports whether a node can win by raft's own rules.
func (s *violationContext) isElectable(node string) bool {
	members, _ := s.Members(node)
	return members != nil && s.Quorum(node).CanWin(func(voter string) bool {
		return s.supports(voter, node) && s.knows(voter, node) && !s.remembersOther(voter, node)
	})
}

// lastAnswer returns the newest request of a candidate that a voter has answered, or the zero view.
func (s *violationContext) lastAnswer(voter, candidate string) replay.MachineView {
	for vote := range newestFirst(s.View, catalog.Vote, voter) {
		if from, _, _ := vote.Ends(); from == candidate && !vote.Open() {
			return vote
		}
	}
	return replay.MachineView{}
}

// backs reports whether a voter has lately granted a candidate's last request, and that was no pre-vote.
func (s *violationContext) backs(voter, candidate string) bool {
	vote := s.lastAnswer(voter, candidate)
	return vote.Known() && s.isRecent(vote) && vote.StateName() == catalog.Done && !facts.IsPreVote(vote)
}

// isUnknownToVoter reports whether a candidate lacks a majority because of voters that refuse it for not being a voter.
// A voter that has stored the change has not missed it. If it refuses anyway, that is another bug.
func (s *violationContext) isUnknownToVoter(candidate string) bool {
	return s.losesBy(candidate, func(voter string, why catalog.Rejection) bool {
		isStranger := why.Cause == catalog.RejectNotMember || why.Cause == catalog.RejectNotVoter
		return isStranger && !s.knows(voter, candidate)
	})
}

// isRefusedForOldLeader reports whether a candidate lacks a majority because of voters that remember another leader from a transfer.
func (s *violationContext) isRefusedForOldLeader(candidate string) bool {
	return s.losesBy(candidate, func(voter string, why catalog.Rejection) bool {
		return why.Cause == catalog.RejectHasLeader && s.remembersOther(voter, candidate)
	})
}

// losesBy reports whether a candidate lacks a majority without the voters whose last answer is a certain refusal.
func (s *violationContext) losesBy(candidate string, counts func(voter string, why catalog.Rejection) bool) bool {
	q := s.Quorum(candidate)
	return q.HasVote() && !q.Majority(func(voter string) bool {
		vote := s.lastAnswer(voter, candidate)
		refuses := vote.Known() && counts(voter, facts.RejectionOf(vote))
		return s.supports(voter, candidate) && !refuses
	})
}

// remembersOther reports whether a voter has been a candidate since a TimeoutNow, and has learned of a leader during that first
// campaign. It still votes for that leader, and for itself.
func (s *violationContext) remembersOther(voter, candidate string) bool {
	now := s.Node(voter)
	if voter == candidate || now.Role != catalog.Candidate || now.Leader == "" || now.Leader == candidate {
		return false
	}
	since, _ := lastEntered(s.Newest(catalog.Node, voter), catalog.Candidate)
	for election := range newestFirst(s.View, catalog.Election, voter) {
		if election.BornEvent() < since {
			break
		}
		if s.before(election).Node(voter).Leader == "" { // so it learned of the leader during this one
			return facts.IsKind(facts.CauseAs(s.View, election, catalog.Starts), catalog.TimeoutNow)
		}
	}
	return false
}

// isHalfRemoved reports whether a node does not campaign, after it has lost its vote by a change that it does not know to be
// committed, and no healthy voter has as good a log.
func (s *violationContext) isHalfRemoved(node string) bool {
	newest, committed := s.Members(node)
	if newest == nil || committed == nil || newest.Of(node) == replay.Voter || committed.Of(node) != replay.Voter || s.Node(node).Role != catalog.Follower {
		return false
	}
	return !slices.ContainsFunc(s.Voters(node), func(voter string) bool { return s.supports(voter, node) && s.Quorum(voter).UpToDate(node) })
}
