package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// busyWith is the operation that blocks raft's main goroutine: "writing entry 4" or "held before
// writing entry 4". It is empty if there is none.
func busyWith(v replay.View, node string) string {
	if m := v.Restoring(node); m.Known() {
		return "starting, and restoring its " + snapshotName(m)
	}
	b := facts.MainBlockerOf(v, node)
	if m := b.Main; facts.IsKind(m, catalog.Install) {
		return "installing " + messageWords(m)
	}
	if m := b.Disk; b.Main.Known() && m.Known() {
		held, state := "", m.StateName()
		if m.IsHeld() {
			held = "held before "
			if state == catalog.Writing || state == catalog.Deleting {
				held = "held in "
			}
		}
		return held + diskDoing(v, m)
	}
	if entry := facts.BlockingApply(v, node); entry.Known() {
		return "waiting for its FSM to apply entry " + indexOf(entry)
	}
	return ""
}

// whyWaiting says why a request that has arrived must wait.
func whyWaiting(v replay.View, node string) string {
	return Around(", and waits: "+node+" is still ", busyWith(v, node), "")
}
