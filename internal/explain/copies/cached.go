package copies

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
)

// On a disk that does not sync, the stage Stored is only Reached once the copy is durable:
//
//	     stored                  committed   applied
//	n1   synced 30.0 s           4.93 ms     5.10 ms
//	n2   cached 3.11 ms          53.6 ms     53.8 ms
//	n3   lost in a power cut at 205 ms

// afterStore returns the cell Stored of a copy whose disk write has ended.
func (r *cellBuilder) afterStore() Cell {
	cell := reached(r.Stored)
	switch r.Caching.State {
	case replay.InCache, replay.Discarded:
		cell.Status = Cached
	case replay.Synced:
		cell = Cell{Status: Reached, Detail: Synced}
		if r.Caching.Event > 0 {
			cell.At = r.v.Timeline().Event(r.Caching.Event).At
		}
		return cell
	}

	if r.Renewal != nil {
		cell.Detail = Again
	}
	return cell
}

// forgotten returns the only cell of a copy that a power cut has taken. What the node had done with it no longer counts.
func (r *cellBuilder) forgotten() Cell {
	if facts.IsOpen(r.Write) {
		return r.atWork(r.Write, Writing)
	}
	return Cell{Status: Forgotten, At: r.Removed.At}
}

// HasCaches reports whether a cell of the stage Stored needs a word next to its time.
func (t *Table) HasCaches() bool {
	return slices.ContainsFunc(t.Rows, func(r Row) bool {
		c := r.Cells[Stored]
		return c.Status == Cached || c.Detail == Synced || c.Detail == Again
	})
}

// cacheWords is Words for the cells of this file. It returns nil for any other.
func (t *Table) cacheWords(c Cell) []string {
	when := func() string { return since(c.At - t.Began) }
	switch {
	case c.Status == Forgotten:
		return []string{"lost in a power cut at " + when(), "power cut " + when()}
	case c.Status == Cached && c.Detail == Again:
		return []string{"cached again " + when(), "cached " + when()}
	case c.Status == Cached:
		return []string{"cached " + when()}
	case c.Detail == Again:
		return []string{"stored again " + when(), "again " + when()}
	case c.Detail == Synced && c.At == 0:
		return []string{"synced ?"} // a long run has not loaded that time
	case c.Detail == Synced:
		return []string{"synced " + when()}
	}
	return nil
}
