package replay

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// nodeDifference is where two nodes differ. The zero value means that no node is up.
type nodeDifference struct {
	a, b    lifeView
	index   uint64
	terms   [2]uint64   // at index; 0: no entry
	entries [2]*Machine // there, if their terms are equal but their contents differ
}

// LogsEqual reports whether all members that are up have the same log: the same last entry, and
// equal entries at every index. It skips entries that a snapshot replaced, and includes those that are
// still being written to disk. If the logs differ, why says where. If no node is up, it reports false.
func (v View) LogsEqual() (equal bool, why string) {
	d, equal := v.membersEqual(v.t.sameEntries)
	if equal {
		return true, ""
	}
	return false, d.inLogs()
}

// LogDivergence is where the logs of two nodes diverge, as raft sees it: it only compares terms.
type LogDivergence struct {
	Index uint64    // the first one at which they differ
	Terms [2]uint64 // of the entries there; 0: no entry
}

// Divergence returns where the logs of two nodes diverge. It reports false if they are equal or if
// a node is unknown.
func (v View) Divergence(a, b string) (d LogDivergence, differ bool) {
	x, y := v.life(a), v.life(b)
	if x.nodeLife == nil || y.nodeLife == nil || !x.node.sameCluster(y.node) {
		return LogDivergence{}, false
	}
	first, same := v.t.firstDifference(x, y, true)
	return LogDivergence{first.index, first.terms}, !same
}

// SameTermDifference returns the first entries of a and b, from index first to last, that have the
// same term but different contents. Raft takes them for the same entry. It returns nil if there
// are none.
func (v View) SameTermDifference(a, b string, first, last uint64) (x, y *Machine) {
	l, m := v.life(a), v.life(b)
	if l.nodeLife == nil || m.nodeLife == nil {
		return nil, nil
	}
	for _, index := range items(&v.t.twins) {
		if index < first || index > last || x != nil && index >= x.key.Index {
			continue
		}
		if e, f := l.entryAt(index), m.entryAt(index); e != nil && f != nil && e.key.Term == f.key.Term && !e.sameContents(f) {
			x, y = e, f
		}
	}
	return x, y
}

// twinsMax is how many indexes Timeline.twins keeps. Real runs have almost none.
const twinsMax = 64

// noteTwin remembers the index of a new entry if another one of the same term has other contents.
func (t *Timeline) noteTwin(m *Machine) {
	if m.key.older != nil && !m.sameContents(m.key.older) && len(items(&t.twins)) < twinsMax {
		push(&t.twins, m.key.Index)
	}
}

// membersEqual compares all members that are up with the first one.
func (v View) membersEqual(same func(a, b lifeView) (nodeDifference, bool)) (d nodeDifference, equal bool) {
	var first lifeView
	for l := range v.eachMember {
		if !l.up() {
			continue
		}
		if first.nodeLife == nil {
			first = l
		} else if d, equal = same(first, l); !equal {
			return d, false
		}
	}
	return nodeDifference{}, first.nodeLife != nil
}

// sameLog is sameEntries, but looks at the ends first: logs that differ mostly differ there.
func (t *Timeline) sameLog(a, b lifeView) (d nodeDifference, same bool) {
	if x, y := a.last(), b.last(); x != nil && y != nil && x.key.Term != 0 && y.key.Term != 0 {
		i, j := x.key.Index, y.key.Index
		if i == j && x.key.Term != y.key.Term || i < j && j > a.covered() || j < i && i > b.covered() {
			return nodeDifference{a: a, b: b}, false
		}
	}
	return t.sameEntries(a, b)
}

// sameEntries compares the terms and contents of two logs.
func (t *Timeline) sameEntries(a, b lifeView) (d nodeDifference, same bool) {
	return t.firstDifference(a, b, false)
}

