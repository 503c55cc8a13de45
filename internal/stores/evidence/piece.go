package evidence

import (
	"math"
	"slices"

	"raftscope/sm/catalog"
)

// uniformRange is a range of indexes in which nothing changes: neither the terms, nor who has the same
// entries, nor the configurations.
type uniformRange struct {
	catalog.Range
	cells []pieceCell // one for each server
}

// pieceCell is what one server has in a piece.
type pieceCell struct {
	in   EntryLocation
	term uint64 // of the entries; in a snapshot, that of its last entry
	like int    // in a log: the first server that has the same entries
}

// pieces cuts the logs into pieces, from index 1 to the highest. It takes no time for indexes
// that no log has. The cells are only valid until the next piece.
func (c *Cluster) pieces(yield func(uniformRange) bool) {
	next := make([]int, len(c.Servers)) // in each log
	p, now := uniformRange{cells: make([]pieceCell, len(next))}, make([]pieceCell, len(next))
	for _, cut := range c.cuts() {
		for p.First = p.Last + 1; p.Last < cut; {
			last := min(c.cellsAt(p.Last+1, next, now), cut)
			if p.First <= p.Last && !slices.Equal(now, p.cells) {
				if !yield(p) {
					return
				}
				p.First = p.Last + 1
			}
			p.Last, p.cells, now = last, now, p.cells
		}
		if !yield(p) {
			return
		}
	}
}

// cuts returns the indexes at which a piece must end, in order.
func (c *Cluster) cuts() []uint64 {
	var cuts []uint64
	var end uint64
	for _, s := range c.Servers {
		end = max(end, s.Last.Index)
		cuts = append(cuts, s.Last.Index, s.Committed, s.snapshot.Index-1, s.snapshot.Index)
		for _, config := range s.configs {
			cuts = append(cuts, config.Index-1, config.Index)
		}
	}
	slices.Sort(cuts)
	return slices.DeleteFunc(slices.Compact(cuts), func(index uint64) bool { return index == 0 || index > end })
}

// cellsAt sets the cells for an index, and advances in the logs. It returns the last index up to
// which the cells surely stay the same, apart from cuts.
func (c *Cluster) cellsAt(index uint64, next []int, cells []pieceCell) (last uint64) {
	last = math.MaxUint64
	for i, s := range c.Servers {
		cells[i] = pieceCell{}
		if index <= s.snapshot.Index {
			cells[i] = pieceCell{in: InSnapshot, term: s.snapshot.Term}
		}
		if next[i] == len(s.log) {
			continue
		}
		e := s.log[next[i]]
		if e.Index > index {
			last = min(last, e.Index-1)
			continue
		}
		last = index
		next[i]++
		cells[i] = pieceCell{in: InLog, term: e.Term, like: i}
		for j, other := range c.Servers[:i] {
			if cells[j].in == InLog && cells[j].term == e.Term && (other.log[next[j]-1].Hash == e.Hash || index == 1 && sameBootstrap(s, other)) {
				cells[i].like = cells[j].like
				break
			}
		}
	}
	return last
}

// sameBootstrap reports whether a difference in entry 1 has no effect. Each server of Consul and
// Nomad writes its own, with the members in its own order. One that joins Vault writes the members
// of that moment, and later entries replace them.
func sameBootstrap(a, b *Server) bool {
	x, y := a.Store.Configurations, b.Store.Configurations
	return len(x) > 0 && len(y) > 0 && x[0].Index == 1 && y[0].Index == 1 &&
		(a.rejoined || b.rejoined || sameMembers(x[0].Members, y[0].Members) || len(x) > 1 && len(y) > 1 && x[1].Index == y[1].Index)
}
