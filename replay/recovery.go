package replay

import (
	"slices"
	"sort"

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

// recovered records that a life is a recovery.
func (t *Timeline) recovered(m *Machine) {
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

// LostInRecovery returns the recovery after which no member of the cluster has an entry, although a node
// that was left out may. It returns nil if there is no such recovery.
func (v View) LostInRecovery(entry *Machine) *Machine {
	r := v.lastRecovery(nil)
	if r == nil || entry == nil || entry.key == nil || r.born < entry.born || v.Cluster() == nil {
		return nil
	}
	before := View{t: v.t, n: r.born}
	if _, was := before.firstCommit(entry); !was || before.settled(entry) == "" {
		return nil
	}
	var room [8]copies
	all := v.copiesOf(entry, room[:0])
	for l := range v.eachMember {
		if v.has(l.node, entry, copiesOn(all, l.node), installsMax) {
			return nil
		}
	}
	return r
}
