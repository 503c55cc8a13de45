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

// behind returns by how much an index is lower than a goal.
func behind(index, goal uint64) uint64 { return goal - min(goal, index) }

func (m moment) lag(v replay.View, node string) facts.Lag { return facts.LagOf(v, m.leader, node) }

func (m moment) follows(v replay.View, node string) bool {
	return facts.Follows(v, m.View, m.leader, node)
}

// follower reports a member that lacks entries which its leader has had for long, and stores none. For one that is only slow, see WithLags.
func (m moment) follower(node string) []Item {
	if !m.follows(m.View, node) || !m.follows(m.then, node) || m.isChangingLog(node) {
		return nil
	}
	has, moving := m.lag(m.View, node).Has, m.movesBytes(node)
	if moving && (has >= facts.Stored(m.then, m.leader) || m.lag(m.then, node).Has >= has) {
		return nil
	}
	if has >= facts.Stored(m.then, m.leader) {
		return m.uninformed(node)
	}
	if m.Unseen(node) && m.failures(node).count == 0 && has == 0 { // it may have all, and the leader has not had to ask
		return nil
	}
	if isCatchingUp := m.lag(m.then, node).Has < has || m.isSearching(node); isCatchingUp {
		return nil
	}

	began := m.stalledSince(node, has, facts.BehindSince(m.View, m.leader, node))
	count := int(m.lag(m.View, node).Entries())
	why, cause := m.whyStalled(node)
	line := fmt.Sprintf("%s is %s behind, and has made no progress for %s: %s", node, human.Count(count, "entry"), m.since(began.Now()), why)
	return []Item{{Kind: Follower, Node: node, Count: count, Since: began.Now(), Line: line, Cause: cause}}
}

// isChangingLog reports whether a node is truncating or writing, or is between the two. An operation that hangs or will fail is no progress.
func (m moment) isChangingLog(node string) bool {
	op := m.Newest(catalog.Append, node)
	if removal := m.Newest(catalog.Truncate, node); removal.Known() && (!op.Known() || removal.ID() > op.ID()) {
		op = removal
	}
	if !op.Known() || op.Born() <= m.due || op.Failed() {
		return false
	}

	fault := facts.FaultOn(cmp.Or(m.blocker(node), op))
	canFinish := fault.Verb == "" || fault.Verb == catalog.FaultDelayed
	return canFinish && (op.Open() || facts.Is(op, catalog.Truncate))
}

// stalledSince returns when a follower last stored an entry, or else first lacked one. That can be before its leader's election.
func (m moment) stalledSince(node string, has uint64, underLeader replay.View) replay.View {
	lacked := facts.First(underLeader, 0, func(v replay.View) bool {
		isMember := v.Node(node).Life == m.Node(node).Life && v.Suffrage(node) != replay.Outside
		return isMember && slices.ContainsFunc(v.Nodes(), func(other string) bool { return v.Node(other).Commit > has })
	})
	return facts.First(m.View, lacked.Events(), func(v replay.View) bool {
		if v.Events() < underLeader.Events() {
			return facts.Stored(v, node) == has
		}
		return m.lag(v, node).Has >= has
	})
}

// uninformed reports a follower that has the entries, but does not learn that they are committed.
func (m moment) uninformed(node string) []Item {
	knows := func(v replay.View) uint64 { n := v.Node(node); return max(n.Commit, n.Snapshot) }
	commit := knows(m.View)
	if !m.records.CommitIndexes || commit >= min(committed(m.then, m.leader), committed(m.View, m.leader)) || commit > knows(m.then) {
		return nil
	}
	began := facts.First(m.View, 0, func(v replay.View) bool {
		return m.follows(v, node) && knows(v) >= commit && v.Node(m.leader).Commit > commit
	})
	count := int(behind(commit, committed(m.View, m.leader)))
	why, cause := m.whyStalled(node)
	if b := facts.FollowerCommitBlockage(m.View, node); b.Exists() && cause.Absence == facts.Present {
		why = latency.Variable(b).Clause()
		cause = Cause{Blockage: b}
	}
	cause.traits |= lacksCommitIndex
	line := fmt.Sprintf("%s's commit index is %s behind, and has not moved for %s: %s", node, human.Count(count, "entry"), m.since(began.Now()), why)
	return []Item{{Kind: Follower, Node: node, Count: count, Since: began.Now(), Line: line, Cause: cause}}
}

// isSearching reports whether the leader is going back through a follower's log to find where the two match. That is progress.
func (m moment) isSearching(node string) bool {
	now, then := m.Progress(m.leader, node), m.then.Progress(m.leader, node)
	last := m.failures(node).last
	// Raft also goes back after a rejection that is not about the log, such as a failed write. Then it is at the match already.
	beyondMatch := then.Next > m.lag(m.View, node).Has+1
	failedDisk := facts.FailedDisk(m.View, facts.EffectAs(m.View, last, catalog.ArrivesAs))
	goesBack := now.Next < then.Next && beyondMatch && !failedDisk.Known()
	return goesBack && facts.IsIn(last, catalog.Rejected) && last.Since() > m.due
}

