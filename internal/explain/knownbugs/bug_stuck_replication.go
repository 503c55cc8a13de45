package knownbugs

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var stuckReplication = RaftBug{
	Name:  "stuck-replication",
	Title: "A leader never sends entries to a healthy follower again",
	Rules: []string{rules.FollowerCatchesUp},
	Place: "replication.go, pipelineDecode",
	Cause: "After a follower refuses entries once, it may never get any again from this leader. Both ends of the pipeline " +
		"wait for each other (replication.go, pipelineDecode and pipelineSend). Heartbeats continue, so no election " +
		"ends this.",
	explains: (*violationContext).isPipelineStuck,
}

// isPipelineStuck reports whether the leader's pipeline to a follower that is behind has deadlocked, after a request
// without success. Only then does raft stop reading the answers.
func (s *violationContext) isPipelineStuck() bool {
	w, ok := s.Waits(s.culprit)
	if !s.breaksRule(rules.FollowerCatchesUp) || !ok || !w.Stuck || w.Leader != s.leader {
		return false
	}
	replication := s.Of(w.Replication)
	if facts.CauseAs(s.View, replication, catalog.Blocks).Known() { // a refusal
		return true
	}
	opened, _ := lastEntered(replication, catalog.Pipelining)
	for request := range newestFirst(s.View, catalog.AppendRPC, w.Leader) {
		if request.BornEvent() < opened {
			break
		}
		if _, to, _ := request.Ends(); to == s.culprit && request.StateName() == catalog.Failed {
			return true
		}
	}
	return false
}
