package replay

import (
	"cmp"
	"iter"
	"slices"

	"raftscope/replay/keyframe"
	"raftscope/sm/catalog"
)

// A real server that restarts only reports the last entry of its log. So no event says which other entries it truncates:
//
//	life 1   stores 2/125 to 2/140, and is killed
//	life 2   finds 2/140, and has "untracked 1..139"
//	life 2   truncates 125..140, which is only linked to 2/140
//
// Two logs with entries of the same term are equal up to the lower of these (section 5.3 of the Raft paper). So the entry that
// life 2 has found proves that it has inherited 2/125 to 2/139, whatever the recording lacks in between. If life 2 found an
// entry of a term that life 1 was not seen to have, it proves nothing. A gap in a recording begins a life too.

// inheritedLog is the part of an earlier life's log that a later life is proven to have started with.
type inheritedLog struct {
	from    lifeView
	witness *Machine // its entry with the term of the one that was found after it
	last    uint64   // the part ends here
}

// inheritedLogs yields what a life has inherited, the newest life and the highest indexes first.
func (l lifeView) inheritedLogs(yield func(inheritedLog) bool) {
	found := l.lastEntryAtStart()
	if found == nil {
		return
	}

	last := found.key.Index - 1
	for _, earlier := range slices.Backward(l.livesBefore()) {
		old := lifeView{earlier.value, l.n}
		witness := old.leftUpTo(found.key.Index)
		if witness == nil || witness.key.Term != found.key.Term {
			continue
		}

		last = min(last, witness.key.Index)
		if !yield(inheritedLog{old, witness, last}) {
			return
		}

		// That life may have inherited the rest itself.
		last = min(last, old.untracked().Last)
		found = old.lastEntryAtStart()
		if found == nil || last == 0 {
			return
		}
	}
}

// livesBefore returns the newest lives of the node before this one. A keyframe has no older ones.
func (l lifeView) livesBefore() []valueStep[*nodeLife] {
	all := items(&l.node.lives)
	for i, s := range slices.Backward(all) {
		if s.value == l.nodeLife {
			return tail(all[:i], keyframe.RareKept)
		}
	}
	return nil
}

// lastEntryAtStart returns the entry that a real server had at the end of its log when a life began, or nil.
func (l lifeView) lastEntryAtStart() *Machine {
	cells := l.log.allCells()
	untracked := items(&l.untrackeds)
	if len(untracked) == 0 {
		return nil
	}

	at := cellAt(cells, untracked[0].value.Last+1)
	if at == len(cells) {
		return nil
	}
	first := MachineView{cells[at].m, l.n}
	if first.born >= l.n || !first.t().Records().LogsAsFound || !first.isLoaded() {
		return nil
	}
	return first.Machine
}

// asWritten returns the older copy that says which write an entry comes from, if a real server has only found m on its disk.
// Otherwise it returns m.
func (m MachineView) asWritten() MachineView {
	if !m.isRaftEntry() || !m.t().Records().LogsAsFound || !m.isLoaded() {
		return m
	}

	for c := range m.view().eachCopy(m.Machine) {
		if c.Number(catalog.AttrExec) > 0 {
			return c
		}
	}
	return m
}

// entriesLeft yields the entries that a life has left in its log up to an index, the last one first. That includes a write that it had
// only begun.
func (l lifeView) entriesLeft(last uint64) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		cells := l.log.allCells()
		for _, c := range slices.Backward(cells[:cellAt(cells, last+1)]) {
			if c.index <= l.snapshot().Index { // an installed snapshot can leave entries of another history below it
				return
			}
			newest := c.m.key.top.Load()
			if newest.born < l.n && !(MachineView{newest, l.n}).role().gone() && !yield(newest) {
				return
			}
		}
	}
}

// leftUpTo returns the first result of left, or nil.
func (l lifeView) leftUpTo(last uint64) *Machine {
	for m := range l.entriesLeft(last) {
		return m
	}
	return nil
}

// inherited yields the copies in earlier lives of some entries that a life has no machines for, the last one first.
func (l lifeView) inherited(r catalog.Range) iter.Seq[*Machine] {
	return func(yield func(*Machine) bool) {
		for part := range l.inheritedLogs {
			for m := range part.from.entriesLeft(min(part.last, r.Last)) {
				if m.key.Index < r.First || !yield(m) {
					return
				}
			}
		}
	}
}

