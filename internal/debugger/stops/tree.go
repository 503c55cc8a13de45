package stops

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// WriteTree has the operations of a write, over all its attempts.
type WriteTree struct {
	subject  sm.ID
	attempts []*replay.Machine
	entries  []*replay.Machine // of the attempts that have one
	members  map[sm.ID]bool

	// A step can pass thousands of instants, and a walk for each would be slow. The tree is the same at all these moments.
	run      *replay.Timeline
	from, to int

	walk replay.TreeWalk
}

// TreeAt returns the tree of the subject, which must be a write that has begun. It is valid until the finder's next call.
func (f *Finder) TreeAt(v replay.View) *WriteTree {
	tree := &f.tree
	if tree.holdsAt(f.Subject, v) {
		return tree
	}

	*tree = WriteTree{subject: f.Subject, members: map[sm.ID]bool{}, run: v.Timeline(), from: v.Events(), to: v.Events(), walk: tree.walk}
	tree.walk.Place = func(int, replay.MachineView, int) replay.Placement { return replay.PlaceRow }
	for _, attempt := range facts.CallOf(v, v.Machine(f.Subject).Machine).Attempts {
		tree.attempts = append(tree.attempts, attempt.Machine)
		if entry := v.Outcome(attempt.Machine).Entry; entry != nil {
			tree.entries = append(tree.entries, entry)
		}
	}

	tree.walk.Walk(v.Of(tree.attempts[0])) // a retry is an effect of the attempt before it
	for _, row := range tree.walk.Rows {
		tree.members[row.ID()] = true
	}
	return tree
}

func (t *WriteTree) holdsAt(subject sm.ID, v replay.View) bool {
	return t.subject == subject && t.run == v.Timeline() && t.from <= v.Events() && v.Events() <= t.to
}

// Has reports whether an operation is in the tree.
func (t *WriteTree) Has(m replay.MachineView) bool { return m.Known() && t.members[m.ID()] }

// Watches reports whether a step is sure to stop at the next move of an operation. A resent request may only fail again.
func (t *WriteTree) Watches(v replay.View, m replay.MachineView) bool {
	return t.Has(m) && !facts.IsPartOfResent(v, m, t.began())
}

// began returns the position of the write's first event.
func (t *WriteTree) began() int { return t.attempts[0].BornEvent() }

// isOthers reports whether an operation only serves other calls. An entry that may decide the write's fate does more.
func (t *WriteTree) isOthers(m replay.MachineView) bool {
	if !m.Known() { // a long run has forgotten it
		return true
	}

	kind := m.Kind().Model()
	if kind == catalog.Entry {
		return !t.Has(m) && !t.isRival(m.Machine)
	}
	return catalog.IsFrequent(kind) && !t.Has(m)
}

// isRival reports whether no log can have both an entry and one of the write, or whether it may be another copy.
func (t *WriteTree) isRival(entry *replay.Machine) bool {
	term, index, _ := entry.Position()
	return slices.ContainsFunc(t.entries, func(own *replay.Machine) bool {
		ownTerm, ownIndex, _ := own.Position()
		return index == ownIndex || index < ownIndex && term > ownTerm
	})
}

// passes reports whether the events between two moments only serve other calls. Then the tree holds at both. It may report false
// although they do.
func (t *WriteTree) passes(subject sm.ID, before, after replay.View) bool {
	if t.subject != subject || t.run != after.Timeline() {
		return false
	}

	// Between two steps, there are only a few commands and lines of raft's log.
	const gapMax = 16
	from := min(before.Events(), t.to)
	to := max(after.Events(), t.from)
	if before.Events()-from > gapMax || to-after.Events() > gapMax {
		return false
	}

	v := t.run.At(to)
	for i := from; i < to; i++ {
		isInStep := before.Events() <= i && i < after.Events()
		switch e := t.run.Event(i); {
		case e.Type == sm.Log, e.Type == sm.Command && !isInStep:
		case e.Machine == 0, t.members[e.Other], !t.isOthers(v.Machine(e.Machine)), len(t.run.BrokenAt(i)) > 0:
			return false
		}
	}

	t.from = min(t.from, from)
	t.to = max(t.to, to)
	return true
}

// changesBy reports whether an event changes a row of the tree, other than by one more failure of the same sort.
func (t *WriteTree) changesBy(v replay.View, e *sm.Event) bool {
	return t.isTouchedBy(e) && !facts.IsRepeat(v, e, t.began())
}

func (t *WriteTree) isTouchedBy(e *sm.Event) bool {
	switch e.Type {
	case sm.Born, sm.Moved, sm.Failed, sm.Abandoned:
		return t.members[e.Machine]
	case sm.Linked:
		return t.members[e.Machine] && t.members[e.Other]
	case sm.Attributed:
		return t.members[e.Machine] && (e.Key == catalog.AttrHeld || e.Key == catalog.AttrFault)
	}
	return false
}

// hasNewFate reports whether a copy has left a cache, or an entry has another fate. Neither needs an event in the tree.
func (t *WriteTree) hasNewFate(before, after replay.View) bool {
	for id := range t.members {
		member := t.run.Machine(id)
		wasCached := t.run.At(before.Events()).CachedCopy(member).State == replay.InCache
		if wasCached && after.CachedCopy(member).State != replay.InCache {
			return true
		}
	}
	return slices.ContainsFunc(t.entries, func(entry *replay.Machine) bool { return before.Fate(entry) != after.Fate(entry) })
}
