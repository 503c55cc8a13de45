package replay

import (
	"fmt"
	"sort"
	"time"

	"raftscope/internal/base/human"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// waitChange is a moment at which a node's raft began or stopped waiting for its disk, or for FSM.Snapshot.
type waitChange struct {
	at     sm.Time
	waited sm.Time // in total, until then
	open   int32   // operations from then on
	event  uint32
}

// noteDisk counts a machine that begins (1) or ends (-1), if it is an operation of a real disk that blocks raft's main goroutine.
//
//raftscope:covers storeWriteKind
//raftscope:except Compact: raft has another goroutine for it
func (t *Timeline) noteDisk(m *Machine, event uint32, change int32) {
	if k := m.model(); k != catalog.Append && k != catalog.Truncate && k != catalog.Meta || !t.Joined() {
		return
	}
	addUse(&m.life.node.disk, t.now, event, change)
}

func addUse(uses *appendList[waitChange], at sm.Time, event uint32, change int32) {
	last, _ := lastItem(uses)
	push(uses, waitChange{at, last.waitedUntil(at), max(0, last.open+change), event})
}

func (u waitChange) waitedUntil(at sm.Time) sm.Time {
	if u.open > 0 {
		return u.waited + at - u.at
	}
	return u.waited
}

// DiskTime returns how long the raft of a real server waited for its disk between two times. It is 0 unless the run is joined.
func (v View) DiskTime(node string, from, to sm.Time) sm.Time {
	n := v.t.node(node)
	if n == nil || from >= to {
		return 0
	}
	uses := v.waitChanges(&n.disk)
	until := func(at sm.Time) sm.Time {
		if i := usesUntil(uses, at); i > 0 {
			return uses[i-1].waitedUntil(at)
		}
		return 0
	}
	return until(to) - until(from)
}

func (v View) waitChanges(all *appendList[waitChange]) []waitChange {
	return firstOf(items(all), v.n, func(u waitChange) uint32 { return u.event })
}

// usesUntil returns how many uses are at or before a time.
func usesUntil(uses []waitChange, at sm.Time) int {
	return sort.Search(len(uses), func(i int) bool { return uses[i].at > at })
}

// ByKindOn is ByKind for the machines on one node, or on any if node is empty.
func (v View) ByKindOn(kind AnyKind, node string) []*Machine { return v.on(kind.Name(), node) }

// Pauses returns when the whole process of a node was paused, as far as that overlaps a time.
func (v View) Pauses(node string, from, to sm.Time) (all HoldPeriods) {
	n := v.t.node(node)
	if n == nil {
		return nil
	}
	at := func(event uint32) sm.Time { return v.t.rows.at(event).at }
	lives := stepsBefore(items(&n.lives), v.n)
	first := sort.Search(len(lives), func(i int) bool { return at(lives[i].event) > from })
	for k := max(0, first-1); k < len(lives) && at(lives[k].event) < to; k++ {
		steps := stepsBefore(items(&lives[k].value.pauses), v.n)
		next := sort.Search(len(steps), func(i int) bool { return at(steps[i].event) > from })
		for i := max(0, next-1); i < len(steps) && at(steps[i].event) < to; i++ {
			if !steps[i].value {
				continue
			}
			pause := HoldPeriod{at(steps[i].event), to}
			if i+1 < len(steps) {
				pause.To = at(steps[i+1].event)
			} else if m := (lifeView{lives[k].value, v.n}).machine(); m.Known() && !m.Open() {
				pause.To = m.Since()
			}
			all = append(all, pause)
		}
	}
	return all
}

// hungAfter is how long a leader's write must take to be mentioned. It is raft's default election
// timeout: a leader that is silent for so long would be replaced.
const hungAfter = sm.Time(1e9)

// whileHung describes what happens while a leader's disk hangs. The main goroutine of raft waits
// for the disk, so the leader does not even step down. Other goroutines still send its heartbeats.
func (v View) whileHung(node string) string {
	if !v.Quorum(node).Majority(func(voter string) bool { return voter != node }) {
		return "nobody else can be elected without its vote, and its clients wait"
	}
	if v.Node(node).Frozen {
		return "it is frozen, so the others elect a new leader, but it steps down only when its disk is done"
	}
	if v.Quorum(node).Majority(func(voter string) bool { return v.IsCut(node, voter) }) {
		return "it is cut off, so the others elect a new leader, but it steps down only when its disk is done"
	}
	return "it still sends heartbeats, so nobody else is elected, and its clients wait"
}

// HungLeader says that a leader keeps leading although a user holds its write, or delays it for
// long. The text begins with "; ", to follow another one. It is empty for all other operations.
func (v View) HungLeader(m *Machine) string {
	fault := v.Of(m).Fault()
	by, _ := time.ParseDuration(fault.How)
	long := fault.Verb == catalog.FaultHeld || fault.Verb == catalog.FaultDelayed && sm.Time(by) >= hungAfter
	if m.model() != catalog.Append || !v.life(m.Node()).leads() || !long {
		return ""
	}
	return "; " + m.Node() + " keeps leading: " + v.whileHung(m.Node())
}

// Hung returns a write that keeps a leader's disk busy for hungAfter or longer. It returns the
// zero view if there is none.
func (v View) Hung(node string) MachineView {
	if v.t.Records().MissingEnds || !v.life(node).leads() { // in a trace, the line of its end may be lost
		return MachineView{}
	}
	for _, m := range v.Unfinished(catalog.Append) {
		if m.Node() == node && v.Now()-m.Born() >= hungAfter {
			return m
		}
	}
	return MachineView{}
}

// hungText describes a leader's write that hangs.
func (v View) hungText(m MachineView) string {
	return fmt.Sprintf("%s leads, but its disk has been busy with %s %s since %s: %s", m.Node(), m.Name(), m.About(), human.Exact(m.Born()), v.whileHung(m.Node()))
}

// SlowCapture is how long FSM.Snapshot must take to be notable.
const SlowCapture sm.Time = 100e6

// noteCapture follows the calls of FSM.Snapshot. It reports whether an event ends a slow one. On real servers, they begin
// with the snapshot. One that begins without this call leaves its first state at once.
func (t *Timeline) noteCapture(e *sm.Event, m *Machine, event uint32) (slow bool) {
	if m == nil || m.model() != catalog.Snapshot {
		return false
	}
	n := m.life.node
	returned := e.Type == sm.Attributed && e.Key == catalog.AttrCaptured
	begins := e.Type == sm.Born && t.Joined() || e.Type == sm.Attributed && e.Key == catalog.AttrCaptureDue
	switch {
	case n.capturing == nil && begins:
		n.capturing = m
		addUse(&n.captures, t.now, event, 1)
	case n.capturing == m && (returned || e.Type == sm.Moved || e.Type == sm.Failed || e.Type == sm.Closed || e.Type == sm.Abandoned):
		n.capturing = nil
		addUse(&n.captures, t.now, event, -1)
	}
	return returned && sm.Time(e.Num) >= SlowCapture
}

// Captures returns the calls of FSM.Snapshot that overlap a time. They hold up its entries, because raft
// applies none during that call (runFSM). A simulated run only has them with the option fsm-snapshot.
func (v View) Captures(node string, from, to sm.Time) (calls HoldPeriods) {
	n := v.t.node(node)
	if n == nil {
		return nil
	}
	uses := v.waitChanges(&n.captures)
	for i := max(0, usesUntil(uses, from)-1); i < len(uses) && uses[i].at < to && len(calls) < holdsMax; i++ {
		call := HoldPeriod{uses[i].at, to}
		if i+1 < len(uses) {
			call.To = uses[i+1].at
		}
		if uses[i].open > 0 && call.From < call.To {
			calls = append(calls, call)
		}
	}
	return calls
}

// BypassesMain reports whether m is the write of a term that a heartbeat has brought. Raft handles heartbeats on
// the transport's goroutine (processHeartbeat), so its main goroutine does not wait for this write.
func (v View) BypassesMain(m *Machine) bool {
	if m == nil || m.model() != catalog.Meta {
		return false
	}
	for _, cause := range v.Of(m).Causes() {
		if request := v.Of(cause.Machine); request.Known() && request.model() == catalog.AppendFollower {
			return request.Number(catalog.AttrFast) != 0
		}
	}
	// A candidate that gets a heartbeat of its own term writes that term again. This heartbeat has no machine, so the
	// write may be linked to whatever the main goroutine was doing.
	before := v.t.At(m.BornEvent())
	earlier := before.Newest(catalog.Meta, m.Node()) // NewRaft also writes the old term, before anything else
	return earlier.Known() && earlier.Life() == m.Life() &&
		m.Label() == catalog.Label{Form: catalog.LabelTerm, Term: before.Node(m.Node()).Term}.String()
}

// snapshotChanged records which snapshot the node's raft uses.
func (l *nodeLife) snapshotChanged(value string, event uint32) {
	if p, ok := catalog.ParsePosition(value); ok {
		set(&l.snapshots, event, p)
		l.commit(event, p.Index) // also if raft does not restore it: NoSnapshotRestoreOnStart
	}
}

// snapshotMoved records a snapshot that has reached the disk. Raft only uses a leader's snapshot after restoring it.
func (l *nodeLife) snapshotMoved(m MachineView) {
	if m.tookEffect() {
		l.save(catalog.Position{Term: m.Number(catalog.AttrTerm), Index: m.Number(catalog.AttrIndex)})
	}
}

// save keeps the snapshot that the node would start from. The store sorts them by term and index.
func (l *nodeLife) save(p catalog.Position) {
	if p.Compare(l.saved) > 0 {
		l.saved = p
	}
}

// showSaved shows the newest snapshot on the disk, because the node's raft does not run.
func (l *nodeLife) showSaved(event uint32) {
	if l.saved.Compare(lastValue(&l.snapshots)) > 0 {
		set(&l.snapshots, event, l.saved)
	}
}

// loseSnapshots records that a user has deleted the snapshots of a stopped node.
func (l *nodeLife) loseSnapshots(event uint32) {
	l.saved = catalog.Position{}
	set(&l.snapshots, event, l.saved)
}

// restoreMoved records that the FSM has restored a snapshot. This implies that all entries in the
// snapshot are committed and applied.
func (l *nodeLife) restoreMoved(m *Machine, to sm.State, event uint32) {
	if m.key == nil || m.group.kind.StateName(to) != catalog.Done {
		return
	}
	set(&l.applies, event, m)
	l.commit(event, m.key.Index)
	l.compact(event, m.key.Index)
	l.installMembers(MachineView{m, event + 1}, event)
}

// snapshot returns the last entry in the snapshot that the node's raft uses, zero if there is none. While
// the node is down or starting, it is the newest snapshot on its disk.
func (l lifeView) snapshot() catalog.Position { return stepAt(&l.snapshots, l.n) }

// covered returns the highest index that the log can lack because it is in the snapshot. Raft can
// fall back to an older snapshot, and compacted entries after that one are lost. Before the first
// event about a snapshot, the compacted index is all there is.
func (l lifeView) covered() uint64 {
	if s := l.snapshot(); s.Index > 0 {
		return s.Index
	}
	return stepAt(&l.compacts, l.n)
}

// compacted returns the highest index that was compacted and is in the snapshot.
func (l lifeView) compacted() uint64 { return min(stepAt(&l.compacts, l.n), l.covered()) }

// end returns the last entry as raft counts it: the last one in the log, or in the snapshot if that
// ends later (getLastEntry in raft's state.go).
func (l lifeView) end() catalog.Position {
	end := l.snapshot()
	if last := l.lastInLog(); last.Index >= end.Index {
		end = last
	}
	return end
}
