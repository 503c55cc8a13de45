package replay

import (
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// CopyLoss says when a copy of an entry has left its disk without raft's doing. The copy keeps its last state, so that does not show it.
type CopyLoss struct {
	At    sm.Time
	Cause CopyLossCause
}

// CopyLossCause is what has destroyed a copy. The values are nouns for people.
type CopyLossCause string

// The causes.
const (
	LostToPowerCut CopyLossCause = "power cut"
	LostToWipe     CopyLossCause = "wipe"
	LostToForge    CopyLossCause = "forged log"
)

// Phrase continues "lost ".
func (c CopyLossCause) Phrase() string {
	if c == LostToForge {
		return "to a " + string(c)
	}
	return "in a " + string(c)
}

// CopyLoss returns how a power cut or a user has destroyed a copy. ok is false for any other machine.
func (v View) CopyLoss(entry *Machine) (_ CopyLoss, ok bool) { return v.own(entry).copyLoss() }

func (m MachineView) copyLoss() (_ CopyLoss, ok bool) {
	if !m.Known() || !m.isRaftEntry() || len(items(&m.life.node.rewrites)) == 0 {
		return CopyLoss{}, false
	}
	if at, isForgotten := m.forgottenAt(); isForgotten {
		return CopyLoss{At: at, Cause: LostToPowerCut}, true
	}

	left := m.view().departure(m)
	if left.Way != LeftByForge {
		return CopyLoss{}, false
	}
	loss := CopyLoss{At: m.t().Event(left.Event).At, Cause: LostToForge}
	if forge, _ := m.t().CommandAt(left.Command).Typed.(grammar.Forge); forge.Empty || forge.NoLog {
		loss.Cause = LostToWipe
	}
	return loss, true
}
