package facts

import (
	"cmp"
	"slices"

	"raftscope/replay"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// An account has a row for each node. Say that n2 stores entry 3 and is cut off, n1 crashes while it writes the entry, and n3's
// request is lost. Once n1 has won and replaced the entry, the rows are:
//
//	node   arrived   stored    removed   setbacks
//	n1     5.3 ms                        CrashedWriting
//	n2     0.1 ms    3.9 ms    1742 ms
//	n3                                   Undelivered, 3 times
//
// It only says what happened. Package blame finds the faults behind it.

// EntryAccount says what has become of an entry on each node, in the order of the roster. Progress has what holds for the whole cluster.
type EntryAccount []EntryCopy

// EntryCopy is one node's part, over all its lives. A milestone has the first time at which it was reached, so a restart changes nothing.
type EntryCopy struct {
	Node string

	Sent                                Milestone // in the first request
	Arrived, Stored, Committed, Applied Milestone
	Confirmed                           Milestone // its sender has the answer
	Removed                             Milestone // and it has not come back. A compaction is no removal

	Departure replay.Departure     // how it was Removed
	Install   replay.MachineView   // the snapshot that has brought it, or the zero view
	Removals  []replay.MachineView // every truncation, also the failed ones
	Tries     []replay.MachineView // the requests with the entry that have failed, the newest first
	Setbacks  []CopySetback        // one of each kind, the furthest last

	Newest   replay.MachineView   // the node's newest machine for the entry, or the zero view
	Write    replay.MachineView   // its disk write, or the zero view
	Requests []replay.MachineView // those with the entry that have not ended, the newest first
	IsFound  bool                 // a start has found it on the disk, and no event has stored it. So Stored is only the latest possible time

	// These are zero for a disk that has always synced.
	Caching  replay.CachedCopy // of the newest stored copy
	Lost     []LostCopy        // the oldest first
	Renewal  *RenewedCopy      // nil unless it has got the entry again since
	Revivals []rules.PowerCut  // that have undone a removal, the oldest first

	oldest replay.MachineView // of the stored copies that have been added
}

// Holds reports whether the node has the entry on its disk, in its log or in a snapshot. It may only be cached.
func (c *EntryCopy) Holds() bool { return c.Stored.Reached && !c.Removed.Reached }

// IsInLog reports whether the node holds the entry in its log. Only then can a leader make it remove the entry.
func (c *EntryCopy) IsInLog() bool {
	return c.Holds() && !c.Install.Known() && !IsIn(c.Newest, catalog.Compacted)
}

// AccountOf returns the account of an entry, which may be any node's copy or nil. In a long run, load the entry's tree first.
func AccountOf(v replay.View, entry *replay.Machine) EntryAccount {
	if !v.Of(entry).Known() {
		return nil
	}

	all := make(EntryAccount, len(v.Roster()))
	for i, node := range v.Roster() {
		all[i].Node = node
	}

	if v.Timeline().Traced() {
		all.addTraced(v, v.Of(entry))
		return all
	}

	var first replay.MachineView
	for m := range copiesOf(v, v.Of(entry)) {
		all.On(m.Node()).addLife(v, m)
		all.addRequests(v, m)
		first = m
	}
	for _, install := range v.InstallsOf(entry) {
		all.On(install.Node()).addInstall(v.Of(install))
	}
	if first.Known() {
		all.addUnsent(v, first)
	}
	return all
}

// MayLackCopies reports whether a long run may have forgotten some copies of a request's entry. Its account would then deny a copy
// that exists. A long run keeps all copies of an undecided entry.
func MayLackCopies(v replay.View, request replay.MachineView) bool {
	o := v.Outcome(request.Machine)
	isDecided := o.IsGone() || IsCommitted(o.Fate)
	return isDecided && !request.Open() && v.Timeline().LacksTree(request.ID())
}

// On returns the row of a node. That of an unknown node is empty.
func (all EntryAccount) On(node string) *EntryCopy {
	for i := range all {
		if all[i].Node == node {
			return &all[i]
		}
	}
	return &EntryCopy{Node: node}
}

// Where returns the nodes whose rows pass a test.
func (all EntryAccount) Where(test func(*EntryCopy) bool) (nodes []string) {
	for i := range all {
		if test(&all[i]) {
			nodes = append(nodes, all[i].Node)
		}
	}
	return nodes
}

// Holders returns the nodes that have ever stored the entry, and those that have it now.
func (all EntryAccount) Holders() (ever, now []string) {
	return all.Where(func(c *EntryCopy) bool { return c.Stored.Reached }), all.Where((*EntryCopy).Holds)
}

// addLife adds the entry as one life of the node had it. Older copies come later, and overwrite the times.
func (c *EntryCopy) addLife(v replay.View, m replay.MachineView) {
	stored := lastEntered(m, catalog.Stored)
	if stored.Reached {
		c.addCaching(v, m)
	}

	handler := CauseAs(v, m, catalog.Brings)
	write := v.Of(diskWriteOf(v, m))
	c.addArrival(m, handler, CauseAs(v, handler, catalog.ArrivesAs))
	if !c.Newest.Known() {
		c.Newest = m
		c.Write = write
	}

	if stored.Reached {
		if isNewest := !c.Stored.Reached; isNewest {
			c.addDeparture(v, m)
		}
		c.Stored = stored
		c.IsFound = isLoaded(m)
	}
	c.Committed = cmp.Or(lastEntered(m, catalog.Committed), c.Committed)
	c.Applied = cmp.Or(lastEntered(m, catalog.Applied), c.Applied)

	c.addWrite(write)
	c.addApply(m)
	for _, op := range slices.Backward(v.Removals(m.Machine)) {
		c.addRemoval(op)
	}
}

func isLoaded(entry replay.MachineView) bool { return entry.Number(catalog.AttrLoaded) != 0 }

// addArrival adds the request that has brought a copy, and its handling. Both may be the zero view.
func (c *EntryCopy) addArrival(m, handler, request replay.MachineView) {
	c.Arrived = Milestone{true, cmp.Or(handler, m).Born()}
	if IsIn(request, catalog.Done) {
		c.Confirmed = Milestone{true, request.Since()}
	}
}

func (c *EntryCopy) addDeparture(v replay.View, m replay.MachineView) {
	c.Departure = v.Departure(m.Machine)
	if c.Departure.Way != replay.NotLeft {
		c.Removed = Milestone{true, v.Timeline().Event(c.Departure.Event).At}
	}
}

func (c *EntryCopy) addInstall(install replay.MachineView) {
	if c.Holds() || !IsIn(install, catalog.Done) {
		return
	}

	done := Milestone{true, install.Since()}
	if c.Departure.Way == replay.LeftByPowerCut {
		c.Renewal = &RenewedCopy{Stored: done, Applied: done}
	}
	c.Caching = replay.CachedCopy{}
	c.Install = install
	c.Stored = cmp.Or(c.Stored, done)
	c.Applied = cmp.Or(c.Applied, done)
	c.Removed = Milestone{}
	c.Departure = replay.Departure{}
}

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
