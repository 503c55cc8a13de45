package replay

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"raftscope/replay/keyframe"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// FirstEvent returns the position from which the timeline has every event, so begin each loop over events there. It is 0 unless
// raftscope holds only a part of a long run in memory. Then most earlier events are blank, and have no type.
func (t *Timeline) FirstEvent() int { return t.origin.Events }

// timelineStart is where a timeline begins in its run. It is zero unless the timeline has begun at a keyframe.
type timelineStart struct {
	keyframe.Point
	unborn   []keyframe.IDs     // before it
	excerpts []keyframe.Excerpt // only their positions
	place    atomic.Pointer[keyframe.Place]

	treesMu sync.Mutex
	trees   map[sm.ID]bool // see SetHasTree

}

// unbornMax limits the gaps between machines that a timeline remembers. Only a damaged recording has any.
const unbornMax = 1024

// Findings returns what the rules have found since the start of the run.
func (t *Timeline) Findings() []keyframe.Finding { return items(&t.findings) }

// Watcher returns what checks the safety rules, or nil.
func (t *Timeline) Watcher() *rules.Watcher { return t.watcher }

// SetPlace says where the timeline belongs in a long run.
func (t *Timeline) SetPlace(p keyframe.Place) { t.origin.place.Store(&p) }

// Place returns what SetPlace has set, or the zero value.
func (t *Timeline) Place() keyframe.Place {
	if p := t.origin.place.Load(); p != nil {
		return *p
	}
	return keyframe.Place{}
}

// Point returns the moment after the view's last event. The view must not be before the timeline's FirstEvent.
func (v View) Point() keyframe.Point {
	p := keyframe.Point{Events: v.Events(), Seq: v.Seq(), At: v.t.timeAt(v.n), Instants: v.Instants(), Machine: v.t.origin.Machine}
	if all := v.Machines(); len(all) > 0 {
		p.Machine = max(p.Machine, all[len(all)-1].ID())
	}
	return p
}

// ForgottenTerm returns the term of an entry that a node has applied and still stores, but that has no machine in this window.
// Otherwise it returns 0.
func (v View) ForgottenTerm(node string, index uint64) uint64 {
	if l := v.life(node); l.nodeLife != nil {
		return l.forgottenTerm(index)
	}
	return 0
}

// Touched returns the machines up to an ID that the events between two positions are about, in no order and with repeats.
func (t *Timeline) Touched(from, to int, upTo sm.ID) (ids []sm.ID) {
	for i := from; i < to; i++ {
		w := t.rows.at(uint32(i))
		if id := sm.ID(w.machine); id != 0 && id <= upTo {
			ids = append(ids, id)
		}
		if w.typ == sm.Linked && sm.ID(w.aux) <= upTo {
			ids = append(ids, sm.ID(w.aux))
		}
	}
	return ids
}

// TakeOver makes the timeline check the rules in place of one with the same last event. That one must get no more events.
func (t *Timeline) TakeOver(old *Timeline) {
	t.SetKnownFindings(old.Findings())
	t.continueChecks(old.invariantChecks)
	old.watcher = nil
}

// skippedMachines numbers a list of machines from which a keyframe has left some out.
type skippedMachines struct {
	count    int
	ordinals []int // of those that the keyframe carries, which begin the list
}

// ordinal returns the ordinal of the machine at a position of the list.
func (s *skippedMachines) ordinal(i int) int {
	if i < len(s.ordinals) {
		return s.ordinals[i]
	}
	return s.count + i + 1
}

// ordinals returns those of keyframe.Carried.
func (m *Machine) ordinals() (nth, nthOn int) {
	k := m.group.kind
	return k.skipped.ordinal(len(bornBefore(items(&k.machines), m.born))), m.group.skipped.ordinal(len(bornBefore(items(&m.group.machines), m.born)))
}

// position returns the position of the nth machine in the list, or -1 if it is left out.
func (s *skippedMachines) position(n int) int {
	if n > s.count+len(s.ordinals) {
		return n - s.count - 1
	}
	return slices.Index(s.ordinals, n)
}

