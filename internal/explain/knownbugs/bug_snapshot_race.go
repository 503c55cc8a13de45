package knownbugs

import (
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var snapshotRace = RaftBug{
	Name:  "snapshot-race",
	Title: "A leader forgets its newest snapshot, and sends it forever",
	Rules: []string{rules.FollowerCatchesUp},
	Place: "snapshot.go, takeSnapshot",
	Cause: "A node's own snapshot can end after it has installed a newer one, or restored a backup. Raft then takes the older " +
		"one for its newest (snapshot.go, takeSnapshot). As a leader, it cannot name the entry with which the newer one " +
		"ends. So it sends that snapshot again and again.",
	explains: func(s *violationContext) bool { return s.leaderForgotSnapshot() || s.followerForgotSnapshot() },
}

// leaderForgotSnapshot reports whether a follower needs the entries right after a snapshot that its
// leader has loaded, and then replaced by an older one of its own.
func (s *violationContext) leaderForgotSnapshot() bool {
	if !s.breaksRule(rules.FollowerCatchesUp) {
		return false
	}
	loaded, forgot := s.forgottenSnapshot(s.leader)
	return forgot && s.installed() && s.culpritState.Snapshot == loaded
}

// followerForgotSnapshot reports whether raft has fallen back on a last entry that the forgotten snapshot has removed.
func (s *violationContext) followerForgotSnapshot() bool {
	if !s.breaksRule(rules.CachedLastEntry) {
		return false
	}
	loaded, forgot := s.forgottenSnapshot(s.culprit)
	return forgot && s.culpritState.RaftLast <= loaded
}

// forgottenSnapshot returns the end of a snapshot that a node has loaded, if an older one of its own has raced with it and won.
func (s *violationContext) forgottenSnapshot(node string) (loaded uint64, forgot bool) {
	n, restore := s.Node(node), newestDone(s.View, catalog.Restore, node)
	if !restore.Known() || restore.Life() != n.Life {
		return 0, false
	}
	loaded = restore.Number(catalog.AttrIndex)
	return loaded, n.Snapshot < loaded && s.overlaps(restore, n.Snapshot) && !inLog(s.View, node, loaded)
}

// overlaps reports whether a node began its snapshot up to an index before a restore ended, and completed it after that began.
func (s *violationContext) overlaps(restore replay.MachineView, index uint64) bool {
	// A snapshot only shows once the main goroutine has told it the members. That is busy until the whole install is over.
	busyUntil := restore.Since()
	for _, l := range restore.Causes() {
		if cause := s.Of(l.Machine); cause.Known() && cause.Node() == restore.Node() && !cause.Open() {
			busyUntil = max(busyUntil, cause.Since())
		}
	}
	busyUntil = s.endOfWrites(restore.Node(), busyUntil)
	for own := range newestFirst(s.View, catalog.Snapshot, restore.Node()) {
		if done, ok := lastEntered(own, catalog.Done); ok && own.Number(catalog.AttrIndex) == index && done > restore.BornEvent() && own.Born() <= busyUntil {
			return true
		}
	}
	return false
}

// endOfWrites returns the end of the writes that a node makes from a moment on, without a pause. Raft's main goroutine
// picks its next job at random, so a snapshot may have to wait for all of them.
func (s *violationContext) endOfWrites(node string, from sm.Time) sm.Time {
	for _, kind := range catalog.StoreWriteKinds() {
		for write := range newestFirst(s.View, kind, node) {
			if write.Born() == from && write.Since() > from {
				return s.endOfWrites(node, write.Since())
			}
		}
	}
	return from
}
