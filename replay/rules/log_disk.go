package rules

import (
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// diskOp is an operation in progress that changes a node's log, snapshot or state machine.
type diskOp struct {
	n     *node
	life  uint32
	kind  *sm.Kind
	id    sm.ID
	index uint64 // of the snapshot
	term  uint64
	hash  string // of the restored state

	install bool // the snapshot comes from a leader
}

func (s *diskOp) machineKind() *sm.Kind { return s.kind }

func (w *Watcher) bornDiskOp(e *sm.Event, kind *sm.Kind) {
	n := w.nodeOf(e.Node)
	s := &diskOp{n: n, life: e.Life, kind: kind, id: e.Machine}
	w.machines[e.Machine] = s
	if e.Life != n.life {
		return
	}
	//raftscope:covers removalKind
	switch kind {
	case catalog.Truncate, catalog.Compact:
		if r, ok := catalog.ParseRange(e.Key); ok {
			n.log.startRemoval(removedRange{e.Machine, r.First, r.Last})
		}
	case catalog.Restore:
		n.lastApplied = 0
	}
	switch kind {
	case catalog.Snapshot: // it does not change the log
		w.snapshots = true
	case catalog.Compact, catalog.Install, catalog.Restore:
		w.snapshots = true
		n.logOps++
	default:
		n.logOps++
	}
}

func (s *diskOp) entered(w *Watcher, e *sm.Event, to machineState) {
	if !to.finished() {
		return
	}
	s.ended(w, e)
	failedWrite := to == stateFailed && (s.kind == catalog.Append || s.kind == catalog.Truncate)
	if failedWrite || s.install { // raft's members may then ignore entries that stay in its log
		s.n.committedConfigs, s.n.configsSince = nil, e.Seq
	}
	if s.n.life != s.life || to != stateDone {
		return
	}
	//raftscope:covers removalKind
	switch s.kind {
	case catalog.Truncate, catalog.Compact:
		s.n.log.endRemoval(s.id)
	case catalog.Snapshot:
		s.n.snapshotIndex = max(s.n.snapshotIndex, s.index)
	case catalog.Restore:
		s.n.restored(w, s, e)
	}
}

func (s *diskOp) ended(w *Watcher, _ *sm.Event) {
	delete(w.machines, s.id)
	if s.n.life == s.life && s.n.logOps > 0 && s.kind != catalog.Snapshot {
		s.n.logOps--
	}
}

func (s *diskOp) attribute(w *Watcher, e *sm.Event) {
	switch e.Key {
	case catalog.AttrIndex:
		s.index = uint64(e.Num)
	case catalog.AttrTerm:
		s.term = uint64(e.Num)
	case catalog.AttrWhy:
		s.install = e.Text == catalog.WhyInstall
	case catalog.AttrConfiguration:
		if s.kind == catalog.Snapshot && !s.install && s.life == s.n.life {
			s.checkMembers(w, e)
		}
	case catalog.AttrHash:
		s.hash = e.Text
	}
}

// restored handles a snapshot that the state machine loaded, at a start or from the leader. The
// log must continue right after it.
func (n *node) restored(w *Watcher, s *diskOp, e *sm.Event) {
	n.stateKnown = true
	if s.install {
		n.baked = diskLog{}
		w.installedAfterCuts(n, s.index)
	}
	if s.index == 0 {
		return
	}
	n.snapshotIndex = s.index
	n.loadData(w, s.hash, s.index)
	if s.hash != "" && s.term != 0 {
		w.compareState(n, hashNumber(s.hash), s.term, s.index, e.Seq, s.id)
	}
	if n.loading || !n.complete || n.gapReported || !n.known || n.untracked.Has(s.index+1) {
		return
	}
	x, next := n.log.first(), uint64(0)
	for y := range n.log.after(s.index) { // the log may still have entries that are in the snapshot
		x, next = y, y.index
		break
	}
	if n.untracked.First > s.index {
		next = n.untracked.First
	}
	if x != nil && next > s.index+1 {
		n.gapReported = true
		w.newViolation(DurableLog, "the snapshot that %s restores ends with entry %d, and its log continues with entry %d only: %s in neither",
			n.name, s.index, next, entriesAre(s.index+1, next-1)).because(catalog.LogHasGap).event(x.born, n).event(e.Seq, n).machine(s.id, x.id).report()
	}
}
