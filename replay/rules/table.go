package rules

import (
	"cmp"
	"iter"
	"math/bits"
	"slices"
)

// Between two snapshots, a busy node has half a million entries in its log, and nearly all of them
// stay as they are until a compaction removes them. So a table keeps only the pages in use as Go
// values. It packs the others, which takes a tenth of the memory and loses nothing.

// Tests make these limits tiny.
var (
	pageBits = pageBitsMax // a page has the keys that only differ in this many low bits
	openMax  = 32          // pages of a table that are not packed
)

const pageBitsMax = 8

// tableRow is a value in a table.
type tableRow[T any] interface {
	pack(p *rowPacker)
	// unpack returns the next row of p. It ignores its receiver.
	unpack(p *rowPacker, key uint64) T
}

// pagedTable is a map from numbers that lie close together, such as log indexes. The zero value is empty.
//
// A pointer into a table is stale once openMax other pages have been used. It still has the old
// value then, but changes to it are lost.
//
// Tables and pages have functions instead of methods. Every package that mentions a Watcher or a
// replay.View would compile generic methods again, for each T.
type pagedTable[T tableRow[T]] struct {
	pages  map[uint64]*tablePage[T] // by number; none is empty
	open   []*tablePage[T]
	recent *tablePage[T] // the open page that was used last, or nil
	clock  uint64        // counts the changes of recent
}

// tablePage has the rows of consecutive keys.
type tablePage[T any] struct {
	number  uint64
	present [1 << pageBitsMax / 64]uint64 // a bit for each key
	used    uint64                        // the table's clock when it was used last
	rows    []T                           // nil while it is packed
	packed  packedRows
}

func pageNumber(key uint64) uint64 { return key >> pageBits }
func slotOf(key uint64) int        { return int(key & (1<<pageBits - 1)) }

func hasRow[T any](p *tablePage[T], slot int) bool  { return p.present[slot/64]&(1<<(slot%64)) != 0 }
func keyAt[T any](p *tablePage[T], slot int) uint64 { return p.number<<pageBits | uint64(slot) }
func isEmpty[T any](p *tablePage[T]) bool           { return p.present == [len(p.present)]uint64{} }

// keysOf returns the keys that have a row, in order. A nil page has none.
func keysOf[T any](p *tablePage[T]) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		if p == nil {
			return
		}
		for i, word := range p.present {
			for ; word != 0; word &= word - 1 {
				if !yield(keyAt(p, i*64+bits.TrailingZeros64(word))) {
					return
				}
			}
		}
	}
}

// lastKey returns the highest key that has a row.
func lastKey[T any](p *tablePage[T]) uint64 {
	i := len(p.present) - 1
	for p.present[i] == 0 {
		i--
	}
	return keyAt(p, i*64+bits.Len64(p.present[i])-1)
}

// pageOf returns the page of a key, or nil.
func pageOf[T tableRow[T]](t *pagedTable[T], key uint64) *tablePage[T] {
	if p := t.recent; p != nil && p.number == pageNumber(key) {
		return p
	}
	return t.pages[pageNumber(key)]
}

// findRow returns the row of a key, or nil.
func findRow[T tableRow[T]](t *pagedTable[T], key uint64) *T {
	p := pageOf(t, key)
	if p == nil || !hasRow(p, slotOf(key)) {
		return nil
	}
	usePage(t, p)
	return &p.rows[slotOf(key)]
}

// addRow returns the row of a key. A new one has the zero value.
func addRow[T tableRow[T]](t *pagedTable[T], key uint64) *T {
	p, slot := pageOf(t, key), slotOf(key)
	if p == nil {
		if t.pages == nil {
			t.pages = make(map[uint64]*tablePage[T])
		}
		p = &tablePage[T]{number: pageNumber(key)}
		t.pages[p.number] = p
	}
	usePage(t, p)
	p.present[slot/64] |= 1 << (slot % 64)
	return &p.rows[slot]
}

// removeRow removes the row of a key, if there is one.
func removeRow[T tableRow[T]](t *pagedTable[T], key uint64) {
	r := findRow(t, key)
	if r == nil {
		return
	}
	var zero T
	p, slot := t.recent, slotOf(key)
	*r = zero
	if p.present[slot/64] &^= 1 << (slot % 64); isEmpty(p) {
		removePage(t, p)
	}
}

func removePage[T tableRow[T]](t *pagedTable[T], p *tablePage[T]) {
	delete(t.pages, p.number)
	leaveOpen(t, p)
}

// leaveOpen takes a page off the list of open ones.
func leaveOpen[T tableRow[T]](t *pagedTable[T], p *tablePage[T]) {
	t.open = slices.DeleteFunc(t.open, func(q *tablePage[T]) bool { return q == p })
	if t.recent == p {
		t.recent = nil
	}
}

// usePage opens a page. If too many are open, it packs the one that has been idle the longest.
func usePage[T tableRow[T]](t *pagedTable[T], p *tablePage[T]) {
	if p == t.recent {
		return
	}
	if p.rows == nil {
		if len(t.open) >= openMax {
			idle := slices.MinFunc(t.open, func(a, b *tablePage[T]) int { return cmp.Compare(a.used, b.used) })
			leaveOpen(t, idle)
			pack(idle)
		}
		unpack(p)
		t.open = append(t.open, p)
	}
	t.clock++
	t.recent, p.used = p, t.clock
}

func pack[T tableRow[T]](p *tablePage[T]) {
	to := rowPacker{data: make([]byte, 0, 16*len(p.rows))}
	for key := range keysOf(p) {
		p.rows[slotOf(key)].pack(&to)
	}
	p.rows, p.packed = nil, packedRows{slices.Clone(to.data), to.pointers}
}

func unpack[T tableRow[T]](p *tablePage[T]) {
	from := rowPacker{packedRows: p.packed}
	p.rows, p.packed = make([]T, 1<<pageBits), packedRows{}
	for key := range keysOf(p) {
		r := &p.rows[slotOf(key)]
		*r = (*r).unpack(&from, key)
	}
}
