package stuck

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// blocker returns the disk operation that a node's raft waits for in the end, or the zero view.
func (m stuckCheck) blocker(node string) replay.MachineView {
	return facts.MainBlockerOf(m.View, node).Root
}

// busyText says for how long an operation has kept its node busy.
func (m stuckCheck) busyText(op replay.MachineView) string {
	// A snapshot that is first in the disk's queue, and still not being written, has not arrived whole.
	isArriving := facts.IsKind(op, catalog.Snapshot) && op.State() == catalog.SnapshotStart && !facts.FaultOn(op).Slows()
	if install := facts.MainBlockerOf(m.View, op.Node()).Main; isArriving && m.records.Arrivals && facts.IsKind(install, catalog.Install) {
		sender, _, _ := install.Ends()
		text := "it has been waiting for the bytes of " + sender + "'s snapshot for " + m.since(op.Born())
		if m.IsCut(sender, op.Node()) {
			text += ", and that link is cut"
		}
		return text
	}
	what := "its disk has been busy with " + latency.NounOf(op.Machine)
	if facts.IsKind(op, catalog.Restore) {
		what = "it has been restoring a snapshot"
	}
	return what + " for " + m.since(m.beganWork(op)) + ByUser(m.View, op)
}

// beganWork returns when a disk operation left the queue: it began to run, or a user held it.
func (m stuckCheck) beganWork(op replay.MachineView) sm.Time {
	began := facts.FirstEntered(m.View, op.Machine, catalog.Writing, catalog.Deleting)
	if holds := op.Holds(); len(holds) > 0 {
		began = min(began, holds[0].From)
	}
	if began == facts.Forever {
		return op.Born()
	}
	return began
}

// leaderDisk reports a leader whose disk hangs.
func (m stuckCheck) leaderDisk(node string) []Item {
	op := m.Hung(node)
	if !op.Known() || op.Born() > m.due || m.movesBytes(node) {
		return nil
	}
	root := cmp.Or(m.blocker(node), op)
	first, last, _ := op.Range()
	return m.item(Disk, node, int(last-first+1), op.Born(), node+" leads, but can commit nothing: "+m.busyText(root), root)
}

// isSlowed reports whether a hold or a delay explains the time of an operation, which may be the zero view.
// A delay must be a tenth of that time or more.
func isSlowed(op replay.MachineView) bool {
	if f := facts.FaultOn(op); f.Verb != catalog.FaultDelayed {
		return f.Held()
	}
	began, ends := op.Born(), max(op.Born()+took(op), op.Due())
	if op.Open() { // an entry or a replication is much older than its present work
		began = op.Since()
	}
	_, delay := facts.DelayOn(op)
	return sm.Time(delay) >= (ends-began)/10
}

// ByUser words the fault that has hit an operation, like " (held by rule 1)". It is empty if there is none, or only a delay that
// explains nothing.
func ByUser(v replay.View, op replay.MachineView) string {
	f := facts.FaultOn(op)
	by := facts.CauseWords(facts.CitableCause(v, f.By))
	switch {
	case f.Slows() && !isSlowed(op):
	case f.Slows(), f.Verb == catalog.FaultDropped:
		return " (" + f.Verb + " by " + human.Clip(by, reasonMax) + ")"
	case f.By.Cause == catalog.HoldByRule:
		return " (" + by + ")"
	}
	return ""
}

// why returns why a request has failed, with the fault behind it. The receiver knows more than the sender.
func (m stuckCheck) why(request replay.MachineView) string {
	arrived := facts.EffectAs(m.View, request, catalog.ArrivesAs)
	if !arrived.Known() || !arrived.Failed() || arrived.Reason() == "" {
		return quote(request.Reason()) + ByUser(m.View, request)
	}
	return quote(arrived.Reason()) + ByUser(m.View, facts.FailedDisk(m.View, arrived))
}

// quote sets off an error or a reason, which has its own punctuation.
func quote(reason string) string {
	if reason == "" {
		return "an error that is not recorded"
	}
	return `"` + human.ClipError(reason, reasonMax) + `"`
}