// isForgotten reports whether the keyframe has left out a machine that the timeline does not have.
func (t *Timeline) isForgotten(id sm.ID) bool {
	return id != 0 && id <= t.origin.Machine && !slices.ContainsFunc(t.origin.unborn, func(r keyframe.IDs) bool { return r.Has(id) })
}

// aboutForgotten reports whether all that e lacks is forgotten machines. m is its machine, or nil.
func (t *Timeline) aboutForgotten(e *sm.Event, m *Machine) bool {
	if e.Type == sm.Linked && t.machine(e.Other) == nil {
		return t.isForgotten(e.Other) && (m != nil || t.isForgotten(e.Machine))
	}
	return m == nil && t.isForgotten(e.Machine)
}

// takeForgotten handles an event about a forgotten machine. Of these, only applied entries still move.
func (t *Timeline) takeForgotten(e *sm.Event, at uint32) {
	k := t.Kind(catalog.Entry.Name())
	moves := e.Type == sm.Moved || e.Type == sm.Failed
	if !moves || t.carrying || k == nil || int(max(e.From, e.State)) >= len(k.spec.States) || k.group(e.Node) == nil {
		return
	}
	k.on(e.Node).change(at, e.From, e.State)
	if l := t.lives[t.rows.at(at).place]; l != nil {
		l.forgottenMoved(k.roles[e.State], at)
	}
}

// machineOrStub is machine, but for a forgotten entry it returns a machine that only has a name and a kind.
func (t *Timeline) machineOrStub(id sm.ID) *Machine {
	m := t.machine(id)
	if m != nil || !t.isForgotten(id) {
		return m
	}
	if entry := t.Kind(catalog.Entry.Name()); entry != nil {
		return &Machine{id: uint32(id), group: &machineGroup{kind: entry}}
	}
	return nil
}

// onlyNamed reports whether a machine from named has no events.
func (m *Machine) onlyNamed() bool { return m.life == nil }

// SetLesson notes that a lesson shows the run. It changes how faults are worded, and no fact.
func (t *Timeline) SetLesson(l *keyframe.Lesson) { t.lesson.Store(l) }

// Lesson returns what SetLesson has set, or nil.
func (t *Timeline) Lesson() *keyframe.Lesson { return t.lesson.Load() }

// forgottenLog has the entries of a log that a keyframe has left out. The node has applied them, and only their terms are known.
type forgottenLog struct {
	terms []keyframe.Terms                     // at the keyframe, ascending
	left  appendList[valueStep[catalog.Range]] // those of them that are still in the log

	now []keyframe.Terms // at the newest event; for the writer
}

// forget makes the parts of a log forgotten that have no machines.
func (g *logHistory) forget(whole []keyframe.Terms) {
	known := g.now
	for _, part := range whole {
		for ; len(known) > 0 && known[0].index <= part.Last; known = known[1:] {
			if i := known[0].index; i > part.First {
				g.forgotten.terms = append(g.forgotten.terms, keyframe.Terms{First: part.First, Last: i - 1, Term: part.Term})
			}
			part.First = max(part.First, known[0].index+1)
		}
		if part.First <= part.Last {
			g.forgotten.terms = append(g.forgotten.terms, part)
		}
	}
	g.forgotten.now = slices.Clone(g.forgotten.terms)
	g.forgotten.show(0)
}

func (f *forgottenLog) show(event uint32) {
	var left catalog.Range
	if n := len(f.now); n > 0 {
		left = catalog.Range{First: f.now[0].First, Last: f.now[n-1].Last}
	}
	set(&f.left, event, left)
}

// forgottenMoved updates the log after a forgotten entry entered a state. Its index is not known, but a compaction works from the
// front, and all other removals from the back.
func (l *nodeLife) forgottenMoved(to entryRole, event uint32) {
	all := l.log.forgotten.now
	if len(all) == 0 || !to.gone() {
		return
	}
	index := all[len(all)-1].Last
	if to == roleCompacted {
		index = all[0].First
		l.compact(event, index)
	}
	l.log.dropForgotten(catalog.Range{First: index, Last: index}, event)
}

