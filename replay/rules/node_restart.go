package rules

import (
	"cmp"
	"iter"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stopLoading ends the loading of a node's log at the first event that is not about an entry on
// disk. Clients may already call before raft has started. Their requests wait.
func (n *node) stopLoading(w *Watcher, e *sm.Event) {
	if e.Life != n.life || e.Machine == n.machine {
		return
	}
	switch e.Type {
	case sm.Log:
	case sm.Born:
		switch w.kinds[e.Kind] {
		case catalog.Entry, catalog.Apply, catalog.Exec, catalog.Read, catalog.Snapshot:
			return
		}
	default:
		return
	}
	n.doneLoading(w)
}

// doneLoading compares the log that a node found on disk with what it had stored.
func (n *node) doneLoading(w *Watcher) {
	if !n.loading {
		return
	}
	for _, x := range slices.Clone(w.newEntries) {
		if x.node == n && x.loaded {
			x.addEarly(w)
		}
	}
	n.loading, n.known = false, true
	w.loading--
	before := n.before
	n.before = diskLog{}
	if n.server {
		if n.wasRecovered() {
			n.startsRecovered(w)
		}
		n.checkKept(w, &before)
		return
	}
	if !n.beforeKnown {
		return
	}
	var first, last *entry
	for x := range n.lacks(&before) {
		first, last = cmp.Or(first, x), x
	}
	if first == nil {
		return
	}
	f := w.newViolation(DurableLog, "%s had stored ", n.name).because(catalog.LostAtRestart)
	if last == first {
		f.addText("entry %s", first)
	} else {
		f.addText("entries %s to %s", first, last)
	}
	f.addText(", and does not find that on its disk after a restart")
	f.entry(first).entry(last).event(w.seq, n)
	if y := n.log.find(first.index); y != nil {
		f.machine(y.id)
	}
	f.report()
	for x := range n.lacks(&before) {
		w.lostCopy(x, w.seq, "does not find it after a restart")
	}
}

// lacks returns the entries that an earlier log of the node had for certain, and its log does not have.
func (n *node) lacks(before *diskLog) iter.Seq[*entry] {
	return func(yield func(*entry) bool) {
		for x := range before.after(0) {
			y := n.log.find(x.index)
			if lost := (y == nil || !y.same(x)) && !before.mayLack(x.index); lost && !yield(x) {
				return
			}
		}
	}
}
