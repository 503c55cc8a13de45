package replay

import (
	"math"

	"raftscope/recorder/wire"
	"raftscope/replay/keyframe"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// tryAppend adds one event. If the event contradicts earlier ones, it returns the reason instead.
func (t *Timeline) tryAppend(e *sm.Event) (refused string) {
	if e.Seq <= t.lastSeq {
		return "its number is not above the one before"
	}
	if t.unproven != nil {
		t.proveCommand(e)
	}
	if e.Type == sm.Born {
		return t.takeBirth(e)
	}
	var m *Machine
	if e.Machine != 0 {
		m = t.machine(e.Machine)
	}
	forgotten := false
	if needsMachine(e.Type) {
		if refused = t.check(e, m); refused != "" {
			if forgotten = t.aboutForgotten(e, m); !forgotten {
				return refused
			}
		}
	}
	at, ok := t.storeEvent(e, m)
	if !ok {
		return "too many nodes and incarnations"
	}
	if e.Type == sm.Attributed && e.Key == catalog.AttrFault {
		t.noteHit(m, e, at)
	}
	if forgotten {
		t.takeForgotten(e, at)
		return ""
	}
	switch e.Type {
	case sm.Moved, sm.Failed:
		t.addEvent(m, at)
		t.move(m, e.State, at)
		t.live.moved(m, e)
		if e.State == catalog.ElectionWon && m.model() == catalog.Election {
			t.noteWin(m, at)
		}
		t.updatePending(m, e, at)
	case sm.Linked:
		cause := t.machine(e.Other)
		t.addEvent(m, at)
		t.addEvent(cause, at)
		t.noteRetry(cause, e.Key, at)
	case sm.Attributed:
		t.addEvent(m, at)
		t.attribute(m, e, at)
		t.live.disturbances.attribute(e)
	case sm.Closed, sm.Abandoned:
		t.addEvent(m, at)
		t.end(m, e.Type, at)
		t.updatePending(m, e, at)
	case sm.Log:
		t.noteFollowing(e, at)
	case sm.Command:
		t.takeCommand(e, at)
	case sm.Note:
		push(&t.notes, at)
		if e.Key != catalog.NoteMark && e.Key != catalog.NoteApplyError { // a real server's application can write anything
			t.noteCache(e, at)
			t.noteForge(e, at)
			t.noteClient(e, at)
		}
	}
	t.addIfNotable(e, m, at)
	return ""
}

func needsMachine(typ sm.EventType) bool {
	switch typ {
	case sm.Moved, sm.Failed, sm.Linked, sm.Attributed, sm.Closed, sm.Abandoned:
		return true
	}
	return false
}

// check returns why e cannot happen to m, "" if it can.
func (t *Timeline) check(e *sm.Event, m *Machine) (refused string) {
	switch {
	case m == nil:
		return "unknown operation"
	case m.run.Load()&runLengthMax == runLengthMax:
		return "operation with too many events"
	}
	states := len(m.group.kind.spec.States)
	switch e.Type {
	case sm.Moved, sm.Failed, sm.Closed, sm.Abandoned:
		if int(e.State) >= states || int(e.From) >= states {
			return "state out of range"
		}
	case sm.Linked:
		if e.Other == e.Machine {
			return "link to itself"
		}
		cause := t.machine(e.Other)
		if cause == nil {
			return "unknown cause"
		}
		if cause.run.Load()&runLengthMax == runLengthMax {
			return "cause with too many events"
		}
	}
	return ""
}

// storeEvent stores e and returns its position. It fails if there are too many places.
func (t *Timeline) storeEvent(e *sm.Event, m *Machine) (at uint32, ok bool) {
	var place uint16
	if m != nil && e.Life == m.life.number && e.Node == m.life.node.name {
		place = m.life.place
	} else if place, ok = t.placeOf(e); !ok {
		return 0, false
	}
	w := t.pack(e, place)
	if !isUsual(e) || e.Machine > math.MaxUint32 {
		w.bits |= rowWhole
		set(&t.rows.whole, uint32(t.rows.length), *e)
	}
	at = t.rows.add(&w, e.Seq)
	t.lastSeq = e.Seq
	if e.At < t.now {
		set(&t.rows.backs, at, t.now)
	}
	if (e.At > t.now || at == 0) && !t.carrying {
		push(&t.instants, at)
	}
	t.now = max(t.now, e.At)
	return at, true
}

func (t *Timeline) takeBirth(e *sm.Event) (refused string) {
	k := t.kindOfBirth(e.Kind)
	switch {
	case k == nil:
		return "unknown kind"
	case int(e.State) >= len(k.spec.States):
		return "state out of range"
	case e.Machine > math.MaxUint32:
		return "operation number out of range"
	case e.Machine <= t.lastID():
		return "operation born out of order"
	case !t.hasRoom(e.Node):
		return "too many nodes"
	}
	at, ok := t.storeEvent(e, nil)
	if !ok {
		return "too many nodes and incarnations"
	}
	if k.model == catalog.Node && t.Joined() {
		t.nextStretch(t.rows.at(at).place, at)
	}
	if k.model == catalog.Node {
		t.live.disturbances.disturb(e, 0)
	}
	if next := t.lastID() + 1; e.Machine > next && !t.carrying && len(t.unborn) < unbornMax {
		t.unborn = append(t.unborn, keyframe.IDs{First: next, Last: e.Machine - 1})
	}
	m := fromBlock(&t.slab)
	*m = Machine{id: uint32(e.Machine), born: at, group: k.on(e.Node), life: t.lifeAt(t.rows.at(at).place, at),
		subject: e.Key, label: e.Text}
	m.now.Store(packNow(e.State, 0))
	t.addEvent(m, at)
	m.group.change(at, noState, e.State)
	if !k.Is(e.State, sm.Final) {
		k.openings.noteChange(at, m, true)
	}
	t.register(m, at)
	t.noteDisk(m, at, 1)
	t.updatePending(m, e, at)
	push(&t.machines, m)
	push(&k.machines, m)
	push(&m.group.machines, m)
	t.addIfNotable(e, m, at)
	return ""
}

func (t *Timeline) lastID() sm.ID {
	m, ok := lastItem(&t.machines)
	switch {
	case !ok:
		return 0
	case t.carrying:
		return m.ID()
	}
	return max(m.ID(), t.origin.Machine)
}

// move records that m is in a new state.
func (t *Timeline) move(m *Machine, to sm.State, at uint32) {
	k, now := m.group.kind, m.now.Load()
	next := packNow(to, now&(1<<stateShift-1))
	m.now.Store(next)
	m.group.change(at, unpackState(now), to)
	if open := k.openIn(next); open != k.openIn(now) {
		k.openings.noteChange(at, m, open)
		t.noteDisk(m, at, -1)
	}
	switch moved := (MachineView{m, at + 1}); {
	case k.ordinary == catalog.Entry && m.key != nil:
		m.life.entryMoved(m, k.roles[to], at)
		if k.model == catalog.Entry && k.roles[to] == roleStored {
			m.life.noteStored(m, at)
		}
	case catalog.IsRemoval(k.model):
		t.removeReplaced(moved, at)
	case m.isFSMApply() && to == catalog.FSMApplyDone:
		m.life.entryMoved(m, roleApplied, at)
	case k.model == catalog.Restore:
		m.life.restoreMoved(m, to, at)
	case k.model == catalog.AppendFollower && k.StateName(to) == catalog.Done:
		t.followCommit(moved, at)
	case k.model == catalog.Snapshot:
		m.life.snapshotMoved(moved)
	case k.model == catalog.Node && !k.openIn(next):
		m.life.showSaved(at)
	case k.model == catalog.AppendRPC, k.model == catalog.Heartbeat, k.model == catalog.InstallRPC:
		t.recordAnswer(m, k.StateName(to), at)
	}
}

func (t *Timeline) end(m *Machine, typ sm.EventType, at uint32) {
	k, now := m.group.kind, m.now.Load()
	next := now | machineClosed
	if typ == sm.Abandoned {
		next |= machineAbandoned
	}
	m.now.Store(next)
	if k.openIn(now) {
		k.openings.noteChange(at, m, false)
		t.noteDisk(m, at, -1)
	}
	// An entry that was not stored is gone from the log. If it did reach the disk, the next life
	// has it as a new machine.
	if typ == sm.Abandoned && k.ordinary == catalog.Entry && m.key != nil && k.roles[unpackState(now)] == roleCreated {
		m.life.log.remove(m, at)
	}
}

// kindOfBirth is Kind for the writer, mostly without a map.
func (t *Timeline) kindOfBirth(name string) *Kind {
	if name == "" {
		return nil
	}
	if k, ok := wire.Recall(&t.recentKinds, name); ok {
		return k
	}

	k := t.Kind(name)
	if k != nil {
		wire.Remember(&t.recentKinds, k.spec.Name, k)
	}
	return k
}
