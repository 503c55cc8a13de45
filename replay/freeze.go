package replay

import "raftscope/sm"

// freezeChange says that a node was frozen or thawed, and when.
type freezeChange struct {
	on bool
	at sm.Time
}

// FreezeExplains reports whether an operation is held, or continues, because a node was frozen or
// has just been thawed. That is the machine's own node or the receiver of its message.
func (v View) FreezeExplains(m MachineView) bool {
	if v.isFrozen(m.Node()) {
		return true
	}
	_, to, ok := m.Ends()
	return ok && v.isFrozen(to)
}

// isFrozen reports whether the node is frozen, or was frozen or thawed at this very time.
func (v View) isFrozen(node string) bool {
	l := v.life(node)
	if l.nodeLife == nil {
		return false
	}
	f := stepAt(&l.freezes, v.n)
	return f.on || f.at > 0 && f.at == v.Now()
}
