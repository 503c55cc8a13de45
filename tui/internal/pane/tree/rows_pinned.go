package tree

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/resolve"
	"raftscope/sm/catalog"
)

// Some machines have a row however low the pane is: the selection, each truncation or loss of the root's entry, and what the user holds
// or has spoiled. If the walk has not reached one, it hangs below its nearest cause that has a row. Here n4 has removed its copy:
//
//	with room                                 without
//	n2  entry 3                               n2  entry 3
//	    └ AppendEntries to n4                     └ AppendEntries to n4 [+1]
//	n4    └ stores entry 3                    n4    └ … removes entry 3
//	        └ entry 3
//	          └ removes entry 3

// pinnedMachines are the machines that keep a row, however low the pane is.
type pinnedMachines struct {
	all       []replay.MachineView
	selection *replay.Machine                     // nil if it has a line anyway
	entries   []*replay.Machine                   // that the tree is about
	removes   map[*replay.Machine]*replay.Machine // the copy that each truncation removes
	follows   map[*replay.Machine]*replay.Machine // the truncation that each replacement waits for
}

const (
	heldMax   = 16  // held operations that are followed up to a row
	causesMax = 256 // causes that are checked for each
)

func (p *pinnedMachines) add(m replay.MachineView) {
	if m.Known() && !slices.Contains(p.all, m) {
		p.all = append(p.all, m)
	}
}

func (p *pinnedMachines) has(m replay.MachineView) bool { return slices.Contains(p.all, m) }

// addAccount pins what has happened to the copies of an entry.
func (p *pinnedMachines) addAccount(v replay.View, entry *replay.Machine, account facts.EntryAccount) {
	p.entries = append(p.entries, entry)

	for i := range account {
		c := &account[i]
		for _, op := range c.Removals {
			p.addRemoval(op, facts.ViewBefore(v, op).CopyOn(c.Node, entry).Machine)
			p.addReplacement(v, op)
		}
		if c.Removed.Reached { // a compaction can truncate too
			removed := v.CopyOn(c.Node, entry)
			p.addRemoval(removed.RemovedBy(), removed.Machine)
		}
		if n := len(c.Lost); n > 0 {
			p.add(c.Lost[n-1].Entry)
		}
		if c.Renewal != nil {
			p.add(c.Renewal.Entry)
		}

		for _, setback := range c.Setbacks {
			if setback.SpoilsData() {
				p.add(setback.First.Op)
			}
			if setback.SpoilsData() || isHeldByUser(setback.Last.Op) {
				p.add(setback.Last.Op)
			}
		}
	}
}

// addRemoval pins a truncation, which may be the zero view.
func (p *pinnedMachines) addRemoval(op replay.MachineView, entry *replay.Machine) {
	if !op.Known() {
		return
	}
	if p.removes == nil {
		p.removes = map[*replay.Machine]*replay.Machine{}
	}
	p.removes[op.Machine] = entry
	p.add(op)
}

// addReplacement pins what stores the new entries after a truncation that is held or ends in a crash. Until raft has asked for that
// disk write, it is the request. After a failure, the next attempt has a row anyway.
func (p *pinnedMachines) addReplacement(v replay.View, removal replay.MachineView) {
	isInterrupted := len(removal.Holds()) > 0 || removal.Abandoned()
	request := facts.CauseAs(v, removal, catalog.TruncatesBy)
	if !isInterrupted || !request.Known() {
		return
	}

	replacement := request
	if write := facts.EffectAs(v, request, catalog.StoresBy); write.Known() {
		replacement = write
	}
	if p.follows == nil {
		p.follows = map[*replay.Machine]*replay.Machine{}
	}
	p.follows[replacement.Machine] = removal.Machine
	p.add(replacement)
}

// addHeld pins the oldest held operations that may belong to a root. An account lacks votes and snapshots.
func (p *pinnedMachines) addHeld(v replay.View, root replay.MachineView) {
	left := heldMax
	for _, held := range v.Held() {
		if op := v.Of(held.Machine); left > 0 && op.ID() > root.ID() && op.Open() && isHeldByUser(op) {
			p.add(op)
			left--
		}
	}
}

// isHeldByUser is false for an operation that only waits because its node is frozen.
func isHeldByUser(op replay.MachineView) bool {
	return op.IsHeld() && !resolve.FrozenOnly(op.Text(catalog.AttrHeldBy))
}

