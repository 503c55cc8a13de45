package figure

import (
	"fmt"
	"maps"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/replay/election"
	"raftscope/sm/catalog"
)

// disputedEntry is an entry on which the nodes disagreed, and how it stands in a column. The zero value is none.
type disputedEntry struct {
	catalog.Position
	copies, nodes int    // that have stored it, and that could
	fate          string // see replay.View.Fate; empty if no node that has started has had it
	onLeader      bool   // a leader has it, and so decides whether it is committed

	rivals map[uint64]int // copies of the other entries at its index, by term
}

// follow returns the entry that the column before follows, until that is committed or gone. Then it picks the entry of the
// best log at the first index at which the nodes differ.
func (c *logsColumn) follow(before *logsColumn) disputedEntry {
	if before != nil && before.followed.isOpen() {
		return c.count(before.followed.Position)
	}
	index := c.logs.FirstUnequal()
	if index == 0 {
		return disputedEntry{}
	}
	term := c.logs.Best().TermAt(index)
	if term == 0 {
		return disputedEntry{}
	}

	f := c.count(catalog.Position{Term: term, Index: index})
	if c.onlyAwaitsCommit(f) {
		return disputedEntry{}
	}
	return f
}

// onlyAwaitsCommit reports whether a majority has an uncommitted entry, and no node without it can win. Nothing is at stake then.
func (c *logsColumn) onlyAwaitsCommit(f disputedEntry) bool {
	if f.isCommitted() || f.copies < election.Majority(f.nodes) {
		return false
	}

	winners := facts.Winners(c.logs.View)
	lacksEntry := func(w election.Winner) bool {
		n := c.logs.Find(w.Name)
		return n == nil || n.TermAt(f.Index) != f.Term
	}
	return len(winners) > 0 && !slices.ContainsFunc(winners, lacksEntry)
}

func (f disputedEntry) isOpen() bool { return f.copies > 0 && !f.isCommitted() }

func (f disputedEntry) isCommitted() bool {
	return f.fate == replay.FateCommitted || f.fate == replay.FateApplied
}

// count returns how an entry stands. It follows none that a snapshot hides, because that does not show what it has.
func (c *logsColumn) count(entry catalog.Position) disputedEntry {
	f, v := disputedEntry{Position: entry, rivals: map[uint64]int{}}, c.logs.View
	for i := range c.logs.Nodes {
		n := &c.logs.Nodes[i]
		term := n.TermAt(entry.Index)
		if term == 0 && entry.Index <= n.Span.Covered() {
			return disputedEntry{}
		}

		has := term == entry.Term && entry.Index <= n.Span.Stored
		if has {
			f.copies++
			f.onLeader = f.onLeader || n.Name == c.logs.Leader
		}
		hasRival := term != 0 && term != entry.Term && entry.Index <= n.Span.Stored
		if hasRival {
			f.rivals[term]++
		}
		if has || hasRival || n.Member != replay.Outside {
			f.nodes++
		}
		if e := v.Entry(n.Name, entry.Term, entry.Index); e.Known() && f.fate == "" {
			f.fate = v.Fate(e.Machine)
		}
	}
	return f
}

// summaryRows is the least number of rows for the lines.
const summaryRows = 3

// lines returns what stands below the column: "entry 2 (t2)", "on 3 of 5", "not committed", and "t3 on 1 of 5" for each rival.
func (f disputedEntry) lines() []string {
	if f.Index == 0 {
		return nil
	}

	all := []string{fmt.Sprintf("entry %d (t%d)", f.Index, f.Term), fmt.Sprintf("on %d of %d", f.copies, f.nodes)}
	switch {
	case f.isCommitted():
		all = append(all, "committed")
	case f.fate == replay.FateUndecided && f.onLeader: // without one, a forged log does not say
		all = append(all, "not committed")
	case f.fate != "" && f.fate != replay.FateUndecided && f.fate != replay.FateUnknown:
		all = append(all, f.fate)
	}

	for _, term := range slices.Sorted(maps.Keys(f.rivals)) {
		all = append(all, fmt.Sprintf("t%d on %d of %d", term, f.rivals[term], f.nodes))
	}
	return all
}
