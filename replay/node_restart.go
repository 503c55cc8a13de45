package replay

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/internal/base/nodename"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// A life begins a moment before it reads its log, and it can end without ever reading it. The log is on the disk all the same.
// So until a life has read it, its views show the log of the life that wrote it.

// lifeOnDisk returns the life whose log is on the node's disk.
func (l lifeView) lifeOnDisk() lifeView {
	if writer := stepAt(&l.unread, l.n); writer != nil && !l.node.onlyReadLogs.Load() {
		return lifeView{writer, l.n}
	}
	return l
}

// termOnDisk is term, but also knows a forged term that raft has not read yet.
func (l lifeView) termOnDisk() uint64 {
	if l.node.onlyReadLogs.Load() {
		return l.term()
	}
	return cmp.Or(l.term(), l.forgedTerm)
}

// OnlyReadLogs makes the log of a node that starts count as empty until the node has read it.
func (t *Timeline) OnlyReadLogs(on bool) { t.onlyReadLogs.Store(on) }

// leaveLog gives a new life the log on its disk. old is the life before, or nil.
func (t *Timeline) leaveLog(l, old *nodeLife, event uint32) {
	switch {
	case t.Records().ExternalNodes: // anything can happen to the files of a real server
	case old != nil && old.number > 0:
		l.forgedTerm = old.forgedTerm
		set(&l.unread, event, lifeView{old, event}.lifeOnDisk().nodeLife)
	case l.number == 1:
		forged := t.forgedBefore(l.node.name, event)
		l.forgedTerm = forged.Term
		if forged.Last() > 0 {
			forger := &nodeLife{node: l.node, forged: &forged}
			set(&forger.untrackeds, event, catalog.Range{First: cmp.Or(forged.Untracked.First, forged.First), Last: forged.Last()})
			set(&l.unread, event, forger)
		}
	}
}

// noteRead notices that a life has read its log: a new machine is the last entry of that log, or the next use of the disk.
func (l *nodeLife) noteRead(m *Machine, event uint32) {
	writer := stepAt(&l.unread, event)
	if writer == nil {
		return
	}
	isLastEntry := m.model() == catalog.Entry && m.key != nil && m.key.Index >= lifeView{writer, event}.lastInLog().Index
	if isLastEntry || catalog.IsDisk(m.model()) {
		set(&l.unread, event, nil)
	}
}

// noteTerm notices that a life has read its log, because raft only reports its term after that. A disk that runs alone has no raft.
func (l *nodeLife) noteTerm(event uint32) {
	if stepAt(&l.unread, event) != nil && (lifeView{l, event}).role() != catalog.Alone {
		set(&l.unread, event, nil)
	}
}

// lastInLog returns the last entry in the log, or zero.
func (l lifeView) lastInLog() catalog.Position {
	if last := l.last(); last != nil {
		return last.key.Position
	}
	if forged := l.lifeOnDisk().forged; forged != nil {
		return forged.End()
	}
	return catalog.Position{}
}

// firstLog is what a node of the embedded cluster finds at its first start. Until then, only the commands show that.
type firstLog struct {
	terms   []uint64 // from index 1, also of the entries in its snapshot
	unknown bool     // its files are those of a real server, or incomplete
}

// bootstrapTerms is the log that raft.BootstrapCluster writes.
var bootstrapTerms = []uint64{1}

// firstLog returns nil once the node has read its log.
func (v View) firstLog(node string) *firstLog {
	line := v.clusterLine()
	if line == nil || v.life(node).hasEverRead() {
		return nil
	}

	for _, f := range slices.Backward(v.Injected().All()) {
		forge, _ := f.Command.(grammar.Forge)
		switch {
		case !slices.Contains(forge.Nodes, node):
		case forge.Empty, len(forge.Terms) > 0:
			return &firstLog{terms: forge.Terms}
		case forge.From != "", forge.NoLog, forge.NoSnapshots:
			return &firstLog{unknown: true}
		}
	}

	if line.first.Of(node) == Outside {
		return &firstLog{}
	}
	return &firstLog{terms: bootstrapTerms}
}

// hasEverRead reports whether this life or an earlier one has read the node's log.
func (l lifeView) hasEverRead() bool {
	if l.nodeLife == nil {
		return false
	}
	disk := l.lifeOnDisk()
	return disk.number > 1 || disk.hasStarted() || disk.last() != nil
}

// termAt returns 0 if there is no such entry.
func (f *firstLog) termAt(index uint64) uint64 {
	if index == 0 || index > uint64(len(f.terms)) {
		return 0
	}
	return f.terms[index-1]
}

func (f *firstLog) end() catalog.Position {
	last := uint64(len(f.terms))
	return catalog.Position{Term: f.termAt(last), Index: last}
}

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

// backupsMax is how many restored backups a timeline keeps.
const backupsMax = 256

// undoneOn returns the snapshot of a backup that has taken the entry at an index out of a node's data, or
// out of any node's if n is nil. Its index covers the entry, but its contents are older. undoneOn returns
// nil if there is no such snapshot after the event since.
func (v View) undoneOn(n *node, index uint64, since uint32) *Machine {
	for _, m := range items(&v.t.backups) {
		if m.born <= since || m.born >= v.n || n != nil && m.life.node != n {
			continue
		}
		s := MachineView{m, v.n}
		if s.Number(catalog.AttrBackup) < index && index < s.Number(catalog.AttrIndex) && s.tookEffect() {
			return m
		}
	}
	return nil
}

// UndoneByBackup reports whether a user has restored a backup that lacks an entry.
func (v View) UndoneByBackup(entry *Machine) bool {
	return entry != nil && entry.key != nil && v.undoneOn(nil, entry.key.Index, entry.born) != nil
}
