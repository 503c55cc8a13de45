package rules

import (
	"cmp"
	"encoding/binary"
	"iter"
	"math/bits"
	"slices"

	"raftscope/sm"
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

// packedRows is the rows of a page as bytes.
type packedRows struct {
	data     []byte
	pointers []any // data refers to them by position, from 1
}

// rowPacker writes or reads packed rows. Neighbors are alike, so it stores only how each one differs
// from the one before. The fields hold the values of that one.
type rowPacker struct {
	packedRows
	entry   [9]uint64
	label   string
	place   [9]uint64
	variant [3]uint64
	address [2]uint64
}

// put writes a bit for each number that has changed, and then the differences.
func (p *rowPacker) put(last []uint64, numbers ...uint64) {
	var changed uint64
	for i, n := range numbers {
		if n != last[i] {
			changed |= 1 << i
		}
	}
	p.data = binary.AppendUvarint(p.data, changed)
	for ; changed != 0; changed &= changed - 1 {
		i := bits.TrailingZeros64(changed)
		p.data = binary.AppendVarint(p.data, int64(numbers[i]-last[i]))
		last[i] = numbers[i]
	}
}

// get reads what put wrote into last, and returns last.
func (p *rowPacker) get(last []uint64) []uint64 {
	for changed := p.uvarint(); changed != 0; changed &= changed - 1 {
		difference, n := binary.Varint(p.data)
		p.data = p.data[n:]
		last[bits.TrailingZeros64(changed)] += uint64(difference)
	}
	return last
}

func (p *rowPacker) uvarint() uint64 {
	v, n := binary.Uvarint(p.data)
	p.data = p.data[n:]
	return v
}

// putLabel writes how many bytes a label shares with the one before, and then the rest.
func (p *rowPacker) putLabel(label string) {
	shared := 0
	for shared < min(len(label), len(p.label)) && label[shared] == p.label[shared] {
		shared++
	}
	p.data = binary.AppendUvarint(p.data, uint64(shared))
	p.data = binary.AppendUvarint(p.data, uint64(len(label)-shared))
	p.data = append(p.data, label[shared:]...)
	p.label = label
}

func (p *rowPacker) getLabel() string {
	shared, rest := p.uvarint(), p.uvarint()
	p.label, p.data = p.label[:shared]+string(p.data[:rest]), p.data[rest:]
	return p.label
}

// refer returns the number that stands for a pointer. That of nil is 0.
func refer[T any](p *rowPacker, pointer *T) uint64 {
	if pointer == nil {
		return 0
	}
	i := slices.Index(p.pointers, any(pointer))
	if i < 0 {
		i, p.pointers = len(p.pointers), append(p.pointers, pointer)
	}
	return uint64(i + 1)
}

// resolve undoes refer.
func resolve[T any](p *rowPacker, number uint64) *T {
	if number == 0 {
		return nil
	}
	return p.pointers[number-1].(*T)
}

// bitsOf returns a number with a bit for each flag, the first one lowest.
func bitsOf(flags ...bool) (n uint64) {
	for i, set := range flags {
		if set {
			n |= 1 << i
		}
	}
	return n
}

// setFlags undoes bitsOf.
func setFlags(n uint64, flags ...*bool) {
	for i, flag := range flags {
		*flag = n&(1<<i) != 0
	}
}

// The numbers that change most often come first, so that their bits fit into one byte.

func (x *entry) pack(p *rowPacker) {
	flags := uint64(x.state)<<8 | bitsOf(x.loaded, x.added, x.config, x.cut, x.applying, x.early, x.recovered)
	p.put(p.entry[:], x.born, uint64(x.id), uint64(x.size), flags, refer(p, x.node), x.term, uint64(x.life), refer(p, x.wrong), x.sum)
	p.putLabel(x.label)
}

func (*entry) unpack(p *rowPacker, index uint64) *entry {
	n := p.get(p.entry[:])
	x := &entry{
		index: index, born: n[0], id: sm.ID(n[1]), size: int64(n[2]), state: machineState(n[3] >> 8), node: resolve[node](p, n[4]),
		term: n[5], life: uint32(n[6]), wrong: resolve[wrongApply](p, n[7]), sum: n[8], label: p.getLabel(),
	}
	setFlags(n[3], &x.loaded, &x.added, &x.config, &x.cut, &x.applying, &x.early, &x.recovered)
	return x
}

func (a entryLocation) pack(p *rowPacker) { p.put(p.address[:], a.index, refer(p, a.node)) }

func (entryLocation) unpack(p *rowPacker, _ uint64) entryLocation {
	n := p.get(p.address[:])
	return entryLocation{resolve[node](p, n[1]), n[0]}
}

// packEntries writes those entries that are not nil.
func (p *rowPacker) packEntries(entries ...*entry) {
	for _, x := range entries {
		if x != nil {
			x.pack(p)
		}
	}
}

// entryIf reads an entry if one was written.
func (p *rowPacker) entryIf(written bool, index uint64) (x *entry) {
	if written {
		x = x.unpack(p, index)
	}
	return x
}

func (v *termVariant) pack(p *rowPacker) {
	p.put(p.variant[:], v.term, v.prev, bitsOf(v.differs, v.by != nil, v.prevBy != nil))
	p.packEntries(v.by, v.prevBy)
}

func (v *termVariant) unpack(p *rowPacker, index uint64) {
	var by, prevBy bool
	n := p.get(p.variant[:])
	setFlags(n[2], &v.differs, &by, &prevBy)
	v.term, v.prev, v.by, v.prevBy = n[0], n[1], p.entryIf(by, index), p.entryIf(prevBy, index)
}

func (at indexRecord) pack(p *rowPacker) {
	flags := bitsOf(at.conflictReported, at.lossReported, at.committed != nil, at.acked != nil)
	p.put(p.place[:], at.committedSeq, at.hash, at.hashSeq, at.ackedSeq, uint64(at.ackedBy), refer(p, at.hashNode), flags, at.hashTerm, uint64(len(at.more)))
	at.first.pack(p)
	for i := range at.more {
		at.more[i].pack(p)
	}
	p.packEntries(at.committed, at.acked)
}

func (indexRecord) unpack(p *rowPacker, index uint64) indexRecord {
	var committed, acked bool
	n := p.get(p.place[:])
	at := indexRecord{
		committedSeq: n[0], hash: n[1], hashSeq: n[2], ackedSeq: n[3], ackedBy: sm.ID(n[4]), hashNode: resolve[node](p, n[5]),
		hashTerm: n[7], more: make([]termVariant, n[8]),
	}
	setFlags(n[6], &at.conflictReported, &at.lossReported, &committed, &acked)
	at.first.unpack(p, index)
	for i := range at.more {
		at.more[i].unpack(p, index)
	}
	at.committed, at.acked = p.entryIf(committed, index), p.entryIf(acked, index)
	return at
}
