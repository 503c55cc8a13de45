package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// dqlite's entry is a part of the log in memory, and has no state for the disk. It is stored when its disk write ends, which can be
// after its commit. Any line can be missing from a trace, so a row has no setbacks of messages.

// addTraced adds the copies that a trace has.
func (all EntryAccount) addTraced(v replay.View, entry replay.MachineView) {
	for _, m := range tracedCopies(v, entry) {
		all.On(m.Node()).addTracedLife(v, m)
	}
}

// tracedCopies is copiesOf for a trace. An entry without a term is only known to be the same as those that its messages have brought.
func tracedCopies(v replay.View, entry replay.MachineView) []replay.MachineView {
	term, index, _ := entry.Position()
	if term > 0 {
		return slices.Collect(copiesOf(v, entry))
	}

	isBrought := func(m replay.MachineView, role string) bool {
		return role == catalog.Brings && index > 0 && IndexOf(m.Machine) == index
	}
	var all []replay.MachineView
	for l := range entry.EffectsBack {
		handler := EffectAs(v, v.Of(l.Machine), catalog.InferArrivesAs)
		if m := Effect(v, handler, isBrought); m.Known() {
			all = append(all, m)
		}
	}
	return append(all, entry)
}

// addTracedLife is addLife for a trace.
func (c *EntryCopy) addTracedLife(v replay.View, m replay.MachineView) {
	handler := CauseAs(v, m, catalog.Brings)
	write := ordinaryEffect(v, cmp.Or(handler, m), catalog.Append)
	c.addArrival(m, handler, CauseAs(v, handler, catalog.InferArrivesAs))
	if !c.Newest.Known() {
		c.Newest = m
		c.Write = write
		c.addTracedRemoval(m)
	}

	switch {
	case isLoaded(m):
		c.Stored = Milestone{true, m.Born()}
		c.IsFound = true
	case !write.Known():
	case write.OrdinaryState() == catalog.Done:
		c.Stored = Milestone{true, write.Since()}
		c.IsFound = false
	case write.OrdinaryState() == catalog.Failed:
		c.add(DiskError, write, LastMove(write))
	}
	c.Committed = cmp.Or(lastEntered(m, catalog.DqliteCommitted), c.Committed)
	c.Applied = cmp.Or(lastEntered(m, catalog.Applied), c.Applied)
}

// addTracedRemoval takes the time from the disk if it can, because the entry leaves the memory first.
func (c *EntryCopy) addTracedRemoval(m replay.MachineView) {
	op := m.RemovedBy()
	if !op.Known() {
		c.Removed = lastEntered(m, catalog.Truncated)
		return
	}

	c.addRemoval(op)
	if op.OrdinaryState() == catalog.Done {
		c.Removed = Milestone{true, op.Since()}
	}
}

func ordinaryEffect(v replay.View, op replay.MachineView, kind *sm.Kind) replay.MachineView {
	return Effect(v, op, func(m replay.MachineView, _ string) bool { return m.Kind().Ordinary() == kind })
}
