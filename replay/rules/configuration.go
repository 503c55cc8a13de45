package rules

import (
	"slices"

	"raftscope/replay/election"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// indexedConfig is the members of the cluster from an index on. The zero value means that they are unknown.
type indexedConfig struct {
	index uint64
	catalog.Members
}

// parseConfiguration parses a node's attribute config or config-committed.
func parseConfiguration(text string) indexedConfig {
	c, _ := catalog.ParseConfig(text)
	members, _ := catalog.ParseMembers(c.Members)
	if len(members.Voters) == 0 {
		return indexedConfig{}
	}
	return indexedConfig{c.Index, members}
}

// sameMembers reports whether the labels of two configuration entries name the same servers, in any order.
func sameMembers(label, other string) bool {
	if label == other {
		return true
	}
	a, knowsA := membersIn(label)
	b, knowsB := membersIn(other)
	return knowsA && knowsB && a.Same(b)
}

func membersIn(label string) (m catalog.Members, known bool) {
	l := catalog.ParseLabel(label)
	if l.Form != catalog.LabelConfiguration {
		return m, false
	}
	return catalog.ParseMembers(l.Text)
}

// hasQuorum reports whether some nodes include a majority of the voters.
func (c indexedConfig) hasQuorum(nodes []string) bool {
	votes := 0
	for _, name := range nodes {
		if slices.Contains(c.Voters, name) {
			votes++
		}
	}
	return votes > 0 && votes >= election.Majority(len(c.Voters))
}

// roleTenure says whether the cluster still relies on a node in some role. That ends when a configuration without the role is
// committed, even if the node never hears of it. It only begins again when the node has stored a later one with the role.
type roleTenure struct {
	began, ended uint64 // the indexes of the newest such configurations
}

func (t roleTenure) isOver() bool { return t.ended > t.began }

// adoptConfig handles a configuration that the node begins to use.
func (n *node) adoptConfig(w *Watcher, c indexedConfig) {
	n.members = c
	if c.index >= w.newestConfig.index {
		w.newestConfig = c
	}

	if c.Has(n.name) {
		n.asMember.began = max(n.asMember.began, c.index)
	}
	if slices.Contains(c.Voters, n.name) {
		n.asVoter.began = max(n.asVoter.began, c.index)
	}
}

// commitMembers handles a configuration that some node knows to be committed.
func (w *Watcher) commitMembers(c indexedConfig) {
	if c.index <= w.committedConfig.index {
		return
	}

	w.committedConfig = c
	for _, n := range w.order {
		if !c.Has(n.name) {
			n.asMember.ended = c.index
		}
		if !slices.Contains(c.Voters, n.name) {
			n.asVoter.ended = c.index
		}
	}
}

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
