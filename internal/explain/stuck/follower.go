package stuck

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// distanceTo returns by how much an index is lower than a goal.
func distanceTo(index, goal uint64) uint64 { return goal - min(goal, index) }

func (m stuckCheck) lag(v replay.View, node string) facts.FollowerLag {
	return facts.LagOf(v, m.leader, node)
}

func (m stuckCheck) follows(v replay.View, node string) bool {
	return facts.WasFollowing(v, m.View, m.leader, node)
}

// follower reports a member that lacks entries which its leader has had for long, and stores none. For one that is only slow, see WithLags.
func (m stuckCheck) follower(node string) []Item {
	if !m.follows(m.View, node) || !m.follows(m.then, node) || m.isChangingLog(node) {
		return nil
	}
	has, moving := m.lag(m.View, node).Has, m.movesBytes(node)
	if moving && (has >= facts.LastStored(m.then, m.leader) || m.lag(m.then, node).Has >= has) {
		return nil
	}
	if has >= facts.LastStored(m.then, m.leader) {
		return m.uninformed(node)
	}
	if m.Unseen(node) && !m.failures(node).Last.Known() && has == 0 { // it may have all, and the leader has not had to ask
		return nil
	}
	if isCatchingUp := m.lag(m.then, node).Has < has || m.isSearching(node); isCatchingUp {
		return nil
	}

	began := m.stalledSince(node, has, facts.BehindSince(m.View, m.leader, node))
	count := int(m.lag(m.View, node).Entries())
	lack := facts.LackOf(m.View, m.leader, node)
	why, cause := m.whyStalled(lack), m.causeOf(lack)
	line := fmt.Sprintf("%s is %s behind, and has made no progress for %s: %s", node, human.Count(count, "entry"), m.since(began.Now()), why)
	return []Item{{Kind: Follower, Node: node, Count: count, Since: began.Now(), Line: line, Cause: cause}}
}

// isChangingLog reports whether a node is truncating or writing, or is between the two. An operation that hangs or will fail is no progress.
func (m stuckCheck) isChangingLog(node string) bool {
	op := m.Newest(catalog.Append, node)
	if removal := m.Newest(catalog.Truncate, node); removal.Known() && (!op.Known() || removal.ID() > op.ID()) {
		op = removal
	}
	if !op.Known() || op.Born() <= m.due || op.Failed() {
		return false
	}

	fault := facts.FaultOn(cmp.Or(m.blocker(node), op))
	canFinish := fault.Verb == "" || fault.Verb == catalog.FaultDelayed
	return canFinish && (op.Open() || facts.IsKind(op, catalog.Truncate))
}

// stalledSince returns when a follower last stored an entry, or else first lacked one. That can be before its leader's election.
func (m stuckCheck) stalledSince(node string, has uint64, underLeader replay.View) replay.View {
	lacked := facts.FirstView(underLeader, 0, func(v replay.View) bool {
		isMember := v.Node(node).Life == m.Node(node).Life && v.Suffrage(node) != replay.Outside
		return isMember && slices.ContainsFunc(v.Nodes(), func(other string) bool { return v.Node(other).Commit > has })
	})
	return facts.FirstView(m.View, lacked.Events(), func(v replay.View) bool {
		if v.Events() < underLeader.Events() {
			return facts.LastStored(v, node) == has
		}
		return m.lag(v, node).Has >= has
	})
}

// uninformed reports a follower that has the entries, but does not learn that they are committed.
func (m stuckCheck) uninformed(node string) []Item {
	knows := func(v replay.View) uint64 { n := v.Node(node); return max(n.Commit, n.Snapshot) }
	commit := knows(m.View)
	if !m.records.CommitIndexes || commit >= min(committed(m.then, m.leader), committed(m.View, m.leader)) || commit > knows(m.then) {
		return nil
	}
	began := facts.FirstView(m.View, 0, func(v replay.View) bool {
		return m.follows(v, node) && knows(v) >= commit && v.Node(m.leader).Commit > commit
	})
	count := int(distanceTo(commit, committed(m.View, m.leader)))
	lack := facts.LackOf(m.View, m.leader, node)
	why, cause := m.whyStalled(lack), m.causeOf(lack)
	if b := facts.FollowerCommitBlockage(m.View, node); b.Exists() && cause.Absence == facts.Present {
		why = latency.ChangedVariable(b).Clause()
		cause = Cause{Blockage: b}
	}
	cause.traits |= lacksCommitIndex
	line := fmt.Sprintf("%s's commit index is %s behind, and has not moved for %s: %s", node, human.Count(count, "entry"), m.since(began.Now()), why)
	return []Item{{Kind: Follower, Node: node, Count: count, Since: began.Now(), Line: line, Cause: cause}}
}

// isSearching reports whether the leader is going back through a follower's log to find where the two match. That is progress.
func (m stuckCheck) isSearching(node string) bool {
	now, then := m.Progress(m.leader, node), m.then.Progress(m.leader, node)
	last := m.failures(node).Last
	// Raft also goes back after a rejection that is not about the log, such as a failed write. Then it is at the match already.
	beyondMatch := then.Next > m.lag(m.View, node).Has+1
	failedDisk := facts.FailedDisk(m.View, facts.EffectAs(m.View, last, catalog.ArrivesAs))
	goesBack := now.Next < then.Next && beyondMatch && !failedDisk.Known()
	return goesBack && facts.IsIn(last, catalog.Rejected) && last.Since() > m.due
}

func (m stuckCheck) failures(follower string) facts.FailureStreak {
	return facts.FailuresOf(m.View, m.leader, follower)
}

// isSeparated reports whether no message passes between the leader and a follower.
func (m stuckCheck) isSeparated(node string) bool {
	return facts.LinkLack(m.View, m.leader, node).Cause.Separates()
}

func took(op replay.MachineView) sm.Time {
	_, d := op.Motion()
	return d
}

// lastRequests returns up to n of the leader's requests to a node, the newest last.
func (m stuckCheck) lastRequests(node string, n int) []*replay.Machine {
	all := m.Requests(m.leader, node)
	return all[max(0, len(all)-n):]
}
