package rules

import (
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
	for _, x := range append([]*entry(nil), w.newEntries...) {
		if x.node == n && x.loaded {
			x.addEarly(w)
		}
	}
	n.loading, n.known = false, true
	w.loading--
	before := n.before
	n.before = log{}
	if n.server {
		n.checkKept(w, &before)
		return
	}
	if !n.beforeKnown {
		return
	}
	var lost []*entry
	for _, at := range before.slots {
		x := at.entry
		if x == nil || before.mayLack(x.index) {
			continue
		}
		if y := n.log.find(x.index); y == nil || !y.same(x) {
			lost = append(lost, x)
		}
	}
	if len(lost) == 0 {
		return
	}
	first, last := lost[0], lost[len(lost)-1]
	what := "entry " + first.String()
	if len(lost) > 1 {
		what = "entries " + first.String() + " to " + last.String()
	}
	f := w.found(DurableLog, "%s had stored %s, and does not find that on its disk after a restart", n.name, what)
	f.event(first.born, n).event(last.born, n).event(w.seq, n).machine(first.id, last.id)
	if y := n.log.find(first.index); y != nil {
		f.machine(y.id)
	}
	f.report()
	for _, x := range lost {
		w.lostCopy(x, w.seq, "does not find it after a restart")
	}
}
