package periods

import (
	"cmp"
	"container/heap"
)

// join joins the neighbors that differ least, until all are unlike, and no more than some are left. Of equal borders, the earliest
// goes first.
func join(all []periodShape, most int, difference func(a, b periodShape) float64) (joined []periodShape) {
	rows := make([]linkedShape, len(all))
	var borders borderHeap
	measure := func(i int) {
		if i > 0 && i < len(rows) {
			rows[i].version++
			heap.Push(&borders, rowBorder{difference(all[rows[i].before], all[i]), i, rows[i].version})
		}
	}
	for i := range rows {
		rows[i] = linkedShape{before: i - 1, after: i + 1}
		measure(i)
	}

	for left := len(rows); left > 1; {
		weakest := heap.Pop(&borders).(rowBorder)
		gone := rows[weakest.row]
		if weakest.version != gone.version {
			continue
		}
		if weakest.difference >= unlike && left <= most {
			break
		}

		all[gone.before] = all[gone.before].with(all[weakest.row])
		rows[gone.before].after = gone.after
		if gone.after < len(rows) {
			rows[gone.after].before = gone.before
		}
		left--
		measure(gone.before)
		measure(gone.after)
	}

	for i := 0; i < len(rows); i = rows[i].after {
		joined = append(joined, all[i])
	}
	return joined
}

// linkedShape links a shape to its neighbors, by their indexes.
type linkedShape struct {
	before, after int
	version       int // of its only valid border
}

// rowBorder has the difference between a row and the one before it.
type rowBorder struct {
	difference   float64
	row, version int
}

// borderHeap implements heap.Interface. The weakest border comes first.
type borderHeap []rowBorder

func (h borderHeap) Len() int      { return len(h) }
func (h borderHeap) Swap(i, k int) { h[i], h[k] = h[k], h[i] }
func (h *borderHeap) Push(b any)   { *h = append(*h, b.(rowBorder)) }

func (h borderHeap) Less(i, k int) bool {
	return cmp.Or(cmp.Compare(h[i].difference, h[k].difference), h[i].row-h[k].row) < 0
}

func (h *borderHeap) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
