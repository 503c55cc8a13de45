package replay

import (
	"cmp"

	"raftscope/sm/catalog"
)

// A life begins a moment before it reads its log, and it can end without ever reading it. The log is on the disk all the same.
// So until a life has read it, its views show the log of the life that wrote it.

// lifeOnDisk returns the life whose log is on the node's disk.
func (l lifeView) lifeOnDisk() lifeView {
	if writer := stepAt(&l.unread, l.n); writer != nil && !l.node.onlyReadLogs.Load() {
		return lifeView{writer, l.n}
	}
	return l
}

// termOnDisk is term, but also knows a forged term that raft has not read yet.
func (l lifeView) termOnDisk() uint64 {
	if l.node.onlyReadLogs.Load() {
		return l.term()
	}
	return cmp.Or(l.term(), l.forgedTerm)
}

// OnlyReadLogs makes the log of a node that starts count as empty until the node has read it.
func (t *Timeline) OnlyReadLogs(on bool) { t.onlyReadLogs.Store(on) }

// leaveLog gives a new life the log on its disk. old is the life before, or nil.
func (t *Timeline) leaveLog(l, old *nodeLife, event uint32) {
	switch {
	case t.Records().ExternalNodes: // anything can happen to the files of a real server
	case old != nil && old.number > 0:
		l.forgedTerm = old.forgedTerm
		set(&l.unread, event, lifeView{old, event}.lifeOnDisk().nodeLife)
	case l.number == 1:
		forged := t.forgedBefore(l.node.name, event)
		l.forgedTerm = forged.Term
		if forged.Last() > 0 {
			forger := &nodeLife{node: l.node, forged: &forged}
			set(&forger.untrackeds, event, catalog.Range{First: cmp.Or(forged.Untracked.First, forged.First), Last: forged.Last()})
			set(&l.unread, event, forger)
		}
	}
}

// noteRead notices that a life has read its log: a new machine is the last entry of that log, or the next use of the disk.
func (l *nodeLife) noteRead(m *Machine, event uint32) {
	writer := stepAt(&l.unread, event)
	if writer == nil {
		return
	}
	isLastEntry := m.model() == catalog.Entry && m.key != nil && m.key.Index >= lifeView{writer, event}.lastInLog().Index
	if isLastEntry || catalog.IsDisk(m.model()) {
		set(&l.unread, event, nil)
	}
}

// noteTerm notices that a life has read its log, because raft only reports its term after that. A disk that runs alone has no raft.
func (l *nodeLife) noteTerm(event uint32) {
	if stepAt(&l.unread, event) != nil && (lifeView{l, event}).role() != catalog.Alone {
		set(&l.unread, event, nil)
	}
}

// lastInLog returns the last entry in the log, or zero.
func (l lifeView) lastInLog() catalog.Position {
	if last := l.last(); last != nil {
		return last.key.Position
	}
	if forged := l.lifeOnDisk().forged; forged != nil {
		return forged.End()
	}
	return catalog.Position{}
}