// firstDifference compares two logs. It skips the range that an earlier comparison found equal.
func (t *Timeline) firstDifference(a, b lifeView, termsOnly bool) (d nodeDifference, same bool) {
	d = nodeDifference{a: a, b: b}
	known, ok := t.agreement(a.lifeOnDisk(), b.lifeOnDisk())
	var from, to uint64 // the logs are equal from one index to another; to is 0 if they are not yet
	if !termsOnly {
		defer func() { keepAgreed(a.lifeOnDisk(), b.lifeOnDisk(), from, to) }()
	}
	unseen, hasUnseen := forgottenDifference(a, b)
	x, y := a.entries(), b.entries()
	x.skipTo(1)
	y.skipTo(1)
	for x.m != nil || y.m != nil {
		i, iTerm := x.at()
		j, jTerm := y.at()
		if d.index = min(i, j); hasUnseen && unseen.index < d.index {
			return unseen, false
		}
		if i != j {
			d.terms = [2]uint64{a.forgottenTerm(d.index), b.forgottenTerm(d.index)}
		}
		if i == d.index {
			d.terms[0] = iTerm
		}
		if j == d.index {
			d.terms[1] = jTerm
		}
		equal := i == j && iTerm == jTerm && (termsOnly || x.m.sameContents(y.m))
		oneIsForgotten := i != j && d.terms[0] == d.terms[1] && d.terms[0] > 0
		if !equal && !oneIsForgotten && !a.covers(x.m, d.index) && !b.covers(y.m, d.index) {
			if i == j && iTerm == jTerm {
				d.entries = [2]*Machine{x.m, y.m}
			}
			return d, false
		}
		if !equal { // a snapshot replaces what one of them lacks
			from, to = 0, 0
		} else {
			if to == 0 {
				from = i
			}
			to = i
			if ok && known.from <= i && i < known.to {
				to = known.to
				x.skipTo(to + 1)
				y.skipTo(to + 1)
				continue
			}
		}
		if i == d.index {
			x.next()
		}
		if j == d.index {
			y.next()
		}
	}
	if hasUnseen {
		return unseen, false
	}
	if i, j := a.lastCoveredIndex(), b.lastCoveredIndex(); i != j {
		return nodeDifference{a: a, b: b, index: min(i, j) + 1}, false
	}
	return nodeDifference{}, true
}

// covers reports whether a snapshot replaces what the log has at index. That may be nothing, or an
// old entry that stayed on the disk when the snapshot was installed. next is the first entry at or
// after index. Raft itself uses such an old entry only at the last index of the snapshot.
// Untracked entries cannot be compared either.
func (l lifeView) covers(next *Machine, index uint64) bool {
	if next == nil || next.key.Index != index {
		return index <= max(l.covered(), l.untracked().Last)
	}
	return index < l.snapshot().Index && MachineView{next, l.n}.role() == roleReplaced
}

// lastCoveredIndex returns the last index of the log or of the snapshot before it.
func (l lifeView) lastCoveredIndex() uint64 {
	return max(l.end().Index, l.covered(), l.untracked().Last)
}

func (d nodeDifference) inLogs() string {
	switch {
	case d.a.nodeLife == nil:
		return "no node is up"
	case d.entries[0] != nil:
		return fmt.Sprintf("entry %d/%d is %s on %s, and %s on %s", d.terms[0], d.index,
			human.Clip(d.entries[0].label, aboutMax), d.a.node.name, human.Clip(d.entries[1].label, aboutMax), d.b.node.name)
	case d.terms == [2]uint64{}: // one of them has it in a snapshot
		if d.a.lastCoveredIndex() < d.index {
			d.a, d.b = d.b, d.a
		}
		return fmt.Sprintf("%s has a snapshot up to entry %d, the log of %s ends at %d", d.a.node.name, d.a.lastCoveredIndex(), d.b.node.name, d.b.lastCoveredIndex())
	case d.terms[0] == 0:
		return fmt.Sprintf("%s has entry %d/%d, %s has none at that index", d.b.node.name, d.terms[1], d.index, d.a.node.name)
	case d.terms[1] == 0:
		return fmt.Sprintf("%s has entry %d/%d, %s has none at that index", d.a.node.name, d.terms[0], d.index, d.b.node.name)
	}
	return fmt.Sprintf("at index %d %s has term %d, %s has term %d",
		d.index, d.a.node.name, d.terms[0], d.b.node.name, d.terms[1])
}

