package replay

import (
	"cmp"
	"sort"

	"raftscope/sm/catalog"
)

// LogSpan says how far a node's log reaches. Its numbers other than Life are indexes or terms, zero if
// there is none.
type LogSpan struct {
	Life      uint32
	First     uint64 // first and last entry in the log
	Last      uint64
	Stored    uint64 // last stored entry; later ones are being written
	Compacted uint64 // highest compacted index that the snapshot covers
	Snapshot  uint64 // last entry in the newest snapshot, and its term
	SnapTerm  uint64

	Untracked catalog.Range // old entries of a long log, before First. The events say nothing about them.
}

// Covered returns the last index that a snapshot replaces, or zero.
func (s LogSpan) Covered() uint64 { return max(s.Compacted, s.Snapshot) }

// hasHole reports whether entries are missing between the snapshot and the log.
func (s LogSpan) hasHole() bool {
	return s.Covered() > 0 && cmp.Or(s.Untracked.First, s.First) > s.Covered()+1
}

// LogSpan returns how far a node's log reached. For an unknown node it returns the zero value. It
// takes the same time for short and for long logs.
func (v View) LogSpan(node string) LogSpan {
	l := v.life(node)
	if l.nodeLife == nil {
		return LogSpan{}
	}
	s := LogSpan{Life: l.number, Compacted: l.compacted(), Snapshot: l.snapshot().Index, SnapTerm: l.snapshot().Term, Untracked: l.untracked()}
	if forged := l.lifeOnDisk().forged; forged != nil {
		s.First, s.Last, s.Stored, s.Untracked = forged.First, forged.Last(), forged.Last(), forged.Untracked
	}
	last := l.last()
	if last == nil {
		return s
	}
	s.First, s.Last = l.first(), last.key.Index
	// Entries are stored in order, so those that are not are at the end of the log.
	cells := l.entries().cells
	stored := sort.Search(len(cells), func(i int) bool {
		m := cells[i].top(l.n)
		return m != nil && MachineView{m, l.n}.role() == roleCreated
	})
	for ; stored > 0; stored-- { // skip indexes whose entries were born later
		if m := cells[stored-1].top(l.n); m != nil && (MachineView{m, l.n}).role() != roleCreated {
			s.Stored = m.key.Index
			break
		}
	}
	return s
}

func (l lifeView) untracked() catalog.Range { return stepAt(&l.lifeOnDisk().untrackeds, l.n) }

// AppendLog appends the entries of LogBetween to dst, to save an allocation.
func (v View) AppendLog(dst []*Machine, node string, from, to uint64) []*Machine {
	l := v.life(node)
	if l.nodeLife == nil || from > to {
		return dst
	}
	c := l.entries()
	for c.skipTo(from); c.m != nil && c.m.key.Index <= to; c.next() {
		dst = append(dst, c.m)
	}
	return dst
}

// NewestLeader returns the leader in the highest term, or "" if nobody leads. All other nodes will
// have to follow its log. Unlike Leader, a majority need not know it yet.
func (v View) NewestLeader() string { return v.newestLeader().nodeName() }

// Contradicts reports whether a leader has another entry at the index of this one: with another
// term or other contents.
func (v View) Contradicts(entry *Machine, leader string) bool {
	l := v.life(leader)
	return entry != nil && entry.key != nil && l.nodeLife != nil && l.contradicts(entry)
}

// contradicts reports whether the log has another entry at the index of m.
func (l lifeView) contradicts(m *Machine) bool {
	mine := l.entryAt(m.key.Index)
	return mine != nil && !mine.sameContents(m) && l.node.sameCluster(m.life.node)
}