// streak is the requests to a follower that have failed in a row. Each can have another error, so a line only has the last.
type streak struct {
	count int
	last  replay.MachineView // that has a cause of its own
}

// streakMax limits the cost of counting.
const streakMax = 10_000

func (m moment) failures(follower string) (s streak) {
	for _, r := range slices.Backward(m.Requests(m.leader, follower)) {
		request := m.Of(r)
		if request.Open() {
			continue
		}
		if !request.Failed() || s.count == streakMax {
			break
		}
		if s.count++; !s.last.Known() || isEcho(s.last) {
			s.last = request
		}
	}
	return s
}

// isEcho reports whether a request has only failed because an earlier one in its pipeline did.
func isEcho(request replay.MachineView) bool {
	reason, _, _ := request.Failure()
	f := catalog.ParseFailure(reason)
	return f == catalog.FailPipelineClosed || f == catalog.FailConnectionClosed
}

// obstacle returns what keeps every request from a follower, or "".
func (m moment) obstacle(node string) (string, facts.Absence) {
	why := facts.AbsenceOf(m.View, m.leader, node)
	switch detour, wrong := m.Detour(m.leader, node); {
	case why == facts.Frozen:
		return "it is frozen", why
	case m.Node(m.leader).Frozen:
		return "its leader " + m.leader + " is frozen", facts.Frozen
	case why.IsCut():
		return "it is cut off from " + m.leader, why
	case wrong: // even if another node answers in its place
		return detour.String(), facts.Misplaced
	}
	return "", facts.Present
}

func (m moment) hasObstacle(node string) bool {
	_, absence := m.obstacle(node)
	return absence != facts.Present
}

// whyStalled says why a follower gets nothing from its leader.
func (m moment) whyStalled(node string) (string, Cause) {
	wait, paused := m.Paused(node)
	if paused && wait.Stuck {
		return m.leader + "'s replication to it is deadlocked (see raftscope bug stuck-replication)", Cause{Absence: facts.Deadlocked, Operation: wait.Replication}
	}
	if why, absence := m.obstacle(node); why != "" {
		return why, Cause{Absence: absence}
	}
	if batch, ok := facts.OversizedFor(m.View, m.leader, node); ok {
		return m.whyOversized(batch), Cause{Operation: batch.Request.Machine, traits: oversizedBatch}
	}
	if op := m.blocker(node); op.Known() && (op.IsHeld() || m.Now()-op.Born() >= m.Overdue()/2) {
		return m.busyText(op), m.causedBy(op)
	}
	if read := facts.StoppedAtRead(m.View, m.leader, node); facts.IsReading(read) && facts.Slowing(read).Slows() {
		return m.leader + " is still reading the snapshot for it" + ByUser(read), m.causedBy(read)
	} else if err := facts.ReadError(read); err != "" {
		return m.leader + " cannot read the snapshot for it, with " + quote(err) + ByUser(read), m.causedBy(read)
	}
	failed, open := m.failures(node), m.Progress(m.leader, node).Requests
	if u, ok := latency.UnreadableFor(m.View, m.leader, node); ok && len(open) == 0 {
		return "it waits for " + u.Noun(), Cause{traits: unreadableEntry}
	}
	if b := facts.SendBlockage(m.View, m.leader, node); b.Exists() && len(open) == 0 {
		return latency.Variable(b).Clause(), Cause{Blockage: b}
	}
	// The deadline of a large snapshot is hours away, so earlier failures no longer matter.
	awaitsLargeSnapshot := len(open) > 0 && open[0].Kind().Model() == catalog.InstallRPC && facts.PayloadOf(m.View, m.Of(open[0])).Known()
	if failed.count == 0 || awaitsLargeSnapshot {
		if len(open) > 0 {
			return fmt.Sprintf("%s has had no answer to %s for %s%s", m.leader, latency.NounOf(open[0]), m.since(open[0].Born()), ByUser(m.Of(open[0]))), m.causedBy(m.Of(open[0]))
		}
		return m.leader + " has no request to it in flight, and the cause is unknown", Cause{}
	}
	why := m.leader + "'s last request failed with " + m.why(failed.last)
	if failed.last.StateName() == catalog.Rejected {
		why = "it rejected " + m.leader + "'s last request with " + m.why(failed.last)
	}
	return why + m.ofBytes(failed.last) + m.healed(failed.last) + m.backoff(node), m.causedBy(failed.last)
}

func took(op replay.MachineView) sm.Time {
	_, d := op.Motion()
	return d
}

// lastRequests returns up to n of the leader's requests to a node, the newest last.
func (m moment) lastRequests(node string, n int) []*replay.Machine {
	all := m.Requests(m.leader, node)
	return all[max(0, len(all)-n):]
}