// HashesEqual reports whether the FSMs of all members that are up have the same contents: the same
// hash after the last applied entry, or nothing applied on any of them. If they differ, why names
// two that do. If no node is up, it reports false.
func (v View) HashesEqual() (equal bool, why string) {
	d, equal := v.membersEqual(sameHash)
	switch {
	case equal:
		return true, ""
	case d.a.nodeLife == nil:
		return false, "no node is up"
	}
	return false, d.a.contents() + ", " + d.b.contents()
}

func sameHash(a, b lifeView) (d nodeDifference, same bool) {
	return nodeDifference{a: a, b: b}, a.hash() == b.hash()
}

// contents describes the contents of the FSM.
func (l lifeView) contents() string {
	m := l.lastApply()
	if !m.Known() && l.hash() != "" {
		return l.node.name + " holds " + l.hash() + " from its disk"
	}
	if !m.Known() {
		return l.node.name + " has applied nothing"
	}
	return fmt.Sprintf("%s holds %s after %s", l.node.name, l.hash(), m.subject)
}

// equalRange is a range of indexes in which two logs were found equal after n events: at each index,
// both had the same entry or both had none. It never changes. To compare the two logs at another
// event, it is enough to look at the indexes that changed in between.
type equalRange struct {
	with     *nodeLife
	n        uint32
	from, to uint64 // indexes, both included
}

// agreedWorth limits how often a new range replaces the one that is kept, because each new one is
// an allocation. A range must have more than this many indexes. It must also start elsewhere, be
// this much longer or shorter, or be this many events away.
const agreedWorth = 64

// eventsPerEntry is about how many events can be checked in the time that it takes to compare one entry.
const eventsPerEntry = 12

// agreement returns a range in which the two logs are known to be equal. ok is false if there is
// none.
func (t *Timeline) agreement(a, b lifeView) (known equalRange, ok bool) {
	p := b.agreed.Load()
	if p == nil || p.with != a.nodeLife {
		return equalRange{}, false
	}
	known = *p
	from, to := min(known.n, a.n), max(known.n, a.n)
	if uint64(to-from)/eventsPerEntry > known.to-known.from { // comparing the logs again is faster
		return equalRange{}, false
	}
	for i := from; i < to; i++ {
		index, touched := t.touches(i, a.nodeLife, b.nodeLife)
		switch {
		case !touched || index < known.from || index > known.to:
		case known.from == known.to:
			return equalRange{}, false
		case index-known.from < known.to-index:
			known.from = index + 1
		default:
			known.to = index - 1
		}
	}
	return known, true
}

// touches returns the index at which an event changed one of the logs of two lives. ok is false if
// it changed neither.
func (t *Timeline) touches(event uint32, a, b *nodeLife) (index uint64, ok bool) {
	r := t.rows.at(event)
	if !r.entersState() {
		return 0, false
	}
	m := t.machine(sm.ID(r.machine))
	if m == nil || m.key == nil || m.ordinary() != catalog.Entry || m.life != a && m.life != b {
		return 0, false
	}
	return m.key.Index, r.typ == sm.Born || m.key.gone.Load() == event
}

// keepAgreed remembers that two logs are equal from one index to another.
func keepAgreed(a, b lifeView, from, to uint64) {
	if to-from < agreedWorth {
		return
	}
	p := b.agreed.Load()
	if p != nil && p.with == a.nodeLife && p.from == from && max(p.n, a.n)-min(p.n, a.n) < agreedWorth &&
		max(p.to, to)-min(p.to, to) < agreedWorth {
		return
	}
	b.agreed.Store(&equalRange{a.nodeLife, a.n, from, to})
}

