package finding

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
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

// leaderHangs reports whether a leader that makes no progress is waiting for its own disk, for entries or a backup.
func (s *scene) leaderHangs() bool {
	hangs := func(leader string) bool {
		forBackup := func(m replay.MachineView) bool {
			return m.Known() && m.Open() && m.Text(catalog.AttrWhy) == catalog.WhyBackup
		}
		return s.Hung(leader).Known() || forBackup(s.Newest(catalog.Snapshot, leader)) || forBackup(s.Newest(catalog.Restore, leader))
	}
	// Raft.Shutdown waits for the disk too, and the heartbeats continue meanwhile.
	stopping := func(node string) bool {
		n, write := s.Node(node), s.Newest(catalog.Append, node)
		return n.Stopping && n.Role == catalog.Leader && write.Known() && write.Open()
	}
	return s.breaks(rules.LeaderExists) && slices.ContainsFunc(s.Roster(), stopping) ||
		s.breaks(rules.WriteCommits) && hangs(s.culprit()) || s.breaks(rules.FollowerCatchesUp) && hangs(s.leader())
}
