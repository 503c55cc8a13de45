package replay

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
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

// commit records that the node knows an index to be committed.
func (l *nodeLife) commit(event uint32, index uint64) {
	if index > lastValue(&l.commitPeaks) && !l.commitRecorded { // the FSM may still apply entries from before a fall
		raise(&l.commits, event, index)
	}
}

// recordCommit handles a commit index that a node reports. A simulated node only does so once the derived one is wrong, and then
// at each change.
func (t *Timeline) recordCommit(l *nodeLife, event uint32, index uint64) {
	if t.Records().ExternalNodes {
		l.commit(event, index)
		return
	}
	l.commitRecorded = true
	set(&l.commits, event, index)
}

// followCommit applies a follower's rule to an accepted AppendEntries: its commit index becomes the lower of the leader's and its
// own last index (raft.go, appendEntries). If a bug has cost the follower committed entries, the index falls. No entry moves then,
// nor while the index climbs back.
func (t *Timeline) followCommit(request MachineView, event uint32) {
	l := lifeView{request.life, request.n}
	if l.end().Index >= l.commit() && l.commit() == l.highestCommit() || t.Records().Gaps { // those may lack entries
		return
	}
	if leaders := request.Number(catalog.AttrCommit); leaders > l.commit() && !l.commitRecorded {
		_, last := request.view().RaftEnd(l.node.name)
		raise(&l.commitPeaks, event, l.commit())
		set(&l.commits, event, min(leaders, last))
	}
}

// commit returns raft's commit index, or the end of its snapshot until raft has learned that much.
func (l lifeView) commit() uint64 { return stepAt(&l.commits, l.n) }

// highestCommit returns the highest commit index of this life so far.
func (l lifeView) highestCommit() uint64 { return max(l.commit(), stepAt(&l.commitPeaks, l.n)) }

// commitTerm returns what cond.CommitTerm compares.
func (v View) commitTerm() (term uint64) {
	for l := range v.eachLife {
		if !l.up() {
			continue
		}

		term = max(term, l.snapshot().Term)
		if entry := l.inUse(l.commit()); entry != nil {
			term = max(term, entry.key.Term)
		}
	}
	return term
}

func (v View) describeCommitTerm() string {
	if term := v.commitTerm(); term > 0 {
		return fmt.Sprintf("the newest committed entry has term %d", term)
	}
	return "no running node knows of a committed entry"
}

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
