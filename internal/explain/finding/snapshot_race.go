package finding

import (
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm/catalog"
)

var snapshotRace = Finding{
	Name:  "snapshot-race",
	Title: "A leader forgets its newest snapshot, and sends it forever",
	Rules: []string{rules.FollowerCatchesUp},
	Place: "snapshot.go, takeSnapshot",
	Cause: "A node's own snapshot can end after it has installed a newer one, or restored a backup. Raft then takes the older " +
		"one for its newest (snapshot.go, takeSnapshot). As a leader, it cannot name the entry with which the newer one " +
		"ends. So it sends that snapshot again and again.",
	explains: (*scene).leaderForgotSnapshot,
}

// leaderForgotSnapshot reports whether a follower needs the entries right after a snapshot that its
// leader has loaded, and then replaced by an older one of its own.
func (s *scene) leaderForgotSnapshot() bool {
	if !s.breaks(rules.FollowerCatchesUp) {
		return false
	}
	leader := s.Node(s.leader())
	restore := newestDone(s.View, catalog.Restore, leader.Name)
	if !restore.Known() || restore.Life() != leader.Life {
		return false
	}
	loaded := restore.Number(catalog.AttrIndex)
	return leader.Snapshot < loaded && s.overlaps(restore, leader.Snapshot) && !inLog(s.View, leader.Name, loaded) &&
		s.installed() && s.Node(s.culprit()).Snapshot == loaded
}

// overlaps reports whether a node began its snapshot up to an index before a restore ended, and completed it after that began.
func (s *scene) overlaps(restore replay.MachineView, index uint64) bool {
	for own := range newestFirst(s.View, catalog.Snapshot, restore.Node()) {
		if done, ok := entered(own, catalog.Done); ok && own.Number(catalog.AttrIndex) == index && done > restore.BornEvent() &&
			own.BornEvent() < int(lastEvent(restore)) {
			return true
		}
	}
	return false
}
