package stuck

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/sm/catalog"
)

// whyStalled words a lack for a line that has named the follower.
func (m stuckCheck) whyStalled(l facts.FollowerLack) string {
	switch l.Cause {
	case facts.LackDown:
		return "it is down"
	case facts.LackAddress:
		return l.Detour.String()
	case facts.LackFrozen:
		return "it is frozen"
	case facts.LackCut:
		return "it is cut off from " + l.Leader
	case facts.LackLeaderFrozen:
		return "its leader " + l.Leader + " is frozen"
	case facts.LackDeadlock:
		return l.Leader + "'s replication to it is deadlocked (see raftscope bug stuck-replication)"
	case facts.LackUnreadableEntry:
		return "it waits for " + latency.UnreadableLog{Node: l.Leader, Index: l.Index}.Noun()
	case facts.LackVariable:
		return latency.ChangedVariable(l.Blockage).Clause()
	case facts.LackOversized:
		return m.whyOversized(l.Batch)
	case facts.LackBusyDisk:
		return m.busyText(l.Op)
	case facts.LackFullQueue:
		return "the queue of its FSM is full" + ByUser(m.View, l.Op)
	case facts.LackSnapshotRead:
		return l.Leader + " is still reading the snapshot for it" + ByUser(m.View, l.Op)
	case facts.LackUnreadableSnapshot:
		return l.Leader + " cannot read the snapshot for it, with " + quote(facts.ReadError(l.Op)) + ByUser(m.View, l.Op)
	case facts.LackBackoff:
		return l.Leader + " is waiting to retry it"
	}

	switch request := m.evidenceOf(l); {
	case request.Known():
		return m.fateOf(request, l.Node)
	case l.Cause == facts.LackSnapshot:
		return "it needs a snapshot from " + l.Leader
	}
	return l.Leader + " has no request to it in flight, and the cause is unknown"
}

// evidenceOf returns the operation that a line names. While request after request is lost in the same way, that is the last one that
// has failed. Otherwise, the line would change with each retry.
func (m stuckCheck) evidenceOf(l facts.FollowerLack) replay.MachineView {
	failed := l.Failures.Last
	if l.Cause == facts.LackLost && failed.Known() && facts.CauseOfLoss(m.View, failed) == facts.CauseOfLoss(m.View, l.Op) {
		return failed
	}
	return l.Op
}

// fateOf says what has become of a request that is in flight, or has failed.
func (m stuckCheck) fateOf(request replay.MachineView, follower string) string {
	if request.Open() {
		return fmt.Sprintf("%s has had no response to %s for %s%s", m.leader, latency.NounOf(request.Machine), m.since(request.Born()), ByUser(m.View, request))
	}

	text := m.leader + "'s last request failed with "
	if request.StateName() == catalog.Rejected {
		text = "it rejected " + m.leader + "'s last request with "
	}
	return text + m.why(request) + m.ofBytes(request) + m.healed(request) + m.backoff(follower)
}

// causeOf returns the Cause of an item that words a lack.
func (m stuckCheck) causeOf(l facts.FollowerLack) Cause {
	switch l.Cause {
	case facts.LackDown, facts.LackFrozen, facts.LackCut:
		return Cause{Absence: l.Absence}
	case facts.LackAddress:
		return Cause{Absence: facts.Misplaced}
	case facts.LackLeaderFrozen:
		return Cause{Absence: facts.Frozen}
	case facts.LackDeadlock:
		return Cause{Absence: facts.Deadlocked, Operation: l.Op.Machine}
	case facts.LackUnreadableEntry:
		return Cause{traits: unreadableEntry}
	case facts.LackVariable:
		return Cause{Blockage: l.Blockage}
	case facts.LackOversized:
		return Cause{Operation: l.Op.Machine, traits: oversizedBatch}
	}
	return m.causedBy(m.evidenceOf(l))
}

// healed returns a sentence to append if the fault that made an operation fail has ended, or else "". Raft only finds out at its
// next attempt, which can be seconds away.
func (m stuckCheck) healed(op replay.MachineView) string {
	if !op.Known() {
		return ""
	}
	then, node := facts.ViewBefore(m.View, op), op.Node()
	if _, peer, ok := op.Ends(); ok {
		switch {
		case !then.Node(peer).Up && m.Node(peer).Up && m.records.Faults:
			return ". " + peer + " has started again since"
		case facts.AbsenceOf(then, node, peer).IsCut() && facts.AbsenceOf(m.View, node, peer) == facts.Present:
			return ". The link was cut, and has been healed since"
		}
		node = peer
	}
	wasFull, _ := then.BadDisk(node)
	if full, _ := m.BadDisk(node); wasFull && !full {
		return ". Its disk has been repaired since"
	}
	if by := facts.FaultBehind(m.View, op).By; by.Cause == catalog.HoldByRule && m.isCleared(by.Rule) {
		return ". " + human.Capital(facts.CauseWords(facts.CitableCause(m.View, by))) + " has been cleared since"
	}
	return ""
}

// isCleared reports whether a command has deleted a rule.
func (m stuckCheck) isCleared(number int) bool {
	faults := m.View.Injected()
	rule := faults.Rule(number)
	return rule != nil && faults.Status(rule).State == faultlist.Cleared
}

// backoff returns a sentence to append if the leader will not try a follower again for a while, or else "".
func (m stuckCheck) backoff(node string) string {
	if wait, ok := m.Waits(node); ok && !wait.Stuck {
		return ". " + m.leader + " backs off " + wait.Short(m.Now())
	}
	return ""
}
