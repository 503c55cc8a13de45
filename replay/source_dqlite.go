package replay

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file works out what the machines of dqlite have no state or attribute for.

// dqliteFates are the fates of entries in traces of dqlite, by their states. Those in a snapshot were applied before.
var dqliteFates = map[string]string{
	catalog.DqliteCreated: FateUndecided, catalog.DqliteCommitted: FateCommitted, catalog.Applied: FateApplied,
	catalog.DqliteSnapshotted: FateApplied, catalog.Truncated: FateTruncated, catalog.Replaced: FateReplaced,
}

// dqliteOutcome is the outcome of an SQL statement of dqlite. A trace does not contain the answer. But a statement that writes only
// succeeds if its request to raft does.
func dqliteOutcome(exec MachineView) Outcome {
	o := Outcome{Answered: exec.final(exec.State())}
	failed := exec.Failed()
	apply, entry := exec.entryOf()
	if o.Entry = entry; entry != nil {
		o.Fate = MachineView{entry, exec.n}.dqliteFate()
	}
	if apply.Known() {
		failed = failed || apply.OrdinaryState() != catalog.Done
	} else if failed {
		o.Fate = FateNeverStored
	}
	switch {
	case !o.Answered:
	case !failed:
		o.Told = catalog.ToldOK
	default:
		o.Told = catalog.ToldError
		if entry != nil && !o.IsGone() {
			o.Stored = catalog.StoredUnknown
		}
	}
	return o
}

// dqliteFate returns the fate of an entry. Another node may have applied it after its own has stopped.
func (m MachineView) dqliteFate() string {
	for c := range m.certainCopies {
		if c.history().applied {
			return FateApplied
		}
	}
	return dqliteFates[m.StateName()]
}

// dqliteWriter returns the statement that created an entry, or the zero view.
func (m MachineView) dqliteWriter() MachineView {
	for c := range m.certainCopies {
		if apply := c.cause(catalog.Becomes); apply.Known() {
			return cmp.Or(apply.cause(catalog.Proposes), apply.cause(catalog.InferProposes))
		}
	}
	return MachineView{}
}

// certainCopies yields an entry as each node has it. Without a term, only the entry itself is certain.
func (m MachineView) certainCopies(yield func(MachineView) bool) {
	if m.key == nil || m.key.Term == 0 {
		yield(m)
	} else {
		m.view().eachCopy(m.Machine)(yield)
	}
}

// createdRole returns the role of an entry that is CREATED. It stays there until its node applies it.
func (m MachineView) createdRole() entryRole {
	if m.key != nil && m.key.Index <= (lifeView{m.life, m.n}).commit() {
		return roleCommitted
	}
	if _, stored := m.storedAt(); stored || m.Number(catalog.AttrLoaded) != 0 {
		return roleStored
	}
	return roleCreated
}

// storedAt returns when an entry reached its node's disk. For dqlite, that can be after the commit.
func (m MachineView) storedAt() (at sm.Time, ok bool) {
	if m.model() != catalog.DqliteEntry {
		_, at, ok = m.reached(roleStored)
		return at, ok
	}
	if request := m.cause(catalog.Brings); request.Known() {
		m = request
	}
	if disk := m.effect(catalog.Append, ""); disk.Known() && disk.OrdinaryState() == catalog.Done {
		return disk.Since(), true
	}
	return 0, false
}

// refuses reports whether a node has rejected an AppendEntries request. It only counts the new entries of one that it accepts.
// That line may be lost, so a trace that names the sender must give a reason too.
func (m MachineView) refuses() bool {
	_, counted := m.Attr(catalog.AttrDqliteNewEntries)
	return !counted && (m.subject == "" || m.Text(catalog.AttrReason) != "")
}

// newEntries says how many entries an AppendEntries request brought to a node of dqlite, or "".
func (m MachineView) newEntries() string {
	if n := m.Number(catalog.AttrDqliteNewEntries); n > 0 {
		return human.Plural(n, "new entry")
	}
	return ""
}

// DiskBegan returns when the disk began with an operation of dqlite, or -1.
func (m MachineView) DiskBegan() sm.Time {
	for mv := range m.EachMove {
		if catalog.DqliteWrites(m.model(), m.group.kind.StateName(mv.State)) {
			return mv.At
		}
	}
	return -1
}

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
