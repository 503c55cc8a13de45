package window

import (
	"maps"
	"slices"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// A tree has the removal of each truncated entry: see replay/tree_links.go. This file pins it, and what explains it.

// entryRemoval says that an operation or a request has removed an entry, or has tried to.
type entryRemoval struct{ entry, by sm.ID }

// machineOnNode is a machine with its node, or a node at the birth of a machine.
type machineOnNode struct {
	id   sm.ID
	node string
}

// possibleTruncation is a move that may be the truncation of an entry. A move does not name the kind of its machine.
type possibleTruncation struct {
	entry  sm.ID
	newest sm.ID // the youngest machine at that time
}

// addRemovals pins what has removed the entries of the trees in a window. It reports whether there are new links to follow.
func (p *pinFinder) addRemovals(g *linkGraph) (more bool) {
	for _, t := range g.truncated {
		if h, isEntry := p.copies[t.entry]; isEntry && p.links[t.entry]&effects != 0 {
			p.truncated[t.entry] = machineOnNode{t.newest, h.node}
		}
	}

	for _, r := range g.removed {
		if p.links[r.entry]&effects != 0 {
			isNews := p.add(r.by, removal)
			more = more || isNews
			p.removals[r] = true
		}
	}
	return more
}

// noteRivals finds the indexes at which a window has another entry than the trees. A power cut or a snapshot can take an entry
// without a removal, and a node that stays away never removes it.
func (p *pinFinder) noteRivals(g *linkGraph) {
	terms := map[uint64]uint64{}
	for c, f := range p.families {
		if c.snapshotOn == "" && f.effectsFrom != 0 {
			terms[c.Index] = c.Term
		}
	}

	for _, h := range g.holders {
		if term, isInTree := terms[h.Index]; isInTree && h.snapshotOn == "" && h.Term != term {
			p.contested[h.Index] = true
		}
	}
}

// addCompactions pins the compactions that have truncated an entry in a monotonic store. No link leads to them.
func (p *pinFinder) addCompactions() error {
	for r := range p.removals {
		if !p.dropped[r.by] {
			delete(p.truncated, r.entry)
		}
	}

	moments := map[machineOnNode]bool{}
	for _, at := range p.truncated {
		moments[at] = true
	}
	return p.addNewest(catalog.Compact, moments)
}

// explainRemovals pins why the entries of the trees were removed. It comes after follow.
func (p *pinFinder) explainRemovals() error {
	// A tree that has only caused a truncation needs no rivals for what that has removed, which can be thousands of entries.
	oldest := slices.Min(p.roots)
	maps.DeleteFunc(p.removals, func(r entryRemoval, _ bool) bool { return r.entry < oldest && p.links[r.by]&effects != 0 })
	if len(p.lostIndexes()) == 0 && len(p.removals) == 0 {
		return nil
	}

	if err := p.addRivals(); err != nil {
		return err
	}
	if err := p.followLinks(); err != nil {
		return err
	}
	return p.addElections()
}

// addRivals pins the causes of the removals, and the entries that have taken the indexes of the removed ones.
func (p *pinFinder) addRivals() error {
	for r := range p.removals {
		p.add(r.by, causes|conflict)
	}

	lost := p.lostIndexes()
	for n := range p.windows {
		if !slices.ContainsFunc(lost, p.windows[n].Entries.Has) {
			continue
		}
		g, err := p.graphOf(n)
		if err != nil {
			return err
		}
		for _, h := range g.holders {
			if _, isLost := slices.BinarySearch(lost, h.Index); isLost && h.snapshotOn == "" {
				p.add(h.id, causes)
			}
		}
	}
	return nil
}

// lostIndexes returns the indexes of the entries that were removed or have a rival, in ascending order.
func (p *pinFinder) lostIndexes() []uint64 {
	lost := maps.Clone(p.contested)
	for r := range p.removals {
		if h, ok := p.copies[r.entry]; ok {
			lost[h.Index] = true
		}
	}
	return slices.Sorted(maps.Keys(lost))
}

// addElections pins the elections of the leaders that have created the rival entries or sent the conflicting ones. Only a no-op
// has a link to its election.
func (p *pinFinder) addElections() error {
	leaders := map[machineOnNode]bool{} // the node led when the machine was born
	lost := p.lostIndexes()
	for c, f := range p.families {
		_, isLost := slices.BinarySearch(lost, c.Index)
		if isRival := isLost && c.snapshotOn == "" && f.effectsFrom == 0; isRival {
			original := slices.Min(slices.Collect(maps.Keys(f.nodes)))
			leaders[machineOnNode{original, f.nodes[original]}] = true
		}
	}

	senders := map[string]bool{}
	for id, h := range p.copies {
		if p.links[id]&conflict != 0 {
			senders[h.node] = true
		}
	}
	for r := range p.removals {
		for node := range senders {
			leaders[machineOnNode{r.by, node}] = true
		}
	}
	return p.addNewest(catalog.Election, leaders)
}

// addNewest pins the newest election or compaction of a node at each of some moments. It deletes the moments that have one.
func (p *pinFinder) addNewest(kind *sm.Kind, moments map[machineOnNode]bool) error {
	for n := range slices.Backward(p.windows) {
		mayHave := func(at machineOnNode) bool { return p.windows[n].From.Machine < at.id && p.hasBirth(n, kind, at.node) }
		if !slices.ContainsFunc(slices.Collect(maps.Keys(moments)), mayHave) {
			continue
		}
		g, err := p.graphOf(n)
		if err != nil {
			return err
		}

		for _, m := range slices.Backward(g.unlinked[kind.Name()]) {
			for at := range moments {
				if m.node == at.node && m.id <= at.id {
					p.add(m.id, 0)
					delete(moments, at)
				}
			}
		}
	}
	return nil
}

// A real server can truncate entries of an earlier life, to which no link leads: see replay/entry_removal.go. Every keyframe has such
// truncations. This file links them to all entries that they may have removed, and the timeline decides which ones they have.

// unlinkedRemoval is a truncation with the indexes that it has no links to.
type unlinkedRemoval struct {
	machineOnNode
	catalog.Range
}

func unlinkedRemovals(v replay.View) (all []unlinkedRemoval) {
	for _, m := range v.ByKind(catalog.Truncate) {
		if r := v.Timeline().Unlinked(m); r.Last > 0 {
			all = append(all, unlinkedRemoval{machineOnNode{m.ID(), m.Node()}, r})
		}
	}
	return all
}

// linkInherited adds the links from truncations to the entries of a window.
func (g *linkGraph) linkInherited(truncations []unlinkedRemoval) {
	for _, op := range truncations {
		for _, h := range g.holders {
			if h.snapshotOn == "" && h.node == op.node && h.id < op.id && op.Has(h.Index) {
				g.removed = append(g.removed, entryRemoval{entry: h.id, by: op.id})
				g.links = append(g.links, graphLink{cause: op.id, effect: h.id, forth: effects, back: causes})
			}
		}
	}
}

// addInherited pins the entries of the pinned truncations, with their writes. Their windows are not about the truncations.
func (p *pinFinder) addInherited() error {
	for _, op := range p.unlinked {
		if p.links[op.id]&effects == 0 {
			continue
		}
		for n, w := range p.windows {
			mayHaveEntry := w.From.Machine < op.id && w.Entries.First <= op.Last && op.First <= w.Entries.Last
			if !mayHaveEntry {
				continue
			}
			if err := p.followIn(n); err != nil {
				return err
			}
		}
	}

	for r := range p.removals {
		isOfPinned := func(op unlinkedRemoval) bool { return op.id == r.by && p.links[op.id]&effects != 0 }
		if slices.ContainsFunc(p.unlinked, isOfPinned) {
			p.add(r.entry, causes)
		}
	}
	return p.followLinks()
}

// withLostRequests adds the requests that explain the removals among some machines. The reason of a truncation, or of a truncated
// entry, is that of the request which has lost the entry. That takes the request's whole tree, with its retries.
func withLostRequests(v replay.View, refs []cond.Ref) []cond.Ref {
	if v.Timeline().FirstEvent() == 0 {
		return refs
	}

	all := slices.Clone(refs)
	for _, ref := range refs {
		request := requestOf(v, firstRemoved(v, v.Find(ref)))
		if request.Known() && !slices.Contains(all, request.Ref()) {
			all = append(all, request.Ref())
		}
	}
	return all
}

// firstRemoved returns the first entry that a truncation has removed, or the machine itself if it is a removed entry.
// Otherwise it returns the zero view.
func firstRemoved(v replay.View, m replay.MachineView) replay.MachineView {
	switch {
	case !m.Known():
		return replay.MachineView{}
	case m.Kind().Model() == catalog.Entry && (m.Removed() || m.RemovedBy().Known()):
		return m
	case m.Kind().Model() == catalog.Truncate:
		for _, entry := range v.RemovedEntries(m.Machine) {
			return entry
		}
	}
	return replay.MachineView{}
}

// requestOf returns the write or the membership change that has made an entry, or the zero view. entry may be the zero view too.
func requestOf(v replay.View, entry replay.MachineView) replay.MachineView {
	if !entry.Known() {
		return replay.MachineView{}
	}
	if write := v.Writer(entry.Machine); write.Known() {
		return write
	}

	term, index, _ := entry.Position()
	for c := entry; c.Known(); c = v.Timeline().At(c.BornEvent()).Entry("", term, index) {
		for _, l := range v.Of(c.Machine).Causes() {
			if l.Machine.Kind().Model() == catalog.ConfigChange {
				return v.Of(l.Machine)
			}
		}
	}
	return replay.MachineView{}
}
