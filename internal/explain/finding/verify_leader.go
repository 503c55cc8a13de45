package finding

import (
	"raftscope/replay"
	"raftscope/sm/catalog"
)

var lateAnswer = Finding{
	Name:  "late-answer",
	Title: "VerifyLeader trusts old answers, so a replaced leader serves a read",
	Rules: []string{HistoryRule},
	Place: "replication.go, notifyAll",
	Cause: "VerifyLeader counts every answer that arrives after the call, even if the request was sent before it (replication.go, " +
		"notifyAll). If such an answer is late, or the leader's process pauses, a successor may have committed writes meanwhile. " +
		"The read misses them. Ongaro's dissertation asks for a new round of heartbeats (section 6.4).",
	explains: func(s *scene) bool {
		voters, nonvoters, quorum := s.stillFollowing()
		return voters+nonvoters < quorum
	},
}

var nonvoterRead = Finding{
	Name:  "nonvoter-read",
	Title: "VerifyLeader counts non-voters, so a replaced leader serves a read",
	Rules: []string{HistoryRule},
	Place: "raft.go, verifyLeader",
	Cause: "VerifyLeader needs as many answers as a majority of the voters, but it also asks and counts the non-voters (raft.go, " +
		"verifyLeader). A leader that reaches only non-voters serves reads until its lease expires, even if it has a successor. " +
		"With the default timeouts, the lease usually expires before an election. A leadership transfer does not wait for that.",
	explains: func(s *scene) bool {
		voters, nonvoters, quorum := s.stillFollowing()
		return voters < quorum && voters+nonvoters >= quorum
	},
}

// stillFollowing is about a wrong read that VerifyLeader has confirmed. It counts the members that
// could honestly confirm the leader when the read began, including the leader. For other
// violations, all results are 0.
func (s *scene) stillFollowing() (voters, nonvoters, quorum int) {
	if !s.breaks(HistoryRule, catalog.RuleOneServer) || len(s.Violation.Machines) == 0 {
		return 0, 0, 0
	}
	read := s.Machine(s.Violation.Machines[0])
	if !is(read, catalog.Read) && !is(read, catalog.Exec) || read.Text(catalog.AttrPath) != catalog.PathVerify {
		return 0, 0, 0
	}
	v, leader := s.before(read), read.Node()
	members, _ := v.Members(leader)
	if members == nil {
		return 0, 0, 0
	}
	return following(v, leader, members.Voters), following(v, leader, members.Others), v.Quorum(leader).Needs()
}

// following counts the nodes that run, can answer a leader, and know of no later term.
func following(v replay.View, leader string, nodes []string) (count int) {
	for _, name := range nodes {
		if n := v.Node(name); n.Up && n.Term <= v.Node(leader).Term && !v.IsCut(leader, name) && !v.IsCut(name, leader) {
			count++
		}
	}
	return count
}
