package knownbugs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

var snapshotLoop = RaftBug{
	Name:  "snapshot-loop",
	Title: "A follower with conflicting entries installs the same snapshot forever",
	Rules: []string{rules.FollowerCatchesUp},
	Place: inInstallSnapshot,
	Cause: "A follower that installs a snapshot keeps its entries after it, even if they conflict with the leader's (raft.go, " +
		"installSnapshot). It refuses the leader's next entries, and gets the same snapshot again until the leader has one " +
		"beyond the end of the follower's log.",
	explains: func(s *violationContext) bool { return s.refusesCovered() && s.installed() && s.conflicts() },
}

var stuckInstall = RaftBug{
	Name:  "stuck-install",
	Title: "One dropped response makes a follower install the same snapshot forever",
	Rules: []string{rules.FollowerCatchesUp},
	Place: inAppendEntries,
	Cause: "A follower installs a snapshot and stores the next entry, but its response is dropped. The leader repeats its request. " +
		"The follower looks for the snapshot's last entry in its log, which does not have it (raft.go, appendEntries). So it " +
		"refuses, and gets the snapshot again. Real clusters install the same snapshot hundreds of times per second.",
	explains: func(s *violationContext) bool { return s.refusesCovered() && s.installed() && !s.conflicts() },
}

var trailingZero = RaftBug{
	Name:  "trailing-zero",
	Title: "A follower refuses all entries if its log has none that matches",
	Rules: []string{rules.FollowerCatchesUp},
	Place: inAppendEntries,
	Cause: "A follower compares a request with its log, but not with its snapshot (raft.go, appendEntries). With " +
		"`TrailingLogs=0`, its log may only have entries that conflict with the leader's. It then refuses everything, " +
		"until the leader compacts its log and has a snapshot that covers the follower's.",
	explains: func(s *violationContext) bool { return s.refusesCovered() && !s.installed() },
}

// The three findings above have one root: a follower refuses a request because of an entry that its
// snapshot covers. They differ in where the snapshot came from, and in what follows it in the log.

// refusesCovered reports whether a follower that is behind keeps refusing requests because of an entry
// that its snapshot covers, although both ends follow raft's other rules.
func (s *violationContext) refusesCovered() bool {
	if !s.breaksRule(rules.FollowerCatchesUp) {
		return false
	}
	refusals := slices.DeleteFunc(s.refusals(), s.isOver)
	return slices.ContainsFunc(refusals, s.isCovered) && !slices.ContainsFunc(refusals, s.ignoresSnapshot) && !neverGoesBack(refusals)
}

// isOver reports whether a refusal is too old to explain why a follower is behind now. In a loop, each install leads to
// another refusal, unless it fails. That happens if the follower has newer snapshots, so that its store reaps this one at once.
func (s *violationContext) isOver(refusal replay.MachineView) bool {
	last, installed := refusal, 0
	for install := range s.Recent(catalog.Install, refusal.Node(), 2) {
		if install.BornEvent() < refusal.BornEvent() {
			break
		}
		if last == refusal {
			last = install
		}
		if install.Open() || install.StateName() == catalog.Done {
			installed++
		}
	}
	return installed > 1 || !s.isRecent(last)
}

// isRecent reports whether a machine ran in the time for which a liveness rule has waited.
func (s *violationContext) isRecent(m replay.MachineView) bool {
	return m.Open() || s.Now()-m.Since() <= sm.Time(s.LivenessDeadline())
}

// isCovered reports whether a request was refused because of an entry that the follower's snapshot covers. If the log
// has lost entries after all of its snapshots, that is another bug.
func (s *violationContext) isCovered(refusal replay.MachineView) bool {
	n := s.culpritState
	covered := n.Snapshot
	switch r := facts.RejectionOf(refusal); r.Cause {
	case catalog.RejectPrevDiffers:
		return refusal.Number(catalog.AttrPrevIndex) <= covered
	case catalog.RejectPrevCompacted, catalog.RejectCompacted:
		for snapshot := range newestFirst(s.View, catalog.Snapshot, s.culprit) {
			// An install can take a node back to an older snapshot, also from one that it has started with.
			covered = max(covered, snapshot.Number(catalog.AttrIndex), s.before(snapshot).Node(n.Name).Snapshot)
		}
		if r.First == 0 && n.RaftLast > covered { // only an install empties a monotonic log beyond the snapshot
			install := newestDone(s.View, catalog.Install, n.Name)
			return install.Known() && install.Life() == n.Life
		}
		return r.First <= covered+1
	}
	return false
}

// ignoresSnapshot reports whether a follower without entries after its snapshot has refused to continue from there. Raft does
// compare with the snapshot in that case (state.go, getLastEntry).
func (s *violationContext) ignoresSnapshot(refusal replay.MachineView) bool {
	n, cause := s.Timeline().At(facts.LastEvent(refusal)).Node(refusal.Node()), facts.RejectionOf(refusal).Cause
	continuesSnapshot := refusal.Number(catalog.AttrPrevIndex) == n.Snapshot && max(n.Last, n.RaftLast) == n.Snapshot
	if !continuesSnapshot {
		return false
	}
	// A snapshot from a leader has the right term, so only an entry of the node's own could differ.
	cannotDiffer := s.installed() && !s.hadEntry(n.Name, n.Snapshot)
	return cause == catalog.RejectPrevCompacted || cause == catalog.RejectPrevDiffers && cannotDiffer
}

// hadEntry reports whether a node has ever stored an entry at an index. If its log ends there, raft prefers that to the snapshot.
func (s *violationContext) hadEntry(node string, index uint64) bool {
	for entry := range newestFirst(s.View, catalog.Entry, node) {
		if indexOf(entry) == index {
			return true
		}
	}
	return false
}

// neverGoesBack reports whether a leader repeats a request that was refused, instead of trying older entries or a snapshot.
func neverGoesBack(refusals []replay.MachineView) bool {
	if len(refusals) < recentRequests {
		return false
	}
	prev := refusals[0].Number(catalog.AttrPrevIndex)
	return prev > 0 && !slices.ContainsFunc(refusals, func(m replay.MachineView) bool { return m.Number(catalog.AttrPrevIndex) != prev })
}

// installed reports whether the follower's last snapshot came from a leader.
func (s *violationContext) installed() bool {
	return isFor(newestDone(s.View, catalog.Snapshot, s.culprit), catalog.WhyInstall)
}

// conflicts reports whether the follower's log ends with an entry that the leader does not have.
func (s *violationContext) conflicts() bool {
	n := s.culpritState
	last := s.Entry(n.Name, n.LastTerm, n.Last)
	return last.Known() && n.LastTerm != s.Node(s.leader).Term && !copyOn(s.View, s.leader, last).Known()
}

// recentRequests is how many requests show what a follower does now. One that is stuck may accept old
// entries between its refusals.
const recentRequests = 16

// refusals returns the recent requests of its leader that a follower has refused, newest first.
func (s *violationContext) refusals() (all []replay.MachineView) {
	n, term, seen := s.culpritState, s.Node(s.leader).Term, 0
	for m := range newestFirst(s.View, catalog.AppendFollower, n.Name) {
		if m.Life() != n.Life || seen == recentRequests {
			break
		}
		if m.Number(catalog.AttrTerm) != term { // a replication that is stuck sends heartbeats even after its term
			continue
		}
		if seen++; m.StateName() == catalog.Rejected {
			all = append(all, m)
		}
	}
	return all
}
