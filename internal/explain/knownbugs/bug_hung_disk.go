package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var hungDisk = RaftBug{
	Name:  "hung-disk",
	Title: "A leader whose disk hangs is never replaced",
	Rules: []string{rules.WriteCommits},
	Place: inDispatchLogs,
	Cause: "A leader writes to its log in its main loop, without a timeout (raft.go, dispatchLogs). Other goroutines send " +
		"the heartbeats. If its disk hangs, it answers no client, and nobody starts an election.",
	explains: (*violationContext).leaderHangs,
}

// leaderHangs reports whether a leader that makes no progress is waiting for its own disk, for entries or a backup.
func (s *violationContext) leaderHangs() bool {
	if s.breaksRule(rules.LeaderExists) {
		return slices.ContainsFunc(s.Roster(), s.hangsInShutdown)
	}
	// The violation only names an operation of the disk if that hangs. A disk that is just slow stops no leader.
	hangs := slices.ContainsFunc(s.Violation.Machines, func(id sm.ID) bool { return facts.IsDisk(s.Machine(id)) })
	forBackup := func(kind *sm.Kind) bool {
		m := s.Newest(kind, s.culprit)
		return s.isOverdue(m) && isFor(m, catalog.WhyBackup)
	}
	if !s.breaksRule(rules.WriteCommits) || !hangs {
		return false
	}
	// Raft's main loop stores entries, and it also stores and restores a backup (raft.go, restoreUserSnapshot).
	restoresBackup := forBackup(catalog.Snapshot) || forBackup(catalog.Restore)
	return s.Hung(s.culprit).Known() || restoresBackup
}

// hangsInShutdown reports whether a leader's Raft.Shutdown waits for its disk, while its heartbeats keep a healthy node from campaigning.
func (s *violationContext) hangsInShutdown(leader string) bool {
	follows := func(node string) bool { return s.Node(node).Leader == leader }
	n := s.Node(leader)
	stillLeads := n.Stopping && n.Role == catalog.Leader // Shutdown waits for the main loop, which ends the heartbeats
	return stillLeads && s.isOverdue(s.Newest(catalog.Append, leader)) && slices.ContainsFunc(s.nodes, follows)
}

// isOverdue reports whether an operation is still running after more time than the cluster's latencies explain.
func (s *violationContext) isOverdue(m replay.MachineView) bool {
	return facts.IsOpen(m) && s.Now()-m.Born() >= s.Overdue()
}
