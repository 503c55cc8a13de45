package knownbugs

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var lostRestore = RaftBug{
	Name:  "lost-restore",
	Title: "A restore that fails leaves the old leader with other data",
	Rules: []string{rules.StateMachineSafety},
	Place: "raft.go, restoreUserSnapshot",
	Cause: "A leader stores and loads a backup before any other node has it (raft.go, restoreUserSnapshot). If the next leader " +
		"lacks the backup, nothing undoes that. The old leader applies later entries to other data, or refuses them. It also " +
		"votes as if its log ended with the backup, which can lose confirmed writes. If its store keeps the backup " +
		"despite an error, the leader does not load it, but may send it to a follower. The doc comment of Restore " +
		"warns that the leader gets ahead of its followers, and says to use it only for disaster recovery.",
	explains: func(s *violationContext) bool {
		return s.differsByBackup() || s.isStuckAtBackup() || s.votedByBackup() || s.endsWithBackup()
	},
}

// differsByBackup reports whether two state machines differ, and only one of them comes from a backup.
func (s *violationContext) differsByBackup() bool {
	pair := s.comparedData()
	if pair == nil {
		return false
	}
	first, second := backups(pair[0].view, pair[0].node), backups(pair[1].view, pair[1].node)
	return s.isLost(first, second) || s.isLost(second, first)
}

// isStuckAtBackup reports whether a follower ignores or refuses entries because of a backup that its
// leader never had.
func (s *violationContext) isStuckAtBackup() bool {
	return s.breaksRule(rules.FollowerCatchesUp) && s.isLost(backups(s.View, s.culprit), backups(s.View, s.leader)) &&
		(s.culpritState.Snapshot >= s.Node(s.leader).Commit || s.refusesCovered())
}

// votedByBackup reports whether a leader that lacks an entry got the vote of a node that has it, but
// takes a lost backup with a higher index and an older term for the end of its log.
func (s *violationContext) votedByBackup() bool {
	return len(s.entries) > 0 && s.electedBy(s.incompleteLeader(), func(vote replay.MachineView) bool {
		term, _, _ := s.entries[0].Position()
		v := s.before(vote)
		n := v.Node(vote.Node())
		return copyOn(v, n.Name, s.entries[0]).Known() && n.Last == n.Snapshot && n.LastTerm < term && len(backups(v, n.Name)) > 0
	})
}

// endsWithBackup reports whether a node's raft takes its own backup for the last entry, although the
// snapshot of a leader that never had the backup has replaced it.
func (s *violationContext) endsWithBackup() bool {
	if !s.breaksRule(rules.CachedLastEntry) {
		return false
	}
	n := s.culpritState
	for m := range newestFirst(s.View, catalog.Snapshot, n.Name) {
		if m.Life() == n.Life && isFor(m, catalog.WhyBackup) {
			return m.Number(catalog.AttrIndex) == n.RaftLast && n.Snapshot < n.RaftLast && !slices.Contains(backups(s.View, n.Name), m.Machine)
		}
	}
	return false
}

// isLost reports whether the newest backup of one node is missing from those of another, and its leader cannot make up for that.
func (s *violationContext) isLost(own, others []*replay.Machine) bool {
	if len(own) == 0 || slices.Contains(others, own[0]) {
		return false
	}
	if s.Of(own[0]).Failed() { // its store has kept it anyway, so the leader sends a backup that it has never loaded
		return true
	}
	restorer := own[0].Node()
	return s.Leader() != restorer || s.Node(restorer).Term != s.Of(own[0]).Number(catalog.AttrTerm)
}

// backups returns the snapshots of the backups in the past of a node's data, newest first.
func backups(v replay.View, node string) (all []*replay.Machine) {
	for from := range dataLineage(v, node) {
		if isFor(from.snapshot, catalog.WhyBackup) {
			all = append(all, from.snapshot.Machine)
		}
	}
	return all
}
