package replay

import "raftscope/sm/catalog"

// RaftEnd returns the last entry as raft has it in memory. It is zero if the node is down or has no
// entries.
//
// Raft counts an entry once it is written: it calls setLastLog after StoreLogs (raft.go). For the
// same reason, raft still counts truncated entries until the next write.
func (v View) RaftEnd(node string) (term, index uint64) {
	l := v.life(node)
	if !l.up() {
		return 0, 0
	}
	if life := l.machine(); l.leads() && !l.isCorrupted() { // its own write counts, whatever else its store holds
		for write := range v.Recent(catalog.Append, node, 2) {
			if _, last, _ := write.Range(); write.StateName() == catalog.Done && write.Born() >= life.Since() && last >= l.snapshot().Index {
				return l.term(), last
			}
		}
	}
	end := l.raftLast()
	if end.Index == 0 {
		end = v.beforeReplacing(node).lastStored(node)
	}
	return end.Term, end.Index
}

// beforeReplacing returns the moment before a truncation, while the new entries are not yet written. Otherwise it returns v.
func (v View) beforeReplacing(node string) View {
	cut, write := v.Newest(catalog.Truncate, node), v.Newest(catalog.Append, node)
	if !cut.Known() || write.Known() && write.BornEvent() > cut.BornEvent() && !write.Open() {
		return v
	}
	for _, cause := range cut.Causes() {
		if request := v.Of(cause.Machine); cause.Role == catalog.TruncatesBy && request.isOpen() {
			return v.t.At(cut.BornEvent())
		}
	}
	return v
}

// lastStored returns the last entry in a node's store, or in its snapshot if that ends later.
func (v View) lastStored(node string) catalog.Position {
	l := v.life(node)
	if l.lifeOnDisk().forged != nil {
		return l.end()
	}
	end := l.snapshot()
	if e := l.entryAt(v.LogSpan(node).Stored); e != nil && e.key.Index >= end.Index {
		end = e.key.Position
	}
	return end
}

// noteStored notices an entry that is stored below older ones. Those are left from a write that reported an error, and raft does not know them.
func (l *nodeLife) noteStored(entry *Machine, event uint32) {
	if last := stepAt(&l.log.lasts, event); last != nil && last.born < entry.born && last.key.Index > entry.key.Index {
		set(&l.belowLeftovers, event, entry.key.Position)
	} else if stepAt(&l.belowLeftovers, event).Index != 0 {
		set(&l.belowLeftovers, event, catalog.Position{})
	}
}

// raftLast returns raft's own last entry if the store ends with another one. Otherwise it is zero.
func (l lifeView) raftLast() catalog.Position {
	reported, below := stepAt(&l.raftLasts, l.n), stepAt(&l.belowLeftovers, l.n)
	if l.isCorrupted() {
		return reported
	}
	if reported.Index == 0 && below.Index != 0 && below.Index >= l.snapshot().Index && below.Index < l.end().Index {
		return below
	}
	return reported
}
