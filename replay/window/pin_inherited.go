package window

import (
	"slices"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// A real server can truncate entries of an earlier life, to which no link leads: see replay/inherited.go. Every keyframe has such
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
