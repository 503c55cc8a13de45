package narrate

import (
	"cmp"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/stuck"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

//raftscope:covers lackCause
//raftscope:except NoLack: it is no cause
//raftscope:except LackLost LackFailure: they only point to a request
var lackLabels = [facts.LackCauses]string{
	facts.LackLeaderDown:         "sender went down",
	facts.LackDown:               "it was down",
	facts.LackAddress:            "wrong address",
	facts.LackFrozen:             "it was frozen",
	facts.LackCut:                "cut link",
	facts.LackLeaderFrozen:       "sender frozen",
	facts.LackDeadlock:           "leader is stuck",
	facts.LackUnreadableEntry:    "unreadable entry",
	facts.LackVariable:           "changed variable",
	facts.LackOversized:          "batch too large",
	facts.LackBusyDisk:           "its disk is busy",
	facts.LackFullQueue:          "FSM queue full",
	facts.LackSnapshotRead:       "needs a snapshot",
	facts.LackUnreadableSnapshot: "needs a snapshot",
	facts.LackSnapshot:           "needs a snapshot",
	facts.LackBackoff:            "leader backs off",
	facts.LackAnswer:             "behind a request",
	facts.LackDropped:            "dropped",
	facts.LackDelayed:            "delayed",
	facts.LackHeld:               "message held",
	facts.LackTimeout:            "timed out",
	facts.LackConnection:         "connection broke",
}

// LackLabel names a cause in a few words, for the row of the follower. It is empty for a cause that only points to a request.
func LackLabel(c facts.LackCause) string { return lackLabels[c] }

var diskErrorLabels = map[string]string{"EIO": "I/O error", "ENOSPC": "disk full", "EROFS": "disk read-only"}

// DiskErrorLabel names the error of a disk operation in a few words.
func DiskErrorLabel(op replay.MachineView) string {
	reason, _, _ := op.Failure()
	name := grammar.ErrorNameIn(reason)
	return cmp.Or(diskErrorLabels[name], name, "disk error")
}

// WhyLacks says why a follower lacks entries, in a clause that begins with a node. It is empty if they only take their usual time.
func WhyLacks(v replay.View, l facts.FollowerLack) string { return lackClause(v, l, inPresent) }

func lackClause(v replay.View, l facts.FollowerLack, when tense) string {
	leader, node := l.Leader, l.Node
	is := when(" is ", " was ")
	cannot := when(" cannot ", " could not ")

	switch l.Cause {
	case facts.LackLeaderDown:
		return leader + is + "down"
	case facts.LackLeaderFrozen:
		return leader + is + "frozen"
	case facts.LackDown, facts.LackFrozen, facts.LackCut, facts.LackAddress:
		absence := cmp.Or(l.Absence, facts.Misplaced)
		return when(absentWords(absence, leader, []string{node}), latency.AbsentNode{Node: node, Why: absence}.Clause("was"))
	case facts.LackDeadlock:
		return leader + "'s replication to " + node + is + "deadlocked"
	case facts.LackUnreadableEntry:
		return leader + cannot + "read entry " + itoa(l.Index) + ", which it " + when("needs", "needed") + " for " + node
	case facts.LackVariable:
		return latency.ChangedVariable(l.Blockage).Clause()
	case facts.LackOversized:
		return leader + "'s request to " + node + is + "too large for its deadline"
	case facts.LackBusyDisk:
		return node + is + "waiting for " + latency.NounOf(l.Op.Machine) + stuck.ByUser(v, l.Op)
	case facts.LackFullQueue:
		return node + "'s FSM queue" + is + "full" + stuck.ByUser(v, l.Op)
	case facts.LackSnapshotRead:
		return leader + is + "still reading the snapshot for " + node + stuck.ByUser(v, l.Op)
	case facts.LackUnreadableSnapshot:
		return leader + cannot + "read the snapshot for " + node + stuck.ByUser(v, l.Op)
	case facts.LackSnapshot:
		return node + when(" needs", " needed") + " a snapshot from " + leader
	case facts.LackLost:
		return leader + when(" gets", " got") + " no response from " + node + lossRemark(v, l)
	case facts.LackFailure:
		if l.Wait == facts.LackBackoff {
			return failureClause(v, l, when) + ", so " + leader + is + "in backoff"
		}
		return failureClause(v, l, when)
	case facts.LackBackoff:
		return leader + is + "waiting to retry " + node
	case facts.LackAnswer:
		if fault := stuck.ByUser(v, l.Op); fault != "" {
			return leader + is + "waiting for " + node + "'s response" + fault
		}
	}
	return ""
}

// failureClause says how the last request to a follower has failed.
func failureClause(v replay.View, l facts.FollowerLack, when tense) string {
	has := when(" has ", " had ")
	if disk := facts.FailedDisk(v, facts.HandlerOf(v, l.Op)); disk.Known() {
		return l.Node + has + "failed to store " + l.Leader + "'s last request" + inBrackets(DiskErrorLabel(disk))
	}
	if facts.IsIn(l.Op, catalog.Rejected) {
		return l.Node + has + "rejected " + l.Leader + "'s last request"
	}
	return l.Leader + "'s last request to " + l.Node + has + "failed" + lossRemark(v, l)
}

// lossRemark says in brackets why the request of a lack got no answer, or returns "".
func lossRemark(v replay.View, l facts.FollowerLack) string {
	switch cause := facts.CauseOfLoss(v, l.Op); cause {
	case facts.LackDown:
		return inBrackets(l.Node + " was down")
	case facts.LackFrozen:
		return inBrackets(l.Node + " was frozen")
	default:
		return inBrackets(LackLabel(cause))
	}
}

// cannotSend says why a leader cannot build its next request to a peer, or returns "".
func cannotSend(v replay.View, leader, peer string) string {
	return WhyLacks(v, facts.SendLack(v, leader, peer))
}
