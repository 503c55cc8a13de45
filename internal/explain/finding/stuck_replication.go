package finding

import (
	"raftscope/replay/rules"
)

var stuckReplication = Finding{
	Name:  "stuck-replication",
	Title: "A leader never sends entries to a healthy follower again",
	Rules: []string{rules.FollowerCatchesUp},
	Place: "replication.go, pipelineDecode",
	Cause: "After a follower refuses entries once, it may never get any again from this leader. Both ends of the pipeline " +
		"wait for each other (replication.go, pipelineDecode and pipelineSend). Heartbeats continue, so no election " +
		"ends this.",
	explains: (*scene).isPipelineStuck,
}

// isPipelineStuck reports whether the leader's pipeline to a follower that is behind has deadlocked.
func (s *scene) isPipelineStuck() bool {
	w, ok := s.Waits(s.culprit())
	return s.breaks(rules.FollowerCatchesUp) && ok && w.Stuck && w.Leader == s.leader()
}
