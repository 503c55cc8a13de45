package stuck

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/sm/catalog"
)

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
