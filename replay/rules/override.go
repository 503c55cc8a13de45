package rules

import (
	"slices"

	"raftscope/sm/catalog"
)

// An operator can take away what raft relies on. RecoverCluster commits a node's whole log and
// replaces its configuration, without asking any other node. A wrong address makes one node answer
// for another. What breaks then is really broken, so the rules report it. But they name the cause,
// and report each rule only once for it.

// cause is a way to override raft.
type cause uint8

const (
	causeRecovery cause = iota
	causeAddress
	causeOldData
	causes // how many there are
)

// override is the newest time that a cause occurred. The zero value means never.
type override struct {
	what     string // "the recovery of n3"
	seq      uint64
	node     *node
	reported []string // the rules that it broke
}

// quorumRules only hold if all nodes agree on the members, and if each one answers only for itself.
var quorumRules = []string{ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, AcknowledgedWrite, OneConfiguration}

// explains reports whether a cause can lead to a violation.
func (c cause) explains(f *finding) bool {
	v := &f.v
	switch {
	case c == causeOldData:
		return v.Rule == StateMachineSafety
	case v.Rule == OneVote: // raft stores the candidate's address
		return c == causeAddress
	case v.Rule == Catalogue: // a committed entry is removed
		return f.reason.Move.To == catalog.Truncated
	}
	return slices.Contains(quorumRules, v.Rule)
}

// recovers handles a life in which RecoverCluster runs.
func (n *node) recovers(w *Watcher, seq uint64) {
	n.recovering, n.stateKnown = true, true
	w.overrides[causeRecovery] = n.recovery(seq)
}

func (n *node) recovery(seq uint64) override {
	return override{what: "the recovery of " + n.name, seq: seq, node: n}
}

// misaddresses handles a request of the node that reaches another node than it means.
func (n *node) misaddresses(w *Watcher, reaches string, seq uint64) {
	o := &w.overrides[causeAddress]
	o.what, o.seq, o.node = "a wrong address led a request of "+n.name+" to "+reaches, seq, n
}

// skips handles a node that starts without restoring its snapshot, although its data on disk is older.
func (n *node) skips(w *Watcher, seq uint64) {
	n.stateKnown = true
	w.overrides[causeOldData] = override{what: n.name + " started with old data and NoSnapshotRestoreOnStart", seq: seq, node: n}
}

// bake remembers an entry that a recovery has moved into the node's snapshot. Unlike other
// snapshots, this one may differ from what the cluster had committed.
func (n *node) bake(x *entry) {
	if n.recovering && x.state != stateReplaced {
		n.baked.put(x)
	}
}

// blame adds to a violation the newest override that can explain it. It reports false if the
// violation only repeats an earlier one.
func (f *finding) blame() bool {
	var newest *override
	for c := range causes {
		if o := &f.w.overrides[c]; o.seq > 0 && c.explains(f) && (newest == nil || o.seq > newest.seq) {
			newest = o
		}
	}
	if newest == nil {
		return true
	}
	if !addNew(&newest.reported, f.v.Rule) {
		return false
	}
	f.v.Overridden, f.v.App = true, false
	f.say(". Raft cannot prevent that after %s", newest.what)
	f.event(newest.seq, newest.node)
	slices.Sort(f.v.Events)
	return true
}
