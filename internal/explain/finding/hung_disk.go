package finding

import (
	"raftscope/replay/rules"
)

var hungDisk = Finding{
	Name:  "hung-disk",
	Title: "A leader whose disk hangs is never replaced",
	Rules: []string{rules.WriteCommits},
	Place: inDispatchLogs,
	Cause: "A leader writes to its log in its main loop, without a timeout (raft.go, dispatchLogs). Other goroutines send " +
		"the heartbeats. If its disk hangs, it answers no client, and nobody starts an election.",
	explains: (*scene).leaderHangs,
}

// leaderHangs reports whether a leader that makes no progress is waiting for its own disk.
func (s *scene) leaderHangs() bool {
	return s.breaks(rules.WriteCommits) && s.Hung(s.culprit()).Known() ||
		s.breaks(rules.FollowerCatchesUp) && s.Hung(s.leader()).Known()
}
