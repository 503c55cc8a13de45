package stuck

import (
	"cmp"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// diskKinds are the operations that use a node's disk.
var diskKinds = []*sm.Kind{catalog.Append, catalog.Truncate, catalog.Meta, catalog.Compact, catalog.Snapshot, catalog.Restore}

// busyDisk returns the disk operation that a node's raft has waited for longest, or the zero view.
func (m moment) busyDisk(node string) (oldest replay.MachineView) {
	for _, kind := range diskKinds {
		for _, op := range m.Unfinished(kind) { // each heartbeat of a new term adds a write of that term
			if op.Node() == node && !isOwnSnapshot(op) && (!oldest.Known() || op.Born() < oldest.Born()) {
				oldest = op
			}
		}
	}
	return oldest
}

// busyText says for how long an operation has kept its node busy.
func (m moment) busyText(op replay.MachineView) string {
	what := "its disk has been busy with " + op.Name()
	if op.Kind().Model() == catalog.Restore {
		what = "it has been restoring a snapshot"
	}
	return what + " for " + m.since(op.Born()) + byUser(op)
}

// leaderDisk reports a leader whose disk hangs.
func (m moment) leaderDisk(node string) (Item, bool) {
	op := m.Hung(node)
	if !op.Known() || op.Born() > m.then.Now() {
		return Item{}, false
	}
	first, last, _ := op.Range()
	return Item{Disk, node, int(last - first + 1), op.Born(), node + " leads, but can commit nothing: " + m.busyText(op)}, true
}

// byUser names the fault that has hit an operation, like " (held by rule 1)". It is empty if there is none.
func byUser(op replay.MachineView) string {
	if !op.Known() {
		return ""
	}
	f, holds := op.Fault(), catalog.ParseHolds(op.Text(catalog.AttrHeldBy))
	if op.IsHeld() && len(holds) > 0 {
		return " (held by " + human.Clip(holds.String(), reasonMax) + ")"
	}
	switch f.Verb {
	case "", catalog.FaultHeld, catalog.FaultLost:
		return ""
	case catalog.FaultDelayed, catalog.FaultDropped:
		return " (" + f.Verb + " by " + human.Clip(cmp.Or(f.By, "hand"), reasonMax) + ")"
	}
	if f.By == "" {
		return ""
	}
	return " (" + human.Clip(f.By, reasonMax) + ")"
}

// effect returns the newest machine that op has caused in a role, or the zero view.
func (m moment) effect(op replay.MachineView, role string) replay.MachineView {
	if op.Known() {
		for l := range op.EffectsBack {
			if l.Role == role {
				return m.Of(l.Machine)
			}
		}
	}
	return replay.MachineView{}
}

// why returns why a request has failed, with the fault behind it. The receiver knows more than the sender.
func (m moment) why(request replay.MachineView) string {
	arrived := m.effect(request, catalog.ArrivesAs)
	if !arrived.Known() || !arrived.Failed() || arrived.Reason() == "" {
		return quote(request.Reason()) + byUser(request)
	}
	var fault string
	for l := range arrived.EffectsBack {
		if op := m.Of(l.Machine); op.Known() && op.Failed() {
			fault = cmp.Or(fault, byUser(op))
		}
	}
	return quote(arrived.Reason()) + fault
}

// quote sets off an error or a reason, which has its own punctuation.
func quote(reason string) string {
	if reason == "" {
		return "an error that is not recorded"
	}
	return `"` + human.Clip(reason, reasonMax) + `"`
}