// isOtherEntry reports whether a machine is the entry of another write. It can share messages and truncations with the root's.
func (p *pinnedMachines) isOtherEntry(m replay.MachineView) bool {
	isSame := func(entry *replay.Machine) bool { return entry == m.Machine || replay.SameEntry(entry, m.Machine) }
	return len(p.entries) > 0 && facts.IsKind(m, catalog.Entry) && !slices.ContainsFunc(p.entries, isSame)
}

// addPinned adds the rows that the walk has not reached.
func (g *rowBuilder) addPinned() {
	clear(g.skips)
	for i := 1; i < len(g.rows); i++ { // only the walk finds the truncations of dqlite, and those below other kinds of roots
		r := &g.rows[i]
		if entry := &g.rows[r.Parent]; catalog.IsDisk(r.Kind().Ordinary()) && entry.RemovedBy().Machine == r.Machine {
			g.pins.addRemoval(r.MachineView, entry.Machine)
		}
	}

	for _, m := range g.pins.all {
		g.hang(m)
	}
}

// hang gives a machine a row below its nearest cause. Only the selection overrules the user's folds.
func (g *rowBuilder) hang(m replay.MachineView) {
	if !m.Known() || g.find(m.Machine) >= 0 {
		return
	}
	parent, isDirect := g.nearestCause(m)
	if parent < 0 || g.isFolded(g.rows[parent].Machine) && m.Machine != g.pins.selection {
		return
	}

	above := &g.rows[parent]
	above.Shown++
	added := machineRow{MachineView: m, Depth: above.Depth + 1, Parent: parent, Entry: above.Entry}
	if facts.IsKind(m, catalog.Entry) {
		added.Entry = m.Machine
	}
	g.skips[m.Machine] = !isDirect

	at := g.placeBelow(parent, m)
	for i := at; i < len(g.rows); i++ {
		if g.rows[i].Parent >= at {
			g.rows[i].Parent++
		}
	}
	g.rows = slices.Insert(g.rows, at, added)
}

// placeBelow returns where a new effect of a row belongs: before the first younger one.
func (g *rowBuilder) placeBelow(parent int, m replay.MachineView) int {
	for at := parent + 1; at < len(g.rows); at++ {
		if r := &g.rows[at]; r.Parent < parent || r.Parent == parent && r.ID() > m.ID() {
			return at
		}
	}
	return len(g.rows)
}

// nearestCause returns the row of the nearest cause of a machine, or -1 if the machine is not part of the root's story.
func (g *rowBuilder) nearestCause(m replay.MachineView) (at int, isDirect bool) {
	if removal, isReplacement := g.pins.follows[m.Machine]; isReplacement {
		return g.find(removal), true
	}

	isOfCopy := false
	queue := []replay.MachineView{m}
	for i := 0; i < min(len(queue), causesMax); i++ {
		isOther := g.pins.isOtherEntry(queue[i])
		if isOther && queue[i].Machine != g.pins.selection {
			continue
		}
		if !isOther && len(g.pins.entries) > 0 && facts.IsKind(queue[i], catalog.Entry) {
			isOfCopy = true
		}

		for _, l := range g.causesOf(queue[i]) {
			// A truncation is a cause of the entries that it removes, but not of their past.
			_, hangsBelow := g.pins.removes[l.Machine]
			cause := g.v.Of(l.Machine)
			if !cause.Known() || hangsBelow || l.Role == catalog.Removes && i > 0 {
				continue
			}

			if at := g.find(l.Machine); at >= 0 && !g.isOnlyActedOn(&g.rows[at]) {
				return at, i == 0
			}
			if len(queue) < causesMax && !slices.Contains(queue, cause) {
				queue = append(queue, cause)
			}
		}
	}

	if isOfCopy { // the copy's way to its node is not recorded, or not loaded
		return 0, false
	}
	return -1, false
}

// isOnlyActedOn reports whether a row has a past of its own, like an entry that the root has removed.
func (g *rowBuilder) isOnlyActedOn(r *machineRow) bool { return r.Older && len(g.pins.entries) == 0 }

// causesOf returns the links that lead up from a machine. A truncation hangs below the copy that it removes.
func (g *rowBuilder) causesOf(m replay.MachineView) []replay.Link {
	if entry, isRemoval := g.pins.removes[m.Machine]; isRemoval {
		return []replay.Link{{Machine: entry}}
	}
	if len(g.pins.entries) == 0 {
		return m.AllCauses(nil)
	}
	return m.AllCauses(g.pins.entries[0])
}

// isRemoval reports whether a row is a truncation that hangs below its entry.
func (g *rowBuilder) isRemoval(r *machineRow) bool {
	_, removes := g.pins.removes[r.Machine]
	return removes && r.Parent >= 0
}
