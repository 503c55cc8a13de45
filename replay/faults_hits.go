package replay

import (
	"slices"

	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// This file tells the list of faults what only the operations know.

// noteHit handles the attribute catalog.AttrFault. m is nil if a long run has forgotten it.
func (t *Timeline) noteHit(m *Machine, e *sm.Event, at uint32) {
	f := faultOf(e.Text)
	t.live.disturbances.hit(e, f)

	if f.By != "" && m != nil && m.model() == catalog.Entry {
		if m.followsInBatch(m.life.hitBatch) {
			return
		}
		m.life.hitBatch = m
	}
	t.injected.Hit(f.By, e.Machine, int(at))
}

// followsInBatch reports whether an entry that a rule hits is in the batch of an earlier one, which may be nil. A rule fires once
// for a batch, and marks all of its entries before the first one moves.
func (m *Machine) followsInBatch(first *Machine) bool {
	return first != nil && first != m && unpackState(first.now.Load()) == unpackState(m.now.Load())
}

// selectedBy returns what a rule would have to select to hit the machine's operation.
func (m MachineView) selectedBy() grammar.OpSelector {
	kind := m.Kind().Name()
	if from, to, ok := m.Ends(); ok {
		return grammar.OpSelector{Kind: kind, From: from, To: to, Answers: catalog.IsMessage(m.model()) && m.StateName() != catalog.Sent}
	}
	if m.model() == catalog.Entry {
		kind = grammar.FSM
	}
	return grammar.OpSelector{Kind: kind, Node: m.Node()}
}

// LastEffect returns when a spent fault that holds nothing stopped acting, or faultlist.Forever.
func (v View) LastEffect(f *faultlist.Fault) sm.Time {
	v = v.Later(0) // only events end an effect, and not the time that passes after the last one
	ops, end := v.Injected().Operations(f)
	if end > v.Now() { // the keyframe knows more than a moment before it
		return faultlist.Forever
	}

	for _, op := range ops {
		end = max(end, v.endOfEffect(f, v.Machine(op)))
	}
	return end
}

// finalEffect is endOfEffect, but faultlist.Forever while another fault can still change that.
func (v View) finalEffect(f *faultlist.Fault, id sm.ID) sm.Time {
	op := v.Machine(id)
	if op.Known() && op.finishedAt() == faultlist.Forever {
		return faultlist.Forever
	}
	return v.endOfEffect(f, op)
}

// endOfEffect returns when a fault stopped acting on an operation that it does not hold, or faultlist.Forever.
func (v View) endOfEffect(f *faultlist.Fault, op MachineView) sm.Time {
	if !op.Known() {
		return 0
	}

	switch holds := op.Holds(); {
	case f.Command.(grammar.Fault).Verb == grammar.Hold && len(holds) > 0:
		return min(op.finishedAt(), holds[len(holds)-1].To, v.Now())
	case op.Fault().Over(): // the sender of a dropped message waits on
		return op.setSinceFault(catalog.AttrFault)
	}
	return op.finishedAt()
}

// finishedAt returns when the work ended that a fault has hit, or faultlist.Forever.
func (m MachineView) finishedAt() sm.Time {
	end := faultlist.Forever
	if motion, took := m.Motion(); motion != Running {
		end = m.Born() + took
	}

	switch m.model() {
	case catalog.Entry: // it stays in the log after its apply
		if _, applied, ok := m.Entered(catalog.EntryApplied); ok {
			end = min(end, applied)
		}
	case catalog.Replication: // it continues after it has read a snapshot
		end = min(end, m.setSinceFault(catalog.AttrReading))
	}
	return end
}

// setSinceFault returns when an attribute was first set from the machine's last fault on, or faultlist.Forever.
func (m MachineView) setSinceFault(key string) sm.Time {
	at := faultlist.Forever
	for _, event := range slices.Backward(m.events()) {
		w := m.row(event)
		if w.typ != sm.Attributed {
			continue
		}

		set := m.t().strings.get(w.key)
		if set == key {
			at = w.at
		}
		if set == catalog.AttrFault {
			return at
		}
	}
	return faultlist.Forever
}
