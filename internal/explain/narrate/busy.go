package narrate

import (
	"raftscope/internal/explain/facts"
	"raftscope/sm/catalog"
)

// busy is the operation that blocks raft's main goroutine: "writing entry 4" or "held before
// writing entry 4". It is empty if there is none.
func (s *scene) busy(node string) string {
	if m := s.after.Restoring(node); m.Known() {
		return "starting, and restoring its " + covering(m)
	}
	b := facts.BlockerOf(s.after, node)
	if m := b.Main; m.Known() && m.Kind().Model() == catalog.Install {
		return "installing " + senderOf(m) + covering(m)
	}
	if m := b.Disk; b.Main.Known() && m.Known() {
		held, state := "", m.StateName()
		if m.IsHeld() {
			held = "held before "
			if state == catalog.Writing || state == catalog.Deleting {
				held = "held in "
			}
		}
		return held + s.diskDoing(m)
	}
	if entry := facts.BlockingApply(s.after, node); entry.Known() {
		return "waiting for its state machine to apply entry " + indexOf(entry)
	}
	return ""
}

// whyWaiting says why a request that has arrived must wait.
func (s *scene) whyWaiting(node string) string {
	if busy := s.busy(node); busy != "" {
		return ", and waits: " + node + " is still " + busy
	}
	return ""
}
