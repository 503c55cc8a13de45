package replay

import (
	"cmp"
	"slices"
	"strings"
	"sync/atomic"

	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// node is a name that machines were born under.
type node struct {
	name  string
	born  uint32                           // position of the first birth
	lives appendList[valueStep[*nodeLife]] // the newest life after each event

	rewrites appendList[diskRewrite]

	cluster atomic.Int64 // only in a trace, see View.SameCluster

	onlyReadLogs *atomic.Bool // that of its timeline

	// Only in a joined run.
	disk      appendList[waitChange]
	captures  appendList[waitChange] // the calls of FSM.Snapshot
	capturing *Machine               // the snapshot of the call that is running; only for the writer

	diverged appendList[valueStep[*rules.DataDivergence]]
}

// nodeLife is one life of a node: the time from one start to the next stop or crash. Its values are kept with the
// event that set them.
type nodeLife struct {
	node      *node
	number    uint32
	place     uint16
	machines  appendList[valueStep[*Machine]] // of kind node
	terms     appendList[valueStep[uint64]]
	leaders   appendList[valueStep[string]]
	freezes   appendList[valueStep[freezeChange]]
	pauses    appendList[valueStep[bool]]
	stops     appendList[valueStep[bool]]
	corrupted appendList[valueStep[bool]]
	applies   appendList[valueStep[*Machine]] // the last entry that the FSM applied, or the snapshot that it restored after that
	compacts  appendList[valueStep[uint64]]   // highest compacted index
	members   configHistory
	app       appHistory
	listens   appendList[valueStep[string]] // its address, if that is not its name
	addresses appendList[valueStep[string]] // see catalog.AttrAddresses

	raftLasts      appendList[valueStep[catalog.Position]] // raft's own last entry, which can differ from the store; index 0: it is the same
	belowLeftovers appendList[valueStep[catalog.Position]] // see noteStored
	commits        appendList[valueStep[uint64]]
	commitPeaks    appendList[valueStep[uint64]] // from where the commit index has fallen
	commitRecorded bool                          // see recordCommit; only for the writer

	foundHash    appendList[valueStep[string]] // of the data that its FSM had on disk
	foundApplied appendList[valueStep[uint64]] // the last entry that a real server had applied when its recording began
	foundTerm    uint64                        // on its disk, as the life before left it
	forgedTerm   uint64                        // on its disk, as a user wrote it before the first start
	saved        catalog.Position              // the newest snapshot that it has written; only for the writer

	unread appendList[valueStep[*nodeLife]] // the life that wrote the log on its disk; nil once it has read that log
	forged *catalog.ForgedLog               // only in a stand-in for the user who wrote the log before the first start

	snapshots    appendList[valueStep[catalog.Position]] // the last entry that the newest snapshot covers
	untrackeds   appendList[valueStep[catalog.Range]]    // old entries that have no machines
	log          logHistory
	replications appendList[*peerReplication]
	catchUps     appendList[valueStep[CatchUp]]
	accepted     bool                       // it has accepted entries or a snapshot; only for the writer
	recovery     atomic.Pointer[Machine]    // its node machine, if RecoverCluster ran in this life
	agreed       atomic.Pointer[equalRange] // the part of the log that is known to equal another log

	hitBatch *Machine // the first entry of the last apply that a rule has hit; only for the writer
}

// nodeRoster is all nodes, sorted by name. A new node gets a new roster.
type nodeRoster struct {
	nodes []*node
	names []string // without the empty name
}

// NodesMax is the largest number of nodes in a timeline. Many answers compare every node with every
// other, so this also limits their cost.
const NodesMax = 128

func byName(n *node, name string) int { return cmp.Compare(n.name, name) }

// node returns the node with a name, or nil.
func (t *Timeline) node(name string) *node {
	nodes := t.roster.Load().nodes
	if i, ok := slices.BinarySearchFunc(nodes, name, byName); ok {
		return nodes[i]
	}
	return nil
}

// with returns a copy of the roster with one more node.
func (r *nodeRoster) with(n *node) *nodeRoster {
	i, _ := slices.BinarySearchFunc(r.nodes, n.name, byName)
	more := &nodeRoster{nodes: slices.Insert(slices.Clone(r.nodes), i, n)}
	for _, n := range more.nodes {
		if n.name != "" {
			more.names = append(more.names, n.name)
		}
	}
	return more
}

// lifeAt returns the life with the number no in Timeline.places. If it is new, it begins with the
// event.
func (t *Timeline) lifeAt(no uint16, event uint32) *nodeLife {
	if l := t.lives[no]; l != nil {
		return l
	}
	p := items(&t.places)[no]
	n := t.node(p.node)
	if n == nil {
		n = &node{name: p.node, born: event, onlyReadLogs: &t.onlyReadLogs}
		defer t.roster.Store(t.roster.Load().with(n)) // readers only see it with its first life
	}
	l := &nodeLife{node: n, number: p.life, place: no}
	t.lives[no] = l
	if old := lastValue(&n.lives); old == nil || old.number < l.number {
		if old != nil && t.keepsDisk(lifeView{old, event}) {
			l.inherit(old, event)
		}
		t.leaveLog(l, old, event)
		set(&n.lives, event, l)
	}
	return l
}

// keepsDisk reports whether the next life finds what this one has left. A real server can lose its files while it is down, and
// records what it finds. A gap in its recording is no restart.
func (t *Timeline) keepsDisk(old lifeView) bool { return !t.Records().LogsAsFound || old.unseen() }

// inherit takes over what the life before has left on the disk. Raft's start only reports the term after writing it again,
// and the snapshot after restoring it.
func (l *nodeLife) inherit(old *nodeLife, event uint32) {
	l.foundTerm = lifeView{old, event}.term()
	l.saved = old.saved
	l.save(lastValue(&old.snapshots))
	l.showSaved(event)
}

// noteForge handles the note that a user has rewritten the files of a stopped node. It has the new
// term and, if the log is new too, the end of its snapshot. The events of the new log follow. They
// get a fresh life with the same number, so nothing of the old log remains.
func (t *Timeline) noteForge(e *sm.Event, event uint32) {
	if e.Node == "" {
		t.forgedFirst(e, event)
		return
	}

	snapshot, hasNewLog := catalog.ParsePosition(e.Key)
	if hasNewLog {
		t.noteRewrite(e, event, snapshot.Index)
	}

	old := t.lives[t.rows.at(event).place]
	if old == nil || old != stepAt(&old.node.lives, event) {
		return
	}
	if hasNewLog {
		l := t.replaceLife(old, event)
		if m, ok := lastItem(&old.machines); ok {
			set(&l.machines, event, m.value)
		}
		set(&l.snapshots, event, snapshot)
		set(&l.untrackeds, event, catalog.ParseForgedLog(e.Text).Untracked)
		t.afterPowerCut(l, e, event)
		l.log.noteEnds(event) // the new log may be empty
		old = l
	} else if _, text, _ := catalog.ParseForged(e.Text); strings.HasPrefix(text, catalog.KeptLog+", "+catalog.NoSnapshots) {
		old.loseSnapshots(event)
	}
	set(&old.terms, event, uint64(max(e.Num, 0)))
}

// replaceLife gives a node an empty life with the number of its newest one.
func (t *Timeline) replaceLife(old *nodeLife, event uint32) *nodeLife {
	l := &nodeLife{node: old.node, number: old.number, place: old.place}
	t.lives[l.place] = l
	set(&l.node.lives, event, l)
	return l
}

// hasRoom reports whether the timeline can have a machine on the named node, see NodesMax.
func (t *Timeline) hasRoom(node string) bool {
	return len(t.roster.Load().nodes) < NodesMax || t.node(node) != nil
}

// attribute records an attribute that views ask for often.
func (t *Timeline) attribute(m *Machine, e *sm.Event, event uint32) {
	t.updatePending(m, e, event)
	if t.App() != "" {
		t.appAttribute(m, e, event)
	}
	if e.Key == catalog.AttrAddress || e.Key == catalog.AttrAddresses {
		t.addressed.Store(true)
	}
	if e.Key == catalog.AttrBackup && m.model() == catalog.Snapshot && len(items(&t.backups)) < backupsMax {
		push(&t.backups, m)
	}
	if e.Key == catalog.AttrIndex && m.model() == catalog.Replication {
		t.recordIndexes(m, event)
	}
	if m.model() != catalog.Node {
		m.noteProposal(e)
		t.willRetry(m, e.Key, event)
		return
	}
	l, number := m.life, uint64(max(e.Num, 0))
	if lastValue(&l.machines) != m {
		return
	}
	switch e.Key {
	case catalog.AttrTerm:
		set(&l.terms, event, number)
		l.noteTerm(event)
	case catalog.AttrTest:
		t.inTest.Store(true)
	case catalog.AttrCluster:
		l.node.cluster.Store(e.Num)
	case catalog.AttrLeader:
		set(&l.leaders, event, e.Text)
	case catalog.AttrSnapshot:
		l.snapshotChanged(e.Text, event)
	case catalog.AttrUntracked:
		if r, ok := catalog.ParseRange(e.Text); ok {
			set(&l.untrackeds, event, r)
		}
	case catalog.AttrRaftLastIndex:
		set(&l.raftLasts, event, catalog.Position{Index: number})
	case catalog.AttrRaftLastTerm:
		if b, ok := lastItem(&l.raftLasts); ok {
			set(&l.raftLasts, event, catalog.Position{Term: number, Index: b.value.Index})
		}
	case catalog.AttrAddress:
		set(&l.listens, event, e.Text)
	case catalog.AttrAddresses:
		set(&l.addresses, event, e.Text)
	case catalog.AttrCommit:
		t.recordCommit(l, event, number)
	case catalog.AttrIndex:
		set(&l.foundApplied, event, number)
	case catalog.AttrHash:
		set(&l.foundHash, event, e.Text)
	case catalog.AttrRecovery:
		t.noteRecovery(m)
	case catalog.AttrCorrupted:
		t.noteCorruption(l, e, event)
	case catalog.AttrFrozen:
		set(&l.freezes, event, freezeChange{e.Num != 0, e.At})
	case catalog.AttrStopping:
		set(&l.stops, event, e.Num != 0)
	case catalog.AttrPaused:
		set(&l.pauses, event, e.Num != 0)
	case catalog.AttrConfig:
		setMembers(&l.members.newest, event, e.Text)
	case catalog.AttrConfigCommitted:
		setMembers(&l.members.committed, event, e.Text)
	}
}

// lifeView is a life as it was after n events. The zero value is no life: it has no machine, so it is not up and does not lead.
type lifeView struct {
	*nodeLife
	n uint32
}

// To add a fact about a node:
//  1. Derive it from events, and add it to NodeState. If raft has it too, compare both: TestDerivedState in
//     internal/scenario/derived_test.go.
//  2. Add it to NodeJSON in replay/print_json.go, and to docs/formats/json.md.
//  3. Show it in the inspector, in internal/explain/inspect/node.go.
//  4. Let a keyframe carry what it is derived from, or it is wrong in a long run: see replay/keyframe_selection.go.
//
// The Perfetto export derives role, term and commit index on its own. .ci/readback compares them with NodeState.

// NodeState is the state of a node in its newest life.
type NodeState struct {
	Name     string
	Life     uint32 // 0 if the node is unknown
	Role     string // state of its node machine, empty if there is none
	Up       bool   // it runs
	Unseen   bool   // it is a real server that is not recorded now, so it may run although Up is false
	Leader   string // who leads as far as it knows, empty if nobody
	Term     uint64
	Last     uint64 // index of the last entry in its log, or in its snapshot if that ends later
	LastTerm uint64 // term of that entry
	Commit   uint64 // raft's commit index; it includes a snapshot that raft has started from or installed
	Applied  uint64 // highest index that its FSM applied in this life
	Snapshot uint64 // index of the last entry in its snapshot, 0 if it has none
	SnapTerm uint64 // term of that entry
	Frozen   bool   // a user holds its messages, its disk and its FSM
	Paused   bool   // it is frozen, and raft does not react to its timers either
	Stopping bool   // Raft.Shutdown was called, and has not finished
	Hash     string // of the FSM's data, empty if nothing was applied

	// RaftLast and RaftLastTerm are the last entry as raft has it in memory. They are 0 if it is
	// the last one in the store.
	RaftLast     uint64
	RaftLastTerm uint64
}

// Node returns the state of a node. If the node is unknown, only the name is set.
func (v View) Node(name string) NodeState {
	l := v.life(name)
	if l.nodeLife == nil {
		return NodeState{Name: name, Unseen: v.t.Records().Gaps}
	}
	s := NodeState{Name: name, Life: l.number, Up: l.up(), Role: l.role(), Leader: l.leader(), Term: l.termOnDisk(),
		Commit: l.commit(), Applied: l.applied(), Hash: l.hash()}
	s.Unseen = l.unseen() || v.t.Records().InferredState && s.Role == ""
	s.Frozen = s.Up && stepAt(&l.freezes, v.n).on
	s.Paused = s.Frozen && stepAt(&l.pauses, v.n)
	s.Stopping = s.Up && stepAt(&l.stops, v.n)
	last, snapshot := l.end(), l.snapshot()
	s.Last, s.LastTerm, s.Snapshot, s.SnapTerm = last.Index, last.Term, snapshot.Index, snapshot.Term
	if b := l.raftLast(); b.Index != 0 {
		s.RaftLast, s.RaftLastTerm = b.Index, b.Term
	}
	return s
}

// life returns the newest life of the named node, if there is one.
func (v View) life(name string) lifeView {
	if n := v.t.node(name); n != nil && n.born < v.n {
		return lifeView{stepAt(&n.lives, v.n), v.n}
	}
	return lifeView{}
}

// eachLife yields the newest life of each node, sorted by name.
func (v View) eachLife(yield func(lifeView) bool) {
	for _, n := range v.t.roster.Load().nodes {
		if n.name != "" && n.born < v.n && !yield(lifeView{stepAt(&n.lives, v.n), v.n}) {
			return
		}
	}
}

// machine returns the node machine of this life, or the zero view.
func (l lifeView) machine() MachineView {
	if l.nodeLife == nil {
		return MachineView{}
	}
	return MachineView{stepAt(&l.machines, l.n), l.n}
}

// nodeName returns the name of the node, or "" for no life.
func (l lifeView) nodeName() string {
	if l.nodeLife == nil {
		return ""
	}
	return l.node.name
}

// up reports whether the node runs.
func (l lifeView) up() bool { return l.machine().isOpen() }

// role returns the state of the node machine. If a damaged recording lacks the end of its
// leadership, the leader that it follows now proves it.
func (l lifeView) role() string {
	m := l.machine()
	if !m.Known() {
		return ""
	}

	state := m.StateName()
	if state == catalog.Leader && l.leader() != "" && l.leader() != l.node.name {
		return catalog.Follower
	}
	return state
}

func (l lifeView) leads() bool { return l.up() && l.role() == catalog.Leader && !stepAt(&l.stops, l.n) }

func (l lifeView) term() uint64 { return cmp.Or(stepAt(&l.terms, l.n), l.foundTerm) }

// hasStarted reports whether raft has written its term in this life. It does that at every start.
func (l lifeView) hasStarted() bool { return stepAt(&l.terms, l.n) > 0 }

// HasStarted reports whether a node's raft has written its term since the node's last start.
func (v View) HasStarted(node string) bool {
	l := v.life(node)
	return l.nodeLife != nil && l.hasStarted()
}

func (l lifeView) leader() string { return stepAt(&l.leaders, l.n) }

// lastApply returns the last entry that the FSM applied, or the snapshot that it restored after
// that.
func (l lifeView) lastApply() MachineView { return MachineView{stepAt(&l.applies, l.n), l.n} }

func (l lifeView) applied() uint64 {
	if m := l.lastApply(); m.Known() {
		return m.key.Index
	}
	return stepAt(&l.foundApplied, l.n)
}

// hash returns the hash of the FSM's contents, empty before the first apply unless it found data on disk.
func (l lifeView) hash() string {
	if m := l.lastApply(); m.Known() {
		return m.Text(catalog.AttrHash)
	}
	return stepAt(&l.foundHash, l.n)
}

// freezeChange says that a node was frozen or thawed, and when.
type freezeChange struct {
	on bool
	at sm.Time
}

// FreezeExplains reports whether an operation is held, or continues, because a node was frozen or
// has just been thawed. That is the machine's own node or the receiver of its message.
func (v View) FreezeExplains(m MachineView) bool {
	if v.isFrozen(m.Node()) {
		return true
	}
	_, to, ok := m.Ends()
	return ok && v.isFrozen(to)
}

// isFrozen reports whether the node is frozen, or was frozen or thawed at this very time.
func (v View) isFrozen(node string) bool {
	l := v.life(node)
	if l.nodeLife == nil {
		return false
	}
	f := stepAt(&l.freezes, v.n)
	return f.on || f.at > 0 && f.at == v.Now()
}
