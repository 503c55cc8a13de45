package logs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Once a node has replaced an entry, no cell has it. Its write still stands to the right of the cells, so the cursor can go there:
//
//	    n1         n2         n3         clients were told
//	3   t3 no-op   t3 no-op   t3 no-op   × x=1  error, leadership lost

// lostSpot is where the write of a removed entry was drawn.
type lostSpot struct {
	grid.Rect
	entry sm.ID
}

// lostAt returns the removed entries at an index that have a write, each once.
func (p *View) lostAt(index uint64) (all []replay.MachineView) {
	v := p.logs.View
	for i := range p.logs.Nodes {
		removed := p.logs.RemovedAt(&p.logs.Nodes[i], index)
		if removed != nil && v.Writer(removed).Known() && indexOfCopy(all, removed) < 0 {
			all = append(all, v.Of(removed))
		}
	}
	return all
}

// indexOfCopy returns the position of a copy of an entry, or -1. The entry may be nil, and so may the others.
func indexOfCopy(among []replay.MachineView, entry *replay.Machine) int {
	return slices.IndexFunc(among, func(e replay.MachineView) bool {
		return entry != nil && e.Known() && (e.Machine == entry || replay.SameEntry(e.Machine, entry))
	})
}

// chosenLost returns the entry of the lost write that the cursor is on, or nil. It is there if that write is selected. It is also there
// if the entry or its removal is selected, and another entry has the cell.
func (p *View) chosenLost(s *pane.Scene) *replay.Machine {
	at, ok := p.chosen(s)
	if !ok {
		return nil
	}
	removed := p.logs.RemovedAt(p.logs.Find(at.node), at.index)

	m := s.Machine()
	isReplaced := removed != nil && p.logs.Select(at.node, at.index).Machine != removed.ID()
	var entry *replay.Machine
	switch {
	case pane.IsWrite(m):
		entry = s.View.Outcome(m.Machine).Entry
	case isReplaced && (m.Machine == removed || facts.IsKind(m, catalog.Truncate)):
		entry = removed
	default:
		return nil
	}

	if indexOfCopy(p.lostAt(at.index), entry) < 0 {
		return nil
	}
	return entry
}

// pickLost moves the cursor to the write of a removed entry.
func (p *View) pickLost(entry *replay.Machine) pane.Select {
	p.pick(logCursor{entry.Node(), facts.IndexOf(entry)})
	p.moved = true
	return pane.Select{Machine: p.logs.View.Writer(entry).ID()}
}

// doOnLost carries out a verb that leads to a lost write, or acts on one. ok is false for other verbs.
func (p *View) doOnLost(v keys.Verb, s *pane.Scene, at logCursor) (a pane.Action, ok bool) {
	all := p.lostAt(at.index)
	on := indexOfCopy(all, p.chosenLost(s))
	isOnLastNode := p.logs.Next(at.node, 1) == at.node
	switch {
	case v == pane.Unfold && len(all) > 0 && (on >= 0 || isOnLastNode):
		return p.pickLost(all[min(on+1, len(all)-1)].Machine), true
	case on < 0:
	case v == pane.Open:
		return pane.OpenSubject{Machine: p.pickLost(all[on].Machine).Machine}, true
	case v == pane.Fold && on > 0:
		return p.pickLost(all[on-1].Machine), true
	case v == pane.Fold:
		return p.pick(logCursor{p.logs.Next(at.node, pane.Far), at.index}), true
	}
	return nil, false
}
