package replay

import (
	"cmp"
	"slices"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Pending is an operation in flight: a message, a disk operation, or another machine whose next
// move has a known time.
type Pending struct {
	Machine *Machine
	Node    string
	What    string  // its state, such as "writing"
	Due     sm.Time // when it continues, 0 if unknown
	Since   sm.Time // when it entered that state
	Held    bool    // a user holds it
}

// Known reports whether Due is known.
func (p Pending) Known() bool { return p.Due != 0 }

// Pending returns the operations in flight, the next due first. Those with an unknown time come
// last, in order of birth.
func (v View) Pending() []Pending {
	var out []Pending
	for _, id := range v.t.pendings.set(v.n) {
		if p, ok := v.PendingOf(v.t.machine(sm.ID(id))); ok {
			out = append(out, p)
		}
	}
	slices.SortFunc(out, func(a, b Pending) int {
		byDue := cmp.Compare(cmp.Or(a.Due, notYet), cmp.Or(b.Due, notYet))
		return cmp.Or(byDue, cmp.Compare(a.Machine.id, b.Machine.id))
	})
	return out
}

// PendingOf returns the operation of one machine. It returns false if the machine has finished or
// waits for another one.
func (v View) PendingOf(m *Machine) (p Pending, ok bool) {
	w := v.Of(m)
	if !w.isOpen() {
		return Pending{}, false
	}
	due, held := w.continuesAt(), w.IsHeld()
	if !held && due == 0 && !catalog.IsMessage(m.model()) {
		return Pending{}, false
	}
	if w.neverLeaves(due) {
		due = 0
	}
	return Pending{m, m.Node(), w.StateName(), due, w.Since(), held}, true
}

// Late returns a message that is still on its way, or its answer, although its sender has given up.
// The network does not know that nobody waits. Since and What are from before the sender gave up.
func (v View) Late(m *Machine) (p Pending, ok bool) {
	w := v.Of(m)
	if !w.Known() || !catalog.IsMessage(w.model()) || w.StateName() != catalog.Failed || w.lastMove() == m.born {
		return Pending{}, false
	}
	then := v.t.At(int(w.lastMove()))
	before := then.Of(m)
	p = Pending{m, w.Node(), before.StateName(), w.continuesAt(), before.Since(), w.IsHeld()}
	if _, lost := then.Lost(m); p.Due == 0 && !p.Held && !lost {
		p.Due = before.continuesAt()
	}
	return p, p.Held || p.Due > v.Now() && !w.neverLeaves(p.Due)
}

// updatePending updates the lists of pending and held machines. Under load, thousands of machines
// are open, but only a few are in these lists.
func (t *Timeline) updatePending(m *Machine, e *sm.Event, at uint32) {
	now := m.now.Load()
	next := now
	switch e.Type {
	case sm.Born, sm.Moved:
		next = withBit(next, machineDue, e.Due != 0)
	case sm.Failed:
		next &^= machineDue
	case sm.Abandoned:
		next &^= machineHeld
	case sm.Attributed:
		switch {
		case e.IsText:
		case e.Key == catalog.AttrDue:
			next = withBit(next, machineDue, e.Num != 0)
		case e.Key == catalog.AttrHeld:
			next = withBit(next, machineHeld, e.Num != 0)
			if e.Num != 0 {
				next &^= machineDue
			}
		}
	}
	k := m.group.kind
	next = withBit(next, machinePending, k.openIn(next) && (catalog.IsMessage(k.model) || next&(machineDue|machineHeld) != 0))
	if next == now {
		return
	}
	m.now.Store(next)
	if (now^next)&machineHeld != 0 {
		t.held.noteChange(at, m, next&machineHeld != 0)
	}
	if (now^next)&machinePending != 0 {
		t.pendings.noteChange(at, m, next&machinePending != 0)
	}
}

func withBit(bits, bit uint32, on bool) uint32 {
	if on {
		return bits | bit
	}
	return bits &^ bit
}

// continuesAt returns when an open machine continues, 0 if that is unknown. It is the time from
// its last move, or the attribute due if that is newer.
func (m MachineView) continuesAt() sm.Time {
	for _, event := range slices.Backward(m.events()) {
		switch w := m.row(event); w.typ {
		case sm.Attributed:
			switch key := m.t().strings.get(w.key); {
			case key == catalog.AttrFault && faultOf(m.t().strings.get(w.text)).Over():
				return 0 // a lost message never arrives
			case w.bits&rowIsText != 0:
			case key == catalog.AttrDue:
				return sm.Time(w.aux)
			case key == catalog.AttrHeld && w.aux != 0:
				return 0
			}
		case sm.Born, sm.Moved:
			return sm.Time(w.aux)
		case sm.Failed:
			return 0
		}
	}
	return 0
}

// Requests returns the AppendEntries and InstallSnapshot requests that a node has sent to a peer since its start, the oldest
// first. The caller must not change the slice.
func (v View) Requests(node, peer string) []*Machine {
	if to := v.life(node).sentTo(peer); to != nil {
		return bornBefore(items(&to.requests), v.n)
	}
	return nil
}

// Unfinished returns the open machines of a kind in order of birth. Its cost does not grow with the length of the run.
func (v View) Unfinished(kind *sm.Kind) (out []MachineView) {
	if k := v.t.Kind(kind.Name()); k != nil {
		for _, id := range k.openings.set(v.n) {
			out = append(out, v.Machine(sm.ID(id)))
		}
	}
	return out
}
