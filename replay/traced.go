package replay

import (
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Traced reports whether the run comes from a trace of dqlite. Then it follows Raft, but nothing else that is known about
// hashicorp/raft applies to it. An entry whose term the trace does not show has the term 0.
func (t *Timeline) Traced() bool { return t.traced.Load() }

// Ordinary is Model, but for a kind of dqlite it returns raftscope's own kind with the same job. Use it for what is true of every
// Raft, and Model for what is only true of one.
func (k *Kind) Ordinary() *sm.Kind {
	if k == nil {
		return nil
	}
	return k.ordinary
}

// OrdinaryState is StateName in the words of Ordinary.
func (k *Kind) OrdinaryState(s sm.State) string {
	if k.ordinary == k.model {
		return k.StateName(s)
	}
	return catalog.OrdinaryState(k.model, k.StateName(s))
}

func (m *Machine) ordinary() *sm.Kind { return m.group.kind.ordinary }

// OrdinaryState is that of the machine's kind, with two states for which dqlite has no move: an entry is stored, and a request is
// rejected.
func (m MachineView) OrdinaryState() string {
	state := m.group.kind.OrdinaryState(m.State())
	switch {
	case m.model() == catalog.DqliteEntry && state == catalog.Created && m.role() != roleCreated:
		return catalog.Stored
	case m.model() == catalog.DqliteAppendFollower && state == catalog.Done && m.refuses():
		return catalog.Rejected
	}
	return state
}

// SameCluster reports whether the logs of two nodes can be compared. A trace can have several tests, each with its own cluster.
func (v View) SameCluster(a, b string) bool {
	x, y := v.life(a), v.life(b)
	return x.nodeLife == nil || y.nodeLife == nil || x.node.sameCluster(y.node)
}

func (n *node) sameCluster(other *node) bool { return n.cluster.Load() == other.cluster.Load() }

// addTracedNodes adds the nodes that a new machine names to the Roster of a trace. A thread or a process that only owns machines is no node.
func (t *Timeline) addTracedNodes(m *Machine, event uint32) {
	from, to, ok := m.Ends()
	if m.model() == catalog.Node {
		from = m.Node()
	} else if !ok {
		return
	}
	for _, name := range [...]string{from, to} {
		names := lastValue(&t.enrolled)
		if i, has := slices.BinarySearch(names, name); !has && name != "" && len(names) < NodesMax {
			set(&t.enrolled, event, slices.Clip(slices.Insert(slices.Clone(names), i, name)))
		}
	}
}

// beginsAt notes that the trace shows nothing of a log between its snapshot and an index.
func (l *nodeLife) beginsAt(index uint64, event uint32) {
	var unknown catalog.Range
	if first := (lifeView{l, event}).covered() + 1; first < index {
		unknown = catalog.Range{First: first, Last: index - 1}
	}
	set(&l.untrackeds, event, unknown)
}
