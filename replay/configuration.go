package replay

import "slices"

// Configuration says who belongs to the cluster, as one node or the whole cluster sees it. The
// caller must not change the members.
type Configuration struct {
	Newest    *Members // committed or not; nil: not known
	Committed *Members // the newest that is known to be committed; nil: not known
}

// Pending reports whether the newest configuration may still be rolled back: raft already uses it,
// but it is not known to be committed. The first configuration of a cluster is never pending.
func (c Configuration) Pending() bool {
	return c.Newest != nil && c.Committed != nil && c.Committed.Index > 0 && c.Committed.Index <= c.Newest.Index && !c.Committed.same(c.Newest)
}

// IsCommitted reports whether the newest configuration is known to be committed.
func (c Configuration) IsCommitted() bool {
	return c.Newest != nil && c.Newest.Index > 0 && c.Committed != nil && c.Committed.same(c.Newest)
}

// Of returns what a node is: Voter, Nonvoter or Outside. Without a known configuration, it is a
// voter.
func (c Configuration) Of(node string) string {
	if c.Newest == nil {
		return Voter
	}
	return c.Newest.Of(node)
}

// Was returns what a node is in the committed configuration, if a pending one changes that.
// Otherwise it is empty.
func (c Configuration) Was(node string) string {
	if !c.Pending() || c.Committed.Of(node) == c.Newest.Of(node) {
		return ""
	}
	return c.Committed.Of(node)
}

// Configuration returns the cluster's configuration. It is the one of the leader in the highest
// term. Without a leader, it is the newest one that a running node has, then the newest of all
// nodes, then that of the cluster command. It counts as committed if any node ever knew that it
// was.
func (v View) Configuration() Configuration {
	of := v.newestLeader()
	if of.membersNow() == nil {
		of = v.newestConfigured(true)
	}
	if of.nodeLife == nil {
		of = v.newestConfigured(false)
	}
	if of.nodeLife == nil {
		of = v.configuredBefore()
	}
	if of.nodeLife != nil {
		c := Configuration{of.membersNow(), stepAt(&of.members.committed, v.n)}
		if c.Pending() && v.wasCommitted(c.Newest) {
			c.Committed = c.Newest
		}
		return c
	}
	if c := v.clusterLine(); c != nil {
		return Configuration{&c.first, &c.first}
	}
	return Configuration{}
}

// wasCommitted reports whether any node knew that a configuration was committed.
func (v View) wasCommitted(m *Members) bool {
	for l := range v.eachLife {
		if c := stepAt(&l.members.committed, v.n); c != nil && c.same(m) {
			return true
		}
	}
	return false
}

// newestConfigured returns the node with the newest configuration, among the running nodes or
// among all. It is zero if no node has one.
func (v View) newestConfigured(up bool) (newest lifeView) {
	for l := range v.eachLife {
		m := l.membersNow()
		if m != nil && m.Index > 0 && (l.up() || !up) && (newest.nodeLife == nil || v.configuredLater(l, newest)) {
			newest = l
		}
	}
	return newest
}

// configuredBefore returns the earlier life with the newest configuration, or zero. That counts while
// all nodes are starting, and have not read their files yet.
func (v View) configuredBefore() (newest lifeView) {
	for l := range v.eachLife {
		for _, earlier := range slices.Backward(items(&l.node.lives)) {
			old := lifeView{earlier.value, v.n}
			if m := old.membersNow(); earlier.event < v.n && m != nil && m.Index > 0 {
				if newest.nodeLife == nil || v.configuredLater(old, newest) {
					newest = old
				}
				break
			}
		}
	}
	return newest
}

// configuredLater reports whether a has a newer configuration than b. A recovery starts again at index 1.
func (v View) configuredLater(a, b lifeView) bool {
	if x, y := v.recoveredAt(a.node), v.recoveredAt(b.node); x != y {
		return x > y
	}
	return a.membersNow().Index > b.membersNow().Index
}

// Cluster returns the members of the cluster, see Configuration. It is nil if they are not known.
func (v View) Cluster() *Members { return v.Configuration().Newest }

// Suffrage returns what a node is in the cluster: Voter, Nonvoter or Outside. If the members are
// not known, it is a voter.
func (v View) Suffrage(node string) string { return v.Configuration().Of(node) }

// AllVote reports whether every node is a voter and all nodes have the same configuration, which
// is not pending. Then there is nothing to say about membership.
func (v View) AllVote() bool {
	cluster := v.Configuration()
	if cluster.Newest == nil {
		return true
	}
	if cluster.Pending() {
		return false
	}
	for _, name := range v.Roster() {
		newest, _ := v.Members(name)
		if cluster.Of(name) != Voter || newest != nil && !newest.same(cluster.Newest) {
			return false
		}
	}
	return true
}
