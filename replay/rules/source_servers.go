package rules

import (
	"cmp"
	"math"
	"slices"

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

// No recording shows what happens to the files of a real server while it is down. An operator may wipe them and reuse the ID, or
// run RecoverCluster on them. The rules infer that from what the server finds at its next start.

// notWatched is the watchedFrom of a server that may be running without a recording.
const notWatched = math.MaxUint64

// recordingEnd is how the last stretch of a server's recording ended.
type recordingEnd struct {
	seq     uint64
	members indexedConfig
	leftLog bool // it shut down with entries in its log
}

// noteRecordingEnd handles the end of a stretch.
func (n *node) noteRecordingEnd(w *Watcher, how machineState) {
	if how == stateUnseen {
		n.watchedFrom = notWatched
	}
	if n.mayBeUnread() {
		n.beforeKnown = false
		w.cannotDecide(DurableLog, "raft did not start on "+n.name+", so its log may only have been unreadable")
		return
	}

	n.doneLoading(w)
	n.known = n.known && how == stateStopped
	n.left = recordingEnd{seq: w.seq, members: n.members, leftLog: n.known && n.hasLog()}
}

func (n *node) hasLog() bool { return n.log.last() != nil || n.untracked.Last > 0 }

// mayBeUnread reports whether a starting server may only seem to have no log. A store that returns errors looks like that too,
// but then NewRaft fails.
func (n *node) mayBeUnread() bool { return n.loading && !n.raftRuns && !n.hasLog() }

// showsRaftRunning reports whether an event of a starting server proves that NewRaft could read the stores. Until then, it only
// writes the term and logs errors (api.go, NewRaft).
func (w *Watcher) showsRaftRunning(e *sm.Event) bool {
	if e.Type == sm.Born {
		return w.kinds[e.Kind] != catalog.Meta
	}
	return e.Type == sm.Log && e.Key != "ERROR"
}

// isWiped reports whether a server has at most the entry that BootstrapCluster writes.
func (n *node) isWiped() bool { return n.end() <= 1 }

// isReplaced reports whether a starting server owes the cluster nothing of what it had stored under its ID. A nonvoter that has lost
// only a part of its log has not been replaced: its store is at fault.
func (n *node) isReplaced() bool {
	wipedNonvoter := n.asVoter.isOver() && n.isWiped()
	return n.asMember.isOver() || wipedNonvoter
}

// inferCommit takes the newest configuration for committed if a majority of its voters has stored it. A recording only shows a commit
// at the leader's next call. By then, RemoveServer has returned, and a test may have replaced the server.
func (w *Watcher) inferCommit() {
	newest := w.newestConfig
	var holders []string
	for _, n := range w.order {
		if n.members.index == newest.index && n.members.Same(newest.Members) {
			holders = append(holders, n.name)
		}
	}
	if newest.hasQuorum(holders) {
		w.commitMembers(newest)
	}
}

// mayBeRemoved reports whether the other voters can have committed the removal of a server without a recording that shows it.
func (n *node) mayBeRemoved(w *Watcher) bool {
	others := n.left.members
	others.Voters = slices.DeleteFunc(slices.Clone(others.Voters), func(name string) bool { return name == n.name })

	var unwatched []string
	for _, m := range w.order {
		if m != n && m.watchedFrom > n.left.seq {
			unwatched = append(unwatched, m.name)
		}
	}

	proposed := w.newestConfig.index > n.asMember.began && !w.newestConfig.Has(n.name)
	if proposed { // only the leader may have known of the commit
		return len(unwatched) > 0
	}
	return others.hasQuorum(unwatched)
}

// wasRecovered reports whether RecoverCluster has rewritten the files of a starting server. It moves the whole log into a snapshot
// whose configuration has the index 1 (api.go). Raft can leave such files too, but not after a shutdown, and not with other members.
func (n *node) wasRecovered() bool {
	if n.hasLog() || n.snapshotIndex == 0 || n.members.index != 1 || n.left.members.index == 0 {
		return false
	}
	reconfigured := n.left.members.index > 1 || !n.left.members.Same(n.members.Members)
	compactedWhileDown := n.left.leftLog && n.complete
	return reconfigured || compactedWhileDown
}

// startsRecovered handles the first start of a server after RecoverCluster. Its members replace all earlier ones.
func (n *node) startsRecovered(w *Watcher) {
	w.overrides[causeRecovery].renew(overrideEvent{n.name, w.seq, n})

	for _, m := range w.order {
		if m == n || !m.up { // the others may have joined after the recovery of another server
			m.asMember = roleTenure{}
			m.asVoter = roleTenure{}
		}
	}
	w.newestConfig = n.members
	w.committedConfig = indexedConfig{}
	w.commitMembers(n.members)
}
