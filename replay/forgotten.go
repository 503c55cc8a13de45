package replay

import (
	"cmp"
	"slices"

	"raftscope/replay/keyframe"
	"raftscope/sm/catalog"
)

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
