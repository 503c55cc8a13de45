package rules

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/sm/catalog"
)

// An operator can take away what raft relies on. RecoverCluster commits a node's whole log and
// replaces its configuration, without asking any other node. A wrong address makes one node answer
// for another. Servers that bootstrap with different members begin different histories. What breaks
// then is really broken, so the rules report it. But they name the cause, and report each rule only
// once for it.

// cause is a way to override raft.
type cause uint8

const (
	causeRecovery cause = iota
	causeAddress
	causeOldData
	causeBootstrap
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

// isBootstrap reports whether a real server has an entry that only BootstrapCluster creates.
func (x *entry) isBootstrap() bool { return x.node.server && x.config && x.term == 1 && x.index == 1 }

// bootstrappedAlone reports whether the node's log begins with a cluster that has no other member.
func (n *node) bootstrappedAlone() bool {
	x := n.log.find(1)
	if x == nil || !x.isBootstrap() {
		return false
	}
	members, _ := membersIn(x.label)
	return slices.Equal(members.Voters, []string{n.name}) && len(members.Others) == 0
}

// bootstrapsApart handles a first entry with other members than an earlier first entry.
func (w *Watcher) bootstrapsApart(x *entry) {
	var alone []string
	for _, n := range w.order {
		if n.bootstrappedAlone() {
			alone = append(alone, n.name)
		}
	}
	slices.SortFunc(alone, nodename.Compare)

	o := &w.overrides[causeBootstrap]
	o.seq = x.born
	o.node = x.node
	o.what = "the servers were bootstrapped with different members"
	if len(alone) > 0 {
		o.what = human.JoinAnd(alone) + human.Pick(len(alone), "", " each") + " bootstrapped a separate cluster"
	}
}

// bake remembers an entry that a recovery has moved into the node's snapshot. Unlike other
// snapshots, this one may differ from what the cluster had committed.
func (n *node) bake(x *entry) {
	if n.recovering && x.state != stateReplaced {
		n.baked.put(x)
	}
}

// newestOverride returns the newest one that can explain a violation, or nil.
func (f *finding) newestOverride() (newest *override) {
	for c := range causes {
		if o := &f.w.overrides[c]; o.seq > 0 && c.explains(f) && (newest == nil || o.seq > newest.seq) {
			newest = o
		}
	}
	return newest
}

// blame adds to a violation the newest override that can explain it. It reports false if the
// violation only repeats an earlier one.
func (f *finding) blame() bool {
	newest := f.newestOverride()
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