// dropForgotten removes the forgotten entries in a range at either end of them.
func (g *logHistory) dropForgotten(r catalog.Range, event uint32) {
	f := &g.forgotten
	if len(f.now) == 0 {
		return
	}
	for len(f.now) > 0 && r.Has(f.now[0].First) {
		if part := &f.now[0]; part.Last > r.Last {
			part.First = r.Last + 1
		} else {
			f.now = f.now[1:]
		}
	}
	for n := len(f.now); n > 0 && r.Has(f.now[n-1].Last); n = len(f.now) {
		if part := &f.now[n-1]; part.First < r.First {
			part.Last = r.First - 1
		} else {
			f.now = f.now[:n-1]
		}
	}
	f.show(event)
	g.noteEnds(event)
}

// forgottenTerm returns the term of the forgotten entry at an index, or 0.
func (l lifeView) forgottenTerm(index uint64) uint64 {
	l = l.lifeOnDisk()
	all := l.log.forgotten.terms
	i, _ := slices.BinarySearchFunc(all, index, func(part keyframe.Terms, index uint64) int { return cmp.Compare(part.Last, index) })
	if i == len(all) || index < all[i].First || !stepAt(&l.log.forgotten.left, l.n).Has(index) {
		return 0
	}
	return all[i].Term
}

// forgottenTerms returns the forgotten parts of the log.
func (l lifeView) forgottenTerms() (parts []keyframe.Terms) {
	l = l.lifeOnDisk()
	left := stepAt(&l.log.forgotten.left, l.n)
	for _, part := range l.log.forgotten.terms {
		if part.First, part.Last = max(part.First, left.First), min(part.Last, left.Last); part.First <= part.Last {
			parts = append(parts, part)
		}
	}
	return parts
}

// logTerms returns the whole log, in as few parts as possible.
func (l lifeView) logTerms() (parts []keyframe.Terms) {
	add := func(part keyframe.Terms) {
		if n := len(parts); n > 0 && parts[n-1].Term == part.Term && parts[n-1].Last+1 == part.First {
			parts[n-1].Last = part.Last
		} else {
			parts = append(parts, part)
		}
	}
	forgotten := l.forgottenTerms()
	for c := l.entries(); c.next(); {
		index, term := c.at()
		for ; len(forgotten) > 0 && forgotten[0].First < index; forgotten = forgotten[1:] {
			add(forgotten[0])
		}
		add(keyframe.Terms{First: index, Last: index, Term: term})
	}
	for _, part := range forgotten {
		add(part)
	}
	return parts
}

// forgottenDifference returns the first index at which two logs differ without a machine on either side. It can only be where a
// part of one log begins or ends.
func forgottenDifference(a, b lifeView) (first nodeDifference, differ bool) {
	if len(a.lifeOnDisk().log.forgotten.terms)+len(b.lifeOnDisk().log.forgotten.terms) == 0 {
		return first, false
	}
	for _, l := range [...]lifeView{a, b} {
		borders := []uint64{l.covered() + 1, l.untracked().Last + 1, l.lastCoveredIndex() + 1}
		for _, part := range l.forgottenTerms() {
			borders = append(borders, part.First, part.Last+1)
		}
		for _, index := range borders {
			d := nodeDifference{a: a, b: b, index: index, terms: [2]uint64{a.forgottenTerm(index), b.forgottenTerm(index)}}
			if d.terms[0] == d.terms[1] || differ && first.index < index || a.entryAt(index) != nil || b.entryAt(index) != nil {
				continue
			}
			if lacksA, lacksB := d.terms[0] == 0, d.terms[1] == 0; !(lacksA && a.covers(nil, index) || lacksB && b.covers(nil, index)) {
				first, differ = d, true
			}
		}
	}
	return first, differ
}

// hasForgotten reports whether a node has a forgotten copy of an entry.
func (v View) hasForgotten(entry *Machine) bool {
	for l := range v.eachLife {
		if term := l.forgottenTerm(entry.key.Index); term > 0 && term == entry.key.Term {
			return true
		}
	}
	return false
}
