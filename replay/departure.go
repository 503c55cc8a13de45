package replay

import (
	"slices"
	"sort"

	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A copy of an entry can leave a disk without an event of its own:
//
//	write n1 set x 1      n1's copy of entry 2/3 is APPLIED, and that stays its last state
//	crash n1
//	forge n1 terms=1,2    the copy leaves the disk here
//	start n1              n1 gets entry 3/3
//	snapshot n1           the snapshot covers index 3, but it has 3/3
//
// So neither a copy's state nor the index of a snapshot proves that a node has an entry. This file finds when it has left.

// diskRewrite is a note that a user or a power cut has replaced a node's log or its snapshots. A keyframe carries all notes, so a
// long run knows every rewrite.
type diskRewrite struct {
	event    uint32
	way      DepartureWay
	command  uint32 // its position
	life     uint32 // the number of the node's last life, in which the entries of the new log are born
	snapshot uint64 // the last index in the newest snapshot afterwards
}

// noteRewrite keeps the note e, after which the node's newest snapshot ends at an index.
func (t *Timeline) noteRewrite(e *sm.Event, event uint32, snapshot uint64) {
	if n := t.node(e.Node); n != nil {
		command, _ := lastItem(&t.commands)
		way := LeftByForge
		if _, ok := t.powerCutAt(event); ok {
			way = LeftByPowerCut
		}
		push(&n.rewrites, diskRewrite{event: event, way: way, command: command, life: e.Life, snapshot: snapshot})
	}
}

// Rewrites returns how often a user has replaced the log or the snapshots of a node that had run.
func (v View) Rewrites() (count int) {
	for _, n := range v.t.roster.Load().nodes {
		all := items(&n.rewrites)
		count += sort.Search(len(all), func(i int) bool { return all[i].event >= v.n })
	}
	return count
}

// erasure returns the first rewrite that has taken an entry from a node. holder is how the node got it: a copy, or the install
// or restore of a snapshot.
func (v View) erasure(entry, holder *Machine) (_ diskRewrite, ok bool) {
	n := holder.life.node
	all := items(&n.rewrites)
	for i, r := range all {
		if r.event < holder.born || r.event >= v.n {
			continue
		}

		if cut, ok := v.t.powerCutAt(r.event); ok && entry.key.Index < cut.Cache.From { // a window need not have its new machine
			continue
		}

		after := v
		if i+1 < len(all) {
			after.n = min(v.n, all[i+1].event)
		}
		if !v.keepsInSnapshot(r, n, entry) && !after.keepsInLog(r, n, entry) {
			return r, true
		}
	}
	return diskRewrite{}, false
}

func (v View) isErased(entry, holder *Machine) bool {
	_, ok := v.erasure(entry, holder)
	return ok
}

// keepsInSnapshot reports whether a rewrite has left the node its own snapshot, and that covers an entry. An invented or
// copied snapshot only has the same indexes.
func (v View) keepsInSnapshot(r diskRewrite, n *node, entry *Machine) bool {
	if r.snapshot < entry.key.Index {
		return false
	}
	if r.way == LeftByPowerCut {
		return !View{t: v.t, n: r.event + 1}.snapshotHasRival(n, entry)
	}
	c, _ := v.t.CommandAt(int(r.command)).Typed.(grammar.Forge)
	return c.NoLog
}

// keepsInLog reports whether an entry is in the log that a rewrite has left on a node.
func (v View) keepsInLog(r diskRewrite, n *node, entry *Machine) bool {
	for c := range v.eachCopy(entry) {
		if c.life.node == n && c.life.number == r.life && c.born > r.event {
			return true
		}
	}
	return false
}

// Departure returns when and how the node of an entry's copy has lost that entry. It follows the copy through restarts. If the node
// has got the entry again, that newer copy has a departure of its own.
func (v View) Departure(entry *Machine) Departure {
	m := v.own(entry)
	if !m.Known() || !m.isRaftEntry() {
		return Departure{}
	}
	return v.departure(m)
}

// departure returns how the node of a copy has first lost the entry after that copy's birth.
func (v View) departure(own MachineView) (first Departure) {
	n, index := own.life.node, own.key.Index
	consider := func(d Departure) {
		if first.Way == NotLeft || d.Event < first.Event {
			first = d
		}
	}

	wasStored := false
	for c := range v.eachCopy(own.Machine) {
		if c.life.node != n || c.born < own.born {
			continue
		}
		wasStored = wasStored || c.history().stored || c.reachedDisk()
		switch c.role() {
		case roleTruncated:
			consider(c.departs(LeftByTruncation))
		case roleOverwritten:
			consider(c.departs(LeftByOverwrite))
		}
		if op := c.truncatedLater(); op.Known() {
			consider(Departure{Way: LeftByTruncation, Event: int(op.lastMove()), Machine: c.ID()})
		}
	}
	if !wasStored {
		return Departure{}
	}

	if r, ok := v.erasure(own.Machine, own.Machine); ok {
		consider(Departure{Way: r.way, Event: int(r.event), Command: int(r.command)})
	}
	if backup := v.undoneOn(n, index, own.born); backup != nil {
		consider(v.Of(backup).departs(LeftByBackup))
	}
	for _, restore := range append(v.firstInstalled(own), v.installsCovering(n, index)...) {
		if restore.born > own.born && v.isSentWithout(restore, own.Machine) {
			consider(restore.departs(LeftBySnapshot))
		}
	}
	return first
}

// firstInstalled returns the oldest snapshots from leaders that have covered the index of a copy on its node. In a loop of installs,
// the newest ones come long after the entry has left.
func (v View) firstInstalled(own MachineView) (all []MachineView) {
	restores := v.ByKindOn(catalog.Restore, own.Node())
	later := restores[len(bornBefore(restores, own.born)):]
	for _, m := range later[:min(len(later), installsBack)] {
		if r := v.Of(m); r.hasInstalled(own.key.Index) {
			all = append(all, r)
		}
		if len(all) == installsMax {
			break
		}
	}
	return all
}

// departs returns a departure at the machine's last move.
func (m MachineView) departs(way DepartureWay) Departure {
	return Departure{Way: way, Event: int(m.lastMove()), Machine: m.ID()}
}

// isSentWithout reports whether a leader's snapshot is known to lack an entry.
func (v View) isSentWithout(restore MachineView, entry *Machine) bool {
	if v.t.Joined() { // the leader's copy need not be recorded
		return v.CommittedInstead(entry) != nil
	}
	return !v.isSentWith(restore, entry, installsMax)
}

// isSentWith reports whether the leader that sent a snapshot had an entry. It follows at most some installs.
func (v View) isSentWith(restore MachineView, entry *Machine, installs int) bool {
	from := v.t.node(catalog.ParseLabel(restore.label).Text)
	if from == nil || installs == 0 {
		return false
	}

	var room [8]nodeCopies
	then := View{t: v.t, n: restore.born}
	had := copiesOn(then.copiesOf(entry, room[:0]), from)

	// A copy that is only stored is in no snapshot of the leader's own. But the leader may have got a snapshot itself.
	gotSnapshot := func(r MachineView) bool { return r.born > had.newest.born }
	mayHave := had == nil || had.committed || slices.ContainsFunc(then.installsCovering(from, entry.key.Index), gotSnapshot)
	return mayHave && then.stillHas(from, entry, had, installs-1)
}
