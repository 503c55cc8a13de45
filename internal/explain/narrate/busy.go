package narrate

import (
	"raftscope/sm/catalog"
)

// busy is the operation that blocks raft's main goroutine: "writing entry 4" or "held before
// writing entry 4". It is empty if there is none.
func (s *scene) busy(node string) string {
	if m := s.after.Restoring(node); m.Known() {
		return "starting, and restoring its " + covering(m)
	}
	if m := installing(s.after, node); m.Known() {
		return "installing " + senderOf(m) + covering(m)
	}
	if m := busyDisk(s.after, node); m.Known() && !s.after.BypassesMain(m.Machine) {
		held, state := "", m.StateName()
		if m.IsHeld() {
			held = "held before "
			if state == catalog.Writing || state == catalog.Deleting {
				held = "held in "
			}
		}
		return held + s.diskDoing(m)
	}
	if entry := blockingApply(s.after, node); entry.Known() {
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
