package rules

import (
	"cmp"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The recordings of real servers say less than a simulation. Only tests have contents. Of the entries that a log has when a
// recording begins, only the last one has a machine. A server can run without being recorded, and a kill loses its last calls.

// AnyRule is the Rule of an Undecided that limits all rules.
const AnyRule = "all"

// bornServer adds a server of a joined run. Until its recording begins, its log can have anything.
func (w *Watcher) bornServer(e *sm.Event) {
	n := w.nodeOf(e.Key)
	n.server, n.complete = true, false
	n.watchedFrom = notWatched
	if e.State == catalog.ServerMentioned {
		w.cannotDecide(AnyRule, n.name+" has no recording, so it is not checked")
	}
}

// bornOnServer starts a stretch of a server's recording. All that the server knew follows in the same instant.
func (n *node) bornOnServer(w *Watcher, in machineState) {
	n.server, n.complete, n.bornLeader, n.snapshotIndex = true, true, in == stateLeader, 0
	n.campaigns = in == stateCandidate
	n.watchedFrom = min(n.watchedFrom, w.seq)
}

// noteResumedRecording handles a stretch that begins while the server is running.
func (n *node) noteResumedRecording(w *Watcher) {
	n.complete, n.wholeLife, w.snapshots = false, false, true
	n.raftRuns = true
	n.watchedFrom = w.seq
	w.cannotDecide(AnyRule, n.name+" is not checked before its recording began, or in a gap")
}

// startServers ends the loading of all servers, at the end of an instant.
func (w *Watcher) startServers() {
	for _, n := range w.order {
		if !n.mayBeUnread() {
			n.doneLoading(w)
		}
		if n.bornLeader && n.up {
			w.elected(n, n.machine, w.seq)
		}
		n.bornLeader = false
	}
}

// checkKept checks that a server still has the highest entry that it must have kept since its recording was interrupted.
func (n *node) checkKept(w *Watcher, before *diskLog) {
	x := cmp.Or(n.mustKeep(w, before), n.kept)
	if n.kept = nil; x == nil {
		return
	}
	end, y := n.end(), n.log.find(x.index)
	if y != nil && y.same(x) || y == nil && end >= x.index || x.index <= n.snapshotIndex {
		if w.isCommitted(x) {
			n.kept = x
		}
		return
	}

	w.inferCommit()
	switch {
	case n.isReplaced():
		n.votes = nil
		return
	case n.isWiped() && n.mayBeRemoved(w):
		n.votes = nil
		w.cannotDecide(DurableLog, n.name+" was wiped, and no recording shows whether it had been removed")
		return
	}

	f := w.newViolation(DurableLog, "%s had stored entry %s, and now its log ends at index %d", n.name, x, end)
	if y != nil {
		f = w.newViolation(DurableLog, "%s had stored entry %s, and now it has %s there", n.name, x, y)
	}
	f.because(catalog.LogShrank).entry(x).event(w.seq, n).machine(n.machine).report()
	w.lostCopy(x, w.seq, "no longer has it")
}

// mustKeep returns the highest entry of an earlier log that raft cannot have truncated since, or nil. That is a committed entry,
// or any entry if the server has not run in between.
func (n *node) mustKeep(w *Watcher, before *diskLog) *entry {
	for x := range before.backward {
		switch {
		case before.mayLack(x.index), x.state == stateReplaced:
		case x.loaded && x.state == stateStored: // its write may have been in progress when the recording began
		case n.beforeKnown && n.complete, w.isCommitted(x):
			return x
		}
	}
	return nil
}

func (w *Watcher) isCommitted(x *entry) bool {
	p := w.findPlace(x.index)
	return p != nil && p.committed != nil && p.committed.same(x)
}

// end returns the last index in a node's log or in its snapshot.
func (n *node) end() uint64 {
	end := max(n.snapshotIndex, n.untracked.Last)
	if last := n.log.last(); last != nil {
		end = max(end, last.index)
	}
	return end
}
