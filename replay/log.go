package replay

import (
	"cmp"
	"slices"
	"sync/atomic"

	"raftscope/sm/catalog"
)

// entryRole is what the state of an entry means for the log.
type entryRole uint8

const (
	roleNone entryRole = iota
	roleCreated
	roleStored
	roleCommitted
	roleApplying
	roleApplied
	roleReplaced // a snapshot has it, but it is still in the store
	roleTruncated
	roleCompacted
	roleOverwritten
	roleFailed
)

var roleNames = map[string]entryRole{
	catalog.Created: roleCreated, catalog.Stored: roleStored, catalog.Committed: roleCommitted,
	catalog.Applying: roleApplying, catalog.Applied: roleApplied, catalog.Truncated: roleTruncated,
	catalog.Compacted: roleCompacted, catalog.Replaced: roleReplaced, catalog.Overwritten: roleOverwritten,
	catalog.Failed: roleFailed,
}

// gone reports whether an entry in the role is no longer in the log.
func (r entryRole) gone() bool { return r >= roleTruncated }

// logHistory knows what a life's log held at any event. It has a cell for each index that ever had an
// entry. The cell links to all entries at that index, and each entry knows when it entered and
// left the log. The first and last index are kept in steps, so that truncated and compacted
// entries cost nothing.
type logHistory struct {
	cells  atomic.Pointer[appendList[logCell]] // by index; nil: none
	firsts appendList[valueStep[uint64]]
	lasts  appendList[valueStep[*Machine]] // nil: the log is empty

	forgotten forgottenLog

	now  []logCell // the entries in the log at the newest event, by index and then by birth; for the writer
	late int       // how many cells were inserted between others; for the writer
}

// logCell is an entry with its index. In logHistory.cells, it is the first one that the index ever had.
type logCell struct {
	index uint64
	m     *Machine
}

// allCells returns the cells by index, including those of the newest event.
func (g *logHistory) allCells() []logCell {
	if cells := g.cells.Load(); cells != nil {
		return items(cells)
	}
	return nil
}

// lateIndexesMax limits how many cells may be inserted between others, because each one copies all
// cells. It only happens if births are missing from the recording. Further entries are left out of
// the log.
const lateIndexesMax = 256

// entryBorn adds a new entry to the log.
func (l *nodeLife) entryBorn(m *Machine, event uint32) {
	r := m.group.kind.roles[unpackState(m.now.Load())]
	m.key.gone.Store(event)
	if !r.gone() && l.log.addToCell(m) {
		m.key.gone.Store(never)
		if len(l.log.now) == 0 && len(l.log.forgotten.now) == 0 && m.key.Index > 0 { // the entries before the first one were compacted
			l.compact(event, cmp.Or(lastValue(&l.untrackeds).First, m.key.Index)-1)
		}
		l.log.insert(m, event)
	}
	l.entryMoved(m, r, event)
}

// entryMoved updates the log after an entry entered a state.
func (l *nodeLife) entryMoved(m *Machine, to entryRole, event uint32) {
	index := m.key.Index
	switch to {
	case roleApplied:
		if applied, ok := lastItem(&l.applies); !ok || index >= applied.value.key.Index {
			set(&l.applies, event, m)
		}
		l.commit(event, index)
	case roleCommitted, roleApplying:
		l.commit(event, index)
	case roleCompacted:
		l.compact(event, index)
	}
	if to.gone() {
		l.log.remove(m, event)
	}
}

// removeReplaced takes the replaced entries out of the log once a removal has deleted them. Older
// recordings need that: their entries stay REPLACED, because that state has no moves there.
func (t *Timeline) removeReplaced(removal MachineView, event uint32) {
	entry := t.Kind(catalog.Entry.Name())
	if entry == nil || removal.StateName() != catalog.Done {
		return
	}
	if replaced, ok := entry.State(catalog.Replaced); !ok || len(entry.spec.States[replaced].Next) > 0 {
		return
	}
	deleted, _ := catalog.ParseRange(removal.subject)
	g := &removal.life.log
	g.dropForgotten(deleted, event)
	from, to := cellAt(g.now, deleted.First), cellAt(g.now, deleted.Last+1)
	for _, s := range slices.Clone(g.now[from:max(from, to)]) {
		if (MachineView{s.m, removal.n}).role() == roleReplaced {
			g.remove(s.m, event)
		}
	}
}

func (l *nodeLife) compact(event uint32, index uint64) { raise(&l.compacts, event, index) }

// raise sets a value that only grows.
func raise(steps *appendList[valueStep[uint64]], event uint32, to uint64) {
	if lastValue(steps) < to {
		set(steps, event, to)
	}
}

// addToCell adds m to the cell of its index. It reports false if there is no room for the cell.
func (g *logHistory) addToCell(m *Machine) bool {
	old := g.cells.Load()
	if old == nil {
		old = new(appendList[logCell])
		g.cells.Store(old)
	}
	cells := items(old)
	i, n := len(cells), len(cells)
	if n > 0 && cells[n-1].index >= m.key.Index {
		i = cellAt(cells, m.key.Index)
	}
	switch {
	case i < n && cells[i].index == m.key.Index:
		top := &cells[i].m.key.top
		m.key.below = top.Load()
		top.Store(m)
		return true
	case i < n && g.late >= lateIndexesMax:
		return false
	}
	m.key.top.Store(m)
	if i == n {
		push(old, logCell{m.key.Index, m})
		return true
	}
	g.late++
	g.cells.Store(inserted(old, i, logCell{m.key.Index, m}))
	return true
}

// cellAt returns the position of the first cell at or after an index.
func cellAt(cells []logCell, index uint64) int {
	i, _ := slices.BinarySearchFunc(cells, index, func(c logCell, index uint64) int { return cmp.Compare(c.index, index) })
	return i
}

func (g *logHistory) insert(m *Machine, event uint32) {
	at := len(g.now)
	if at > 0 && g.now[at-1].index > m.key.Index {
		at = cellAt(g.now, m.key.Index+1)
	}
	g.now = slices.Insert(g.now, at, logCell{m.key.Index, m})
	g.noteEnds(event)
}

func (g *logHistory) remove(m *Machine, event uint32) {
	if m.key.gone.Load() != never {
		return
	}
	m.key.gone.Store(event)
	at := cellAt(g.now, m.key.Index)
	for g.now[at].m != m {
		at++
	}
	if at == 0 { // compaction works from the front
		g.now = g.now[1:]
	} else {
		g.now = slices.Delete(g.now, at, at+1)
	}
	g.noteEnds(event)
}

// noteEnds notes where the log begins and ends now.
func (g *logHistory) noteEnds(event uint32) {
	var first uint64
	var last *Machine
	if n := len(g.now); n > 0 {
		first, last = g.now[0].index, g.now[n-1].m
	}
	if old := g.forgotten.now; len(old) > 0 && (first == 0 || old[0].First < first) {
		first = old[0].First
	}
	if s, ok := lastItem(&g.firsts); !ok || s.value != first {
		set(&g.firsts, event, first)
	}
	if s, ok := lastItem(&g.lasts); !ok || s.value != last {
		set(&g.lasts, event, last)
	}
}
