package overview

import (
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm"
)

// Ruler is a Scale for a run that comes in parts. It holds no timeline.
type Ruler struct {
	width  int
	end    scaleAnchor
	starts []sm.Time // of the columns after the first, as far as they are read
	filled int       // how many columns have got their last moment
}

// NewRuler returns the ruler of a run that ends at a view.
func NewRuler(end replay.View, width int) *Ruler { return &Ruler{width: width, end: anchorOf(end)} }

// Read reads the next part, from a position up to a view. For each column that ends there, it calls do with the result of Scale.At.
func (r *Ruler) Read(v replay.View, from int, isLast bool, do func(then replay.View)) {
	t := v.Timeline()
	before := anchorOf(t.At(from))

	for column := len(r.starts) + 1; column <= r.columnOf(anchorOf(v)); column++ {
		hasBegun := func(passed int) bool {
			at := before.at + sm.Time(passed)
			return r.columnOf(scaleAnchor{at, t.AtTime(at).Instants()}) >= column
		}
		r.starts = append(r.starts, before.at+sm.Time(sort.Search(int(v.Now()-before.at), hasBegun)))
	}

	for ; r.filled < r.width-1; r.filled++ {
		isAfter := func(passed int) bool {
			n := before.instants + passed + 1
			return r.columnOf(scaleAnchor{t.AtInstant(n).Now(), n}) > r.filled
		}
		n := before.instants + sort.Search(v.Instants()-before.instants, isAfter)
		if n == v.Instants() && !isLast {
			return
		}
		do(t.AtInstant(n))
	}
	if isLast {
		do(v)
	}
}

func (r *Ruler) columnOf(moment scaleAnchor) int { return columnOf(moment, r.end, r.width) }

// Column returns the column of a time that is read.
func (r *Ruler) Column(at sm.Time) int {
	column, _ := slices.BinarySearchFunc(r.starts, at, func(start, at sm.Time) int {
		if start <= at {
			return -1
		}
		return 1
	})
	return column
}
