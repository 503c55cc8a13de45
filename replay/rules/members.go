package rules

import (
	"slices"

	"raftscope/replay/election"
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
