package rules

import (
	"math"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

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