// unlinked returns the indexes that a real server's truncation removes without a link to their entries. It may be zero.
func (m MachineView) unlinked() catalog.Range {
	first, last, ok := m.Range()
	if !ok || m.model() != catalog.Truncate || !m.t().Records().LogsAsFound {
		return catalog.Range{}
	}

	untracked := lifeView{m.life, m.born}.untracked()
	both := catalog.Range{First: max(first, untracked.First), Last: min(last, untracked.Last)}
	if both.Last < both.First {
		return catalog.Range{}
	}
	return both
}

// inheritedRemovals returns the derived links from a truncation to the entries of earlier lives, by index.
func (m MachineView) inheritedRemovals() (links []Link) {
	r := m.unlinked()
	if r.Last == 0 {
		return nil
	}

	for entry := range (lifeView{m.life, m.n}).inherited(r) {
		links = append(links, Link{Machine: entry, Role: catalog.Removes, At: m.Born(), Event: m.BornEvent()})
	}
	slices.Reverse(links)
	return links
}

// laterRemovals returns the attempts of later lives to truncate an inherited entry, the oldest first.
func (m MachineView) laterRemovals() (all []MachineView) {
	isOfEarlierLife := m.life != stepAt(&m.life.node.lives, m.n)
	if !isOfEarlierLife || !m.isRaftEntry() || !m.t().Records().LogsAsFound {
		return nil
	}

	v, index := m.view(), m.key.Index
	truncations := v.ByKindOn(catalog.Truncate, m.Node())
	for _, later := range truncations[len(bornBefore(truncations, m.born)):] {
		op := v.Of(later)
		if !op.unlinked().Has(index) {
			continue
		}
		for entry := range (lifeView{op.life, m.n}).inherited(catalog.Range{First: index, Last: index}) {
			if entry == m.Machine {
				all = append(all, op)
			}
		}
	}
	return all
}

// truncatedLater returns the truncation by which a later life has removed an inherited entry, or the zero view.
func (m MachineView) truncatedLater() MachineView {
	all := m.laterRemovals()
	if i := slices.IndexFunc(all, MachineView.tookEffect); i >= 0 {
		return all[i]
	}
	return MachineView{}
}

// Unlinked returns the indexes that a real server's truncation removes without a link to their entries, or zero.
func (t *Timeline) Unlinked(truncation *Machine) catalog.Range {
	m := t.View().own(truncation)
	if !m.Known() {
		return catalog.Range{}
	}
	return m.unlinked()
}

// RemovedEntries returns the entries that a truncation removes or has tried to, by index. truncation may be nil.
// The log cannot tell: a pipelined disk already has the new entries, and a restarted real server does not show the old ones.
// On such a server, they can be copies in its earlier lives, to which no event links the truncation.
func (v View) RemovedEntries(truncation *Machine) (entries []MachineView) {
	m := v.own(truncation)
	if !m.Known() {
		return nil
	}

	isOther := func(l Link) bool { return l.Role != catalog.Removes || l.Machine == nil || l.Machine.key == nil }
	links := slices.DeleteFunc(slices.Concat(m.inheritedRemovals(), m.Effects()), isOther)
	slices.SortStableFunc(links, func(a, b Link) int { return cmp.Compare(a.Machine.key.Index, b.Machine.key.Index) })
	for _, l := range links {
		entries = append(entries, v.own(l.Machine))
	}
	return entries
}

// Removals returns the truncations that remove a copy of an entry or have tried to, the oldest first.
func (v View) Removals(entry *Machine) (truncations []MachineView) {
	m := v.own(entry)
	if !m.Known() {
		return nil
	}

	for _, l := range m.Causes() {
		if l.Role == catalog.Removes && l.Machine != nil && l.Machine.model() == catalog.Truncate {
			truncations = append(truncations, v.own(l.Machine))
		}
	}
	for _, op := range m.laterRemovals() {
		truncations = append(truncations, v.Machine(op.ID()))
	}
	return truncations
}
