package files

import (
	"slices"
	"sort"

	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
)

// entryBlock is consecutive rows in the list of entries: one version of a range, with a row for each entry. Or it is
// the beginning of a range that no log has, in one row.
type entryBlock struct {
	catalog.Range
	of      *evidence.Range
	version int              // in of.Versions
	reader  *evidence.Server // its log has the entries; nil if none does
	entries []evidence.Entry
	start   int // the first row
}

// entryBlocks are all rows of the list, in order.
type entryBlocks []entryBlock

func blocksOf(c *evidence.Cluster) (all entryBlocks) {
	for i := range c.Ranges {
		r := &c.Ranges[i]
		var parts entryBlocks
		unlisted := r.Range
		for v, version := range r.Versions {
			reader := slices.MaxFunc(version.Servers, func(a, b *evidence.Server) int { return len(a.Entries(r.Range)) - len(b.Entries(r.Range)) })
			if in := reader.Entries(r.Range); len(in) > 0 {
				parts = append(parts, entryBlock{First: in[0].Index, Last: in[len(in)-1].Index, of: r, version: v, reader: reader, entries: in})
				unlisted.Last = min(unlisted.Last, in[0].Index-1)
			}
		}
		if unlisted.First <= unlisted.Last {
			parts = slices.Insert(parts, 0, entryBlock{Range: unlisted, of: r})
		}
		for _, b := range parts {
			b.start = all.rows()
			all = append(all, b)
		}
	}
	return all
}

// rows returns the number of rows.
func (all entryBlocks) rows() int {
	if len(all) == 0 {
		return 0
	}
	last := &all[len(all)-1]
	return last.start + max(1, len(last.entries))
}

// at returns the block of a row.
func (all entryBlocks) at(row int) *entryBlock {
	return &all[sort.Search(len(all), func(i int) bool { return all[i].start > row })-1]
}

// find returns the row of a server's entry. If the server is nil or its log lacks the entry, it returns the first row
// with the index.
func (all entryBlocks) find(index uint64, s *evidence.Server) (row int, ok bool) {
	if s != nil && len(s.Entries(catalog.Range{First: index, Last: index})) == 0 {
		s = nil
	}
	from := sort.Search(len(all), func(i int) bool { return all[i].of.Last >= index })
	for _, b := range all[from:] {
		switch {
		case b.of != all[from].of:
			return 0, false
		case index < b.First || index > b.Last:
		case b.reader == nil:
			return b.start, true
		case s == nil || b.of.Versions[b.version].Has(s):
			return b.start + len(b.reader.Entries(catalog.Range{First: b.First, Last: index})) - 1, true
		}
	}
	return 0, false
}
