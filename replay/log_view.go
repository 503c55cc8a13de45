package replay

import (
	"iter"
	"math"
	"strings"

	"raftscope/sm/catalog"
)

// Log returns the entries in a node's log by index. Entries that were truncated, overwritten,
// compacted, replaced or failed are not in it.
func (v View) Log(node string) []*Machine {
	return v.AppendLog(nil, node, 0, math.MaxUint64)
}

// LogBetween returns the entries of Log from one index to another, both included.
func (v View) LogBetween(node string, from, to uint64) []*Machine {
	return v.AppendLog(nil, node, from, to)
}

// in reports whether the entry was in its log after n events.
func (m *Machine) in(n uint32) bool { return m.born < n && m.key.gone.Load() >= n }

// eachCopy yields an entry as all nodes have had it so far, in all their lives. The newest comes first.
func (v View) eachCopy(entry *Machine) iter.Seq[MachineView] {
	return func(yield func(MachineView) bool) {
		for c := v.t.entries.find(entry.key.Position); c != nil; c = c.key.older {
			if c.born < v.n && c.same(entry) && !yield(MachineView{c, v.n}) {
				return
			}
		}
	}
}

// AfterRestart says what happened to a log entry after its node restarted and found it on the
// disk: "truncated after the restart". Otherwise it is empty.
func (m MachineView) AfterRestart() string {
	if m.model() != catalog.Entry || m.key == nil || !m.Abandoned() {
		return ""
	}
	if _, isForgotten := m.forgottenAt(); isForgotten { // a later copy is a new one
		return ""
	}
	if m.truncatedLater().Known() {
		return "truncated after the restart"
	}
	for c := range m.view().eachCopy(m.Machine) {
		if c.born > m.born && c.life.node == m.life.node && c.life != m.life {
			return strings.ToLower(c.StateName()) + " after the restart"
		}
	}
	return ""
}

// top returns the newest entry at the index that was in the log after n events, or nil.
func (c *logCell) top(n uint32) *Machine {
	m := c.m.key.top.Load()
	for m != nil && !m.in(n) {
		m = m.key.below
	}
	return m
}

// last returns the last entry in the log, or nil.
func (l lifeView) last() *Machine { return stepAt(&l.lifeOnDisk().log.lasts, l.n) }

// first returns the first index in the log, or 0.
func (l lifeView) first() uint64 { return stepAt(&l.lifeOnDisk().log.firsts, l.n) }

// entryAt returns the entry in the log at an index, or nil.
func (l lifeView) entryAt(index uint64) *Machine {
	if c := l.cell(index); c != nil {
		return c.top(l.n)
	}
	return nil
}

// inUse is slot, but returns nil for an entry that a snapshot has replaced.
func (l lifeView) inUse(index uint64) *Machine {
	if m := l.entryAt(index); m != nil && (MachineView{m, l.n}).role() != roleReplaced {
		return m
	}
	return nil
}

// everAt yields all entries that the log has had at an index, newest first.
func (l lifeView) everAt(index uint64) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		c := l.cell(index)
		if c == nil {
			return
		}
		for m := c.m.key.top.Load(); m != nil; m = m.key.below {
			if m.born < l.n && !yield(m) {
				return
			}
		}
	}
}

// cell returns all that the log has had at an index, or nil.
func (l lifeView) cell(index uint64) *logCell {
	all := l.lifeOnDisk().log.allCells()
	i := cellAt(all, index)
	if i == len(all) || all[i].index != index {
		return nil
	}
	return &all[i]
}

// logCursor walks over the entries in a log by index.
type logCursor struct {
	cells []logCell
	n     uint32
	m     *Machine // the current entry; nil before the first and after the last one
}

// entries returns a cursor before the first entry.
func (l lifeView) entries() logCursor {
	last := l.last()
	if last == nil {
		return logCursor{}
	}
	cells := l.lifeOnDisk().log.allCells()
	from := cellAt(cells, l.first())
	to := cellAt(cells, last.key.Index) + 1
	return logCursor{cells: cells[from:to], n: l.n}
}

// next moves to the next entry. It reports false if there is none.
func (c *logCursor) next() bool {
	for len(c.cells) > 0 {
		c.m = c.cells[0].top(c.n)
		c.cells = c.cells[1:]
		if c.m != nil {
			return true
		}
	}
	c.m = nil
	return false
}

// skipTo moves to the first entry at or after an index. It never moves back.
func (c *logCursor) skipTo(index uint64) {
	c.cells = c.cells[cellAt(c.cells, index):]
	c.next()
}

// at returns the index and term of the current entry. After the last entry, the index is the
// highest possible one.
func (c *logCursor) at() (index, term uint64) {
	if c.m == nil {
		return math.MaxUint64, 0
	}
	return c.m.key.Index, c.m.key.Term
}
