package rules

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/base/nodename"
	"raftscope/sm/catalog"
)

// An operator can take away what raft relies on. RecoverCluster commits a node's whole log and
// replaces its configuration, without asking any other node. A wrong address makes one node answer
// for another. Servers that bootstrap with different members begin different histories. What breaks
// then is really broken, so the rules report it. But they name the cause, and report each rule only
// once for it.

// overrideCause is a way to override raft.
type overrideCause uint8

const (
	causeRecovery overrideCause = iota
	causeAddress
	causeOldData
	causeBootstrap
	causes // how many there are
)

// overrideHistory has the times that a cause occurred. The zero value means never.
type overrideHistory struct {
	all      []overrideEvent // only the newest of those that are worded alike
	seq      uint64          // of the newest
	reported []string        // the rules that it broke
}

// overrideEvent is one time that a cause occurred.
type overrideEvent struct {
	what string // a clause, or only the name of a recovered node
	seq  uint64
	node *node
}

func (o *overrideHistory) add(x overrideEvent) {
	o.all = append(slices.DeleteFunc(o.all, func(old overrideEvent) bool { return old.what == x.what }), x)
	o.seq = x.seq
}

// renew is add for an act of an operator, after which each rule is reported again.
func (o *overrideHistory) renew(x overrideEvent) {
	o.add(x)
	o.reported = nil
}

// quorumRules only hold if all nodes agree on the members, and if each one answers only for itself.
var quorumRules = []string{ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, AcknowledgedWrite, OneConfiguration}

// explains reports whether a cause can lead to a violation.
func (c overrideCause) explains(f *violationBuilder) bool {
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

// noteRecovery handles a life in which RecoverCluster runs.
func (n *node) noteRecovery(w *Watcher, seq uint64) {
	n.recovering, n.stateKnown = true, true
	w.overrides[causeRecovery].renew(overrideEvent{n.name, seq, n})
}

// noteWrongAddress handles a request of the node that reaches another node than it means.
func (n *node) noteWrongAddress(w *Watcher, reaches string, seq uint64) {
	w.overrides[causeAddress].add(overrideEvent{"a wrong address led a request of " + n.name + " to " + reaches, seq, n})
}

// noteSkippedRestore handles a node that starts without restoring its snapshot, although its data on disk is older.
func (n *node) noteSkippedRestore(w *Watcher, seq uint64) {
	n.stateKnown = true
	w.overrides[causeOldData].renew(overrideEvent{n.name + " started with old data and NoSnapshotRestoreOnStart", seq, n})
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

	what := "the servers were bootstrapped with different members"
	if len(alone) > 0 {
		what = human.JoinAnd(alone) + human.Pick(len(alone), "", " each") + " bootstrapped a separate cluster"
	}

	o := &w.overrides[causeBootstrap]
	o.all = nil // the new clause covers the earlier servers
	o.add(overrideEvent{what, x.born, x.node})
}

// noteRecoveredEntry remembers an entry that a recovery has moved into the node's snapshot. Unlike other
// snapshots, this one may differ from what the cluster had committed.
func (n *node) noteRecoveredEntry(x *entry) {
	if n.recovering && x.state != stateReplaced {
		n.baked.put(x)
	}
}

// newestOverride returns the newest one that can explain a violation, or nil.
func (f *violationBuilder) newestOverride() (newest *overrideHistory) {
	for c := range causes {
		if o := &f.w.overrides[c]; o.seq > 0 && c.explains(f) && (newest == nil || o.seq > newest.seq) {
			newest = o
		}
	}
	return newest
}

// blame adds to a violation the overrides that can explain it. It reports false if the
// violation only repeats an earlier one.
func (f *violationBuilder) blame() bool {
	newest := f.newestOverride()
	if newest == nil {
		return true
	}
	if !addNew(&newest.reported, f.v.Rule) {
		return false
	}
	f.v.Overridden, f.v.App = true, false

	var clauses []string
	var named []overrideEvent
	for c := range causes {
		suspects := f.suspects(c)
		var whats []string
		for _, x := range suspects {
			whats = append(whats, x.what)
		}
		slices.SortFunc(whats, nodename.Compare)
		if c == causeRecovery && len(whats) > 0 {
			whats = []string{"the recovery of " + human.JoinAnd(whats)}
		}
		clauses = append(clauses, whats...)
		named = append(named, suspects...)
	}

	f.addText(". Raft cannot prevent that after %s", strings.Join(clauses, ", and after "))
	for _, x := range named {
		f.event(x.seq, x.node)
	}
	slices.Sort(f.v.Events)
	return true
}

// suspects returns the occurrences of a cause that are linked to a violation, or all if none is.
func (f *violationBuilder) suspects(c overrideCause) []overrideEvent {
	if !c.explains(f) {
		return nil
	}

	all := f.w.overrides[c].all
	linked := slices.DeleteFunc(slices.Clone(all), func(x overrideEvent) bool { return !f.isLinked(c, x.node) })
	if len(linked) == 0 {
		return all
	}
	return linked
}

// isLinked reports whether a violation leads to a node on which a cause occurred. Recovered nodes elect a leader together, so only
// an entry that a recovery has committed sets one apart.
func (f *violationBuilder) isLinked(c overrideCause, n *node) bool {
	if c != causeRecovery {
		return slices.Contains(f.v.Nodes, n.name)
	}
	return slices.ContainsFunc(f.recovered, func(x *entry) bool {
		baked := n.baked.find(x.index)
		return x.node == n || baked != nil && baked.same(x)
	})
}
