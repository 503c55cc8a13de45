package rules

import "slices"

// An operator can override raft. RecoverCluster commits a node's whole log and replaces its
// configuration, without asking any other node. Raft.Restore replaces the leader's data before any
// other node knows. What breaks then is really broken, so the rules report it. But they name the
// cause, and report each rule only once for it.

// override is something that an operator did behind raft's back.
type override struct {
	what     string // "the recovery of n3"
	seq      uint64
	node     *node
	only     string   // the one rule that it can break; empty: all that are overridable
	reported []string // the rules that it broke
}

// overridable lists the rules that only hold if all nodes agree on the members and on what is committed.
var overridable = []string{ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, AcknowledgedWrite, OneConfiguration}

// recovers handles a life in which RecoverCluster runs.
func (n *node) recovers(w *Watcher, seq uint64) {
	n.recovering, n.stateKnown = true, true
	w.override = &override{what: "the recovery of " + n.name, seq: seq, node: n}
}

// restoresBackup handles a leader that stores a user's backup as its snapshot.
func (n *node) restoresBackup(w *Watcher, seq uint64) {
	w.override = &override{what: "the restore of a backup on " + n.name, seq: seq, node: n, only: StateMachineSafety}
}

// skips handles a node that starts without restoring its snapshot, although its data on disk is older.
func (n *node) skips(w *Watcher, seq uint64) {
	n.stateKnown = true
	w.override = &override{what: n.name + " started with old data and NoSnapshotRestoreOnStart", seq: seq, node: n, only: StateMachineSafety}
}

// bake remembers an entry that a recovery has moved into the node's snapshot. Unlike other
// snapshots, this one may differ from what the cluster had committed.
func (n *node) bake(x *entry) {
	if n.recovering && x.state != stateReplaced {
		n.baked.put(x)
	}
}

// blame adds the newest override to a violation that it can cause. It reports false if the
// violation only repeats an earlier one.
func (f *finding) blame() bool {
	o := f.w.override
	if o == nil || !slices.Contains(overridable, f.v.Rule) || o.only != "" && o.only != f.v.Rule {
		return true
	}
	if slices.Contains(o.reported, f.v.Rule) {
		return false
	}
	o.reported = append(o.reported, f.v.Rule)
	f.v.Sentence += ". Raft cannot prevent that after " + o.what
	f.event(o.seq, o.node)
	slices.Sort(f.v.Events)
	return true
}