// For raft, a term and an index name one entry. But a power cut can give a term a second leader:
//
//	write n1 add c 1   write 1 becomes entry 2/3
//	crash all power    all forget that entry, and term 2
//	write n2 add c 1   n2 has won term 2, and write 2 becomes entry 2/3
//
// These twins even have the same contents, so logs that have one or the other are equal. But write 1 is lost, and write 2 is not.
// So each copy belongs to the write that has proposed it. Without such a write, as for a no-op, the contents decide.

// noteProposal takes an attribute of a machine. An entry gets its proposal in the instant of its birth, before any view sees it.
func (m *Machine) noteProposal(e *sm.Event) {
	if e.Key == catalog.AttrExec && m.isRaftEntry() {
		m.key.proposal.CompareAndSwap(0, uint32(max(e.Num, 0)))
	}
}

// same reports whether two machines at the same index are copies of one entry. If one of them is nil, it reports false.
func (m *Machine) same(as *Machine) bool {
	if !m.sameContents(as) {
		return false
	}

	own := m.key.proposal.Load()
	other := as.key.proposal.Load()
	return own == other || own == 0 || other == 0
}

// sameContents reports whether two entries at the same index have the same term and contents. If one of
// them is nil, it reports false. In a joined run, labels only describe the contents, so the term decides.
// In a trace, it decides if both are known.
func (m *Machine) sameContents(as *Machine) bool {
	switch {
	case m == nil || as == nil:
		return false
	case m.model() == catalog.DqliteEntry:
		return m.life.node.sameCluster(as.life.node) && (m.key.Term == as.key.Term || min(m.key.Term, as.key.Term) == 0)
	}
	return m.key.Term == as.key.Term && (rules.SameContents(m.label, as.label) || m.t().Records().SummaryLabels)
}

// SameEntry reports whether two machines are copies of the same log entry: equal index, term and
// contents, and not from different writes. They may be on different nodes.
func SameEntry(a, b *Machine) bool {
	return a != nil && b != nil && a.key != nil && b.key != nil && a.key.Index == b.key.Index && a.same(b)
}

// copyOn returns a node's newest copy of an entry, or the zero view. Unlike View.Entry, it never returns a twin.
func (v View) copyOn(node string, entry *Machine) MachineView {
	if entry == nil || entry.key == nil {
		return MachineView{}
	}
	for c := range v.eachCopy(entry) {
		if c.Node() == node {
			return c
		}
	}
	return MachineView{}
}

// FirstCopy returns the oldest copy of an entry on any node, or the zero view.
func (v View) FirstCopy(entry *Machine) (first MachineView) {
	m := v.t.own(entry)
	if m == nil || !m.isRaftEntry() {
		return first
	}

	for c := range v.eachCopy(m) {
		first = c
	}
	return first
}

// CopyOn returns a node's newest copy of an entry, or the zero view. View.Entry can return another entry, if the term has had two leaders.
func (v View) CopyOn(node string, entry *Machine) MachineView { return v.copyOn(node, v.t.own(entry)) }

// hasTwin reports whether a node's entry only shares its term and index with this one, which may be nil.
func (v View) hasTwin(node string, entry *Machine) bool {
	if entry == nil || len(v.PowerCuts()) == 0 {
		return false
	}
	own := v.Entry(node, entry.key.Term, entry.key.Index)
	return own.Known() && !own.same(entry)
}

// noteDivergences keeps what the watcher has found out about wrong data at the newest event.
func (t *Timeline) noteDivergences() {
	all := t.watcher.Divergences()
	for ; t.diverged < len(all); t.diverged++ {
		t.addFinding(keyframe.Finding{Event: max(0, t.rows.length-1), Divergence: new(all[t.diverged])})
	}
}

// Diverged says why a running node's data is wrong through no fault of raft. ok is false if nothing
// like that is known.
func (v View) Diverged(node string) (d rules.DataDivergence, ok bool) {
	n := v.t.node(node)
	if n == nil {
		return d, false
	}
	if newest := stepAt(&n.diverged, v.n); newest != nil && newest.Entry != 0 && v.Node(node).Up {
		return *newest, true
	}
	return d, false
}
