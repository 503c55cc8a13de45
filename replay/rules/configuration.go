package rules

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// usesConfig handles a new configuration of a node: "4: n2 n3" comes from entry 4. The check
// waits until the instant is over, because the node may still be writing the entry or reading
// its log.
func (n *node) usesConfig(w *Watcher, text string, seq uint64) {
	c, _ := catalog.ParseConfig(text)
	n.config = catalog.Label{Form: catalog.LabelConfiguration, Text: c.Members}.String()
	n.configIndex, n.configSeq = c.Index, seq
	n.adoptConfig(w, parseConfiguration(text))
	addNew(&w.configsToCheck, n)
}

// configRemoved handles an entry that leaves the log. If it has the node's configuration, the
// node must return to an earlier one.
func (n *node) configRemoved(w *Watcher, x *entry, e *sm.Event) {
	if n.configIndex == x.index && SameContents(x.label, n.config) {
		n.configSeq = e.Seq
		addNew(&w.configsToCheck, n)
	}
}

// checkConfig checks that the node's configuration is in its log or its snapshot. It reports
// false if that has to wait.
func (n *node) checkConfig(w *Watcher) bool {
	if n.up && (n.loading || n.logOps > 0) {
		return false
	}
	if !n.up || n.alone || n.configIndex <= n.snapshotIndex || n.configIndex == 1 && w.overrides[causeRecovery].seq > 0 { // a recovery puts it at index 1, even without entries
		return true
	}
	if x := n.log.find(n.configIndex); x != nil && (sameMembers(x.label, n.config) || x.config && x.cut) {
		return true
	}
	if n.configIndex <= n.untracked.Last {
		return true
	}
	if !n.known || w.snapshots && (!w.installs || !n.complete) {
		w.cannotDecide(StoredConfiguration, "the log or the snapshot of a node is not known")
		return true
	}
	n.phantomConfig(w).report()
	return true
}

// configFailed handles an entry that the node failed to store. The node may use its
// configuration anyway.
func (n *node) configFailed(w *Watcher, x *entry, e *sm.Event) {
	if slices.Contains(w.configsToCheck, n) && n.configIndex == x.index && SameContents(x.label, n.config) {
		n.phantomConfig(w).event(e.Seq, n).machine(x.id).report()
		n.configIndex = 0 // report it once
	}
}

func (n *node) phantomConfig(w *Watcher) *violationBuilder {
	return w.newViolation(StoredConfiguration, "%s uses the configuration of entry %d, which is not in its log", n.name, n.configIndex).
		event(n.configSeq, n).machine(n.machine)
}

// configCommitted remembers an entry that the node has committed, if its snapshots must have that configuration.
func (n *node) configCommitted(x *entry) {
	if x.config && x.index > n.snapshotIndex && x.born > n.configsSince {
		n.committedConfigs = append(n.committedConfigs, *x)
	}
}

// checkMembers checks that a node's own snapshot has the last configuration among the entries that it covers.
func (s *diskOp) checkMembers(w *Watcher, e *sm.Event) {
	n := s.n
	for len(n.committedConfigs) > 1 && n.committedConfigs[1].index <= s.index {
		n.committedConfigs = n.committedConfigs[1:]
	}
	if len(n.committedConfigs) == 0 || n.alone || n.server || !n.wholeLife || w.damaged {
		return
	}
	x := &n.committedConfigs[0]
	logged := catalog.ParseLabel(x.label)
	known := !x.cut && logged.Form == catalog.LabelConfiguration && logged.Text != ""
	if known && x.index <= s.index && logged.Text != e.Text {
		w.newViolation(StoredConfiguration, "the snapshot of %s up to entry %d has the members (%s), but entry %s has (%s)",
			n.name, s.index, e.Text, x, logged.Text).event(x.born, n).event(e.Seq, n).machine(s.id).report()
	}
}
