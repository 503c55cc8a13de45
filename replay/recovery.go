package replay

import (
	"slices"
	"sort"

	"raftscope/internal/base/nodename"
	"raftscope/sm/catalog"
)

// Recovery is what raft.RecoverCluster did to one node.
type Recovery struct {
	Members *Members
	Last    catalog.Position // the last entry in the new snapshot
	// Commits are the node's entries that no node knew to be committed. First is 0 if there are none.
	Commits catalog.Range
	// Lacks are the committed entries that the node did not have. First is 0 if there are none.
	Lacks catalog.Range
}

// IsRecovery reports whether the machine is a life in which a node was recovered.
func (m MachineView) IsRecovery() bool {
	return m.Known() && m.model() == catalog.Node && m.life.recovery.Load() == m.Machine
}

// RecoveryOf returns what happened in a life of a node. ok is false if that life is no recovery.
func (t *Timeline) RecoveryOf(life *Machine) (r Recovery, ok bool) {
	v := t.View()
	m := v.Of(life)
	if !m.IsRecovery() {
		return r, false
	}
	if r.Members = parseMembers(m.Text(catalog.AttrRecovery)); r.Members == nil {
		return r, false
	}
	r.Last, _ = catalog.ParsePosition(m.Text(catalog.AttrSnapshot))
	l, before := lifeView{m.life, v.n}, View{t: t, n: m.born}
	cells := l.log.allCells()
	// An entry that is committed implies those before it, and so does the node's old snapshot.
	known, old := r.Last.Index, l.restoredFirst()
	cells = cells[cellAt(cells, old+1):]
	if i := sort.Search(len(cells), func(i int) bool { _, was := before.firstCommit(cells[i].m); return !was }); i < len(cells) {
		known, r.Commits = cells[i].index-1, catalog.Range{First: cells[i].index, Last: r.Last.Index}
	}
	if highest := before.highestCommit(); highest > known {
		r.Lacks = catalog.Range{First: known + 1, Last: highest}
	}
	return r, true
}

// restoredFirst returns the last entry in the snapshot that a life restored before it applied anything, or 0.
func (l lifeView) restoredFirst() uint64 {
	if all := items(&l.applies); len(all) > 0 && all[0].value.model() == catalog.Restore {
		return all[0].value.key.Index
	}
	return 0
}

// highestCommit returns the highest index that raft has committed since the last recovery before it. Recoveries
// themselves do not count.
func (v View) highestCommit() (index uint64) {
	var since uint32
	for _, r := range items(&v.t.recoveries) {
		if r.born < v.n && v.ranSince(r) {
			since = r.born
		}
	}
	for _, n := range v.t.roster.Load().nodes {
		for _, s := range items(&n.lives) {
			if l := (lifeView{s.value, v.n}); s.event < v.n && s.event >= since && l.recovery.Load() == nil {
				index = max(index, l.highestCommit())
			}
		}
	}
	return index
}

// ranSince reports whether a node's raft has started since a recovery of the node.
func (v View) ranSince(recovery *Machine) bool {
	for _, s := range items(&recovery.life.node.lives) {
		if s.event > recovery.born && s.event < v.n && s.value.recovery.Load() == nil {
			return true
		}
	}
	return false
}

// recoveriesMax is how many recoveries a timeline keeps.
const recoveriesMax = 256

// noteRecovery records that a life is a recovery.
func (t *Timeline) noteRecovery(m *Machine) {
	if m.life.recovery.Swap(m) == nil && len(items(&t.recoveries)) < recoveriesMax {
		push(&t.recoveries, m)
	}
}

// lastRecovery returns the newest recovery of a node, or of any node if n is nil. It returns nil if there is none.
func (v View) lastRecovery(n *node) *Machine {
	for _, r := range slices.Backward(items(&v.t.recoveries)) {
		if r.born < v.n && (n == nil || r.life.node == n) {
			return r
		}
	}
	return nil
}

// LeftOut reports whether the newest recovery has left a node out of the cluster.
func (v View) LeftOut(node string) bool {
	r := v.lastRecovery(nil)
	if r == nil {
		return false
	}
	members := parseMembers(v.Of(r).Text(catalog.AttrRecovery))
	return members != nil && members.Of(node) == Outside
}

// recoveredAt returns the position of the node's newest recovery, or 0.
func (v View) recoveredAt(n *node) uint32 {
	if r := v.lastRecovery(n); r != nil {
		return r.born
	}
	return 0
}

// LostInRecovery returns the nodes after whose recoveries no member of the cluster has a committed entry, although a node
// that was left out may. It returns nil if there is no such recovery.
func (v View) LostInRecovery(entry *Machine) (nodes []string) {
	if v.lastRecovery(nil) == nil || entry == nil || entry.key == nil || v.Cluster() == nil {
		return nil
	}
	commit, isCommitted := v.firstCommit(entry)
	if !isCommitted {
		return nil
	}

	var room [8]nodeCopies
	all := v.copiesOf(entry, room[:0])
	for l := range v.eachMember {
		if v.stillHas(l.node, entry, copiesOn(all, l.node), installsMax) {
			return nil
		}
	}

	committed := v.t.At(commit + 1)
	for _, r := range items(&v.t.recoveries) {
		isEarlier := int(r.born) < commit
		if isEarlier && committed.isCommittedOutside(r, entry) || !isEarlier && r.born < v.n && v.omits(r, entry) {
			nodes = append(nodes, r.Node())
		}
	}
	slices.SortFunc(nodes, nodename.Compare)
	return slices.Compact(nodes)
}

// omits reports whether a recovery's snapshot lacks an entry that was committed before it, and that some node still had then.
func (v View) omits(recovery, entry *Machine) bool {
	before, n := View{t: v.t, n: recovery.born}, recovery.life.node
	if before.survivingFate(entry) == "" {
		return false
	}

	var room [8]nodeCopies
	last, _ := catalog.ParsePosition(v.Of(recovery).Text(catalog.AttrSnapshot))
	return last.Index < entry.key.Index || !before.stillHas(n, entry, copiesOn(before.copiesOf(entry, room[:0]), n), installsMax)
}

// isCommittedOutside reports whether only nodes have committed an entry that a recovery has left out, and that the recovered node has not
// added since. They know nothing of the recovery, so they continue as the old cluster if they are a majority of it.
func (v View) isCommittedOutside(recovery, entry *Machine) bool {
	listed := parseMembers(v.Of(recovery).Text(catalog.AttrRecovery))
	if listed == nil {
		return false
	}

	newest, _ := v.Members(recovery.Node())
	isMember := func(node string) bool {
		return listed.Of(node) != Outside || newest != nil && newest.Of(node) != Outside
	}
	for c := range v.eachCopy(entry) {
		if c.history().committed && isMember(c.Node()) {
			return false
		}
	}
	return true
}
