package replay

import (
	"hash/maphash"
	"slices"
	"sort"
	"sync/atomic"
	"unsafe"

	"raftscope/sm"
	"raftscope/sm/catalog"
)

// appendList is a sequence that one goroutine appends to while others read it without a lock. Elements
// below the length never change, and the length is stored after the element. The zero list is
// empty.
//
// A list has functions instead of methods, to keep the build fast. Go compiles the methods of a
// generic type again, for each T, in every package that can reach the type. Unexported fields count,
// so that is every package that mentions a View. A function is only compiled where it is called.
// For the same reason, back is not an atomic.Pointer.
type appendList[T any] struct {
	back   unsafe.Pointer // to a []T as long as it has room; only accessed atomically
	length atomic.Uint32
}

// items returns the elements so far. The caller must not change them. Later elements do not appear
// in the slice.
func items[T any](l *appendList[T]) []T {
	n := l.length.Load() // before back: a newer back is never shorter
	if n == 0 {
		return nil
	}
	return (*(*[]T)(atomic.LoadPointer(&l.back)))[:n:n]
}

// lastItem returns the newest element, and whether there is one.
func lastItem[T any](l *appendList[T]) (v T, ok bool) {
	if all := items(l); len(all) > 0 {
		return all[len(all)-1], true
	}
	return v, false
}

// A list doubles while it is shorter than listShort. Then it grows by half: less would copy more, and more would waste memory.
const listShort = 1024

// push appends an element.
func push[T any](l *appendList[T], v T) {
	n, back := l.length.Load(), (*[]T)(atomic.LoadPointer(&l.back))
	if back == nil || int(n) == len(*back) {
		room := max(4, 2*int(n))
		if n >= listShort {
			room = int(n) + int(n)/2
		}
		grown := make([]T, room)
		if back != nil {
			copy(grown, *back)
		}
		back = &grown
		atomic.StorePointer(&l.back, unsafe.Pointer(back))
	}
	(*back)[n] = v
	l.length.Store(n + 1)
}

// valueStep is a value that holds from an event on, like one step of a step function.
type valueStep[T any] struct {
	event uint32
	value T
}

// stepAt returns the value after n events, or the zero value if there was none yet.
func stepAt[T any](steps *appendList[valueStep[T]], n uint32) (v T) {
	if all := firstOf(items(steps), n, func(s valueStep[T]) uint32 { return s.event }); len(all) > 0 {
		return all[len(all)-1].value
	}
	return v
}

// lastValue returns the value of the newest step, or the zero value.
func lastValue[T any](steps *appendList[valueStep[T]]) T {
	s, _ := lastItem(steps)
	return s.value
}

// stepsBefore returns the steps among the first n events.
func stepsBefore[T any](all []valueStep[T], n uint32) []valueStep[T] {
	return firstOf(all, n, func(s valueStep[T]) uint32 { return s.event })
}

// set appends a step. If an event sets a value twice, only the second one is ever seen.
func set[T any](steps *appendList[valueStep[T]], event uint32, v T) {
	push(steps, valueStep[T]{event, v})
}

// before returns how many of the ascending positions are below n.
func before(positions []uint32, n uint32) int {
	k := len(positions)
	if k > 0 && positions[k-1] >= n {
		k, _ = slices.BinarySearch(positions, n)
	}
	return k
}

// firstOf returns the elements of an ascending list whose event is below n. Most questions are
// about the newest event, so it looks at the last element first.
func firstOf[T any](all []T, n uint32, event func(T) uint32) []T {
	k := len(all)
	if k > 0 && event(all[k-1]) >= n {
		k = sort.Search(k, func(i int) bool { return event(all[i]) >= n })
	}
	return all[:k:k]
}

// tail returns the last n elements, or all if there are fewer.
func tail[T any](all []T, n int) []T { return all[max(0, len(all)-n):] }

// inserted returns a new list with l's elements and v at position at.
func inserted[T any](l *appendList[T], at int, v T) *appendList[T] {
	all := slices.Insert(slices.Clone(items(l)), at, v)
	more := &appendList[T]{back: unsafe.Pointer(&all)}
	more.length.Store(uint32(len(all)))
	return more
}

// backOf returns all the room of a list that is not empty, for a reader who knows that an element exists.
func backOf[T any](l *appendList[T]) []T { return *(*[]T)(atomic.LoadPointer(&l.back)) }

// positionIndex finds machines by position: entries by term and index, clients' requests by ordinal. One
// goroutine adds while others search. It is a hash table with open addressing that never shrinks.
// Each slot holds the newest machine of a position, which links to the older ones.
type positionIndex struct {
	slots atomic.Pointer[[]atomic.Pointer[Machine]]
	seed  maphash.Seed // random, so that no file can make positions collide
	used  int

	hashes []uint32 // of the slots, or 0; so the writer need not load the machines of other positions
}

const indexSlotsMin = 64

func (x *positionIndex) find(p catalog.Position) *Machine {
	if slots := x.slots.Load(); slots != nil {
		return x.slot(*slots, p).Load()
	}
	return nil
}

// slot returns the slot of p, or the free one where p belongs.
func (x *positionIndex) slot(slots []atomic.Pointer[Machine], p catalog.Position) *atomic.Pointer[Machine] {
	mask := uint32(len(slots) - 1)
	for i := x.hash(p); ; i++ {
		s := &slots[i&mask]
		if m := s.Load(); m == nil || m.key.Position == p {
			return s
		}
	}
}

// add makes m the newest machine at its position.
func (x *positionIndex) add(m *Machine) {
	slots := x.slots.Load()
	if slots == nil || 3*x.used >= 2*len(*slots) {
		slots = x.grow(slots)
	}

	hash := x.hash(m.key.Position)
	mask := uint32(len(*slots) - 1)
	for i := hash & mask; ; i = (i + 1) & mask {
		s := &(*slots)[i]
		switch h := x.hashes[i]; {
		case h == 0:
			x.hashes[i] = hash
			x.used++
		case h == hash && s.Load().key.Position == m.key.Position:
			m.key.older = s.Load()
		default:
			continue
		}
		s.Store(m)
		return
	}
}

// hash is never 0.
func (x *positionIndex) hash(p catalog.Position) uint32 {
	return uint32(maphash.Comparable(x.seed, p)) | 1<<31
}

// grow moves to a larger table. A search that still uses the old one finds everything that was
// there when it began.
func (x *positionIndex) grow(old *[]atomic.Pointer[Machine]) *[]atomic.Pointer[Machine] {
	size := indexSlotsMin
	if old != nil {
		size = 2 * len(*old)
	}
	slots := make([]atomic.Pointer[Machine], size)
	hashes := make([]uint32, size)
	mask := uint32(size - 1)
	for from, hash := range x.hashes {
		if hash == 0 {
			continue
		}
		i := hash & mask
		for hashes[i] != 0 {
			i = (i + 1) & mask
		}
		hashes[i] = hash
		slots[i].Store((*old)[from].Load())
	}
	x.hashes = hashes
	x.slots.Store(&slots)
	return &slots
}

// openMachines knows which machines were open at any event. It lists when each one opened or closed,
// and from time to time the whole set. A new set is written after at least twice as many changes
// as it has machines, so the sets never take more memory than the changes.
type openMachines struct {
	steps appendList[openChange]
	marks appendList[valueStep[[]uint32]] // the set before a step. They count steps instead of events

	which  int        // one of the sets below
	open   []*Machine // at the newest event, in no order; for the writer
	marked int        // how many steps there were at the last mark
}

// The sets that a machine can be in. Machine.openAt holds its place in each.
const (
	inOpen    = iota // the open machines of its kind
	inPending        // the operations that may be in flight
	inHeld           // the operations that a user holds
	sets
)

// openChange says that a machine opened or closed, and how many were open after that.
type openChange struct {
	event, id, open uint32
}

const stepsPerMark = 64

// noteChange notes that m opened or closed at an event.
func (o *openMachines) noteChange(event uint32, m *Machine, open bool) {
	if n := len(items(&o.steps)); n-o.marked >= max(stepsPerMark, 2*len(o.open)) {
		ids := make([]uint32, len(o.open))
		for i, m := range o.open {
			ids[i] = m.id
		}
		set(&o.marks, uint32(n), ids)
		o.marked = n
	}
	if open {
		m.openAt[o.which] = uint32(len(o.open))
		o.open = append(o.open, m)
	} else {
		end := len(o.open) - 1
		moved := o.open[end]
		o.open[m.openAt[o.which]], moved.openAt[o.which] = moved, m.openAt[o.which]
		o.open[end] = nil
		o.open = o.open[:end]
	}
	push(&o.steps, openChange{event, m.id, uint32(len(o.open))})
}

// before returns the steps before event n.
func (o *openMachines) before(n uint32) []openChange {
	return firstOf(items(&o.steps), n, func(s openChange) uint32 { return s.event })
}

// count returns how many machines were open after n events.
func (o *openMachines) count(n uint32) int {
	steps := o.before(n)
	if len(steps) == 0 {
		return 0
	}
	return int(steps[len(steps)-1].open)
}

// set returns the ids of the machines that were open after n events, ascending.
func (o *openMachines) set(n uint32) []uint32 {
	steps := o.before(n)
	if len(steps) == 0 || steps[len(steps)-1].open == 0 {
		return nil
	}
	end := uint32(len(steps)) + 1
	from, marked := max(0, lastStep(&o.marks, end)), stepAt(&o.marks, end)
	var ids []uint32
	seen := make(map[uint32]bool, len(steps)-from)
	for i := len(steps) - 1; i >= from; i-- { // only the newest step of each machine counts
		s := steps[i]
		if seen[s.id] {
			continue
		}
		seen[s.id] = true
		if i == 0 || s.open > steps[i-1].open {
			ids = append(ids, s.id)
		}
	}
	for _, id := range marked {
		if !seen[id] {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// machineGroup holds the machines of one kind on one node. It can count those in a state at any event.
type machineGroup struct {
	kind     *Kind
	node     string
	machines appendList[*Machine] // in order of birth
	changes  appendList[groupChange]
	marks    appendList[int32] // the tally before every changesPerMark-th change, one number per state
	tally    []atomic.Int32    // machines per state at the newest event

	skipped   skippedMachines
	forgotten []int // how many machines per state a keyframe has left out; nil without one
}

// groupChange is a birth, which has no earlier state, or the entry into a state.
type groupChange struct {
	event    uint32
	from, to sm.State
}

const (
	noState        = sm.State(255)
	changesPerMark = 64
)

func (g *machineGroup) change(event uint32, from, to sm.State) {
	if len(items(&g.changes))%changesPerMark == 0 {
		for i := range g.tally {
			push(&g.marks, g.tally[i].Load())
		}
	}
	push(&g.changes, groupChange{event, from, to})
	if from != noState {
		g.tally[from].Add(-1)
	}
	g.tally[to].Add(1)
}

// count returns how many machines were in state s after n events.
func (g *machineGroup) count(s sm.State, n uint32) int {
	if g.forgotten != nil {
		return g.forgotten[s] + g.changed(s, n)
	}
	return g.changed(s, n)
}

// changed is count without the forgotten machines. It is negative if more of those have left the state than others are in it.
// The writer stores a change before the tally. So if no change is too new, the tally is not too new either.
func (g *machineGroup) changed(s sm.State, n uint32) int {
	now := g.tally[s].Load()
	if last, ok := lastItem(&g.changes); !ok || last.event < n {
		return int(now)
	}
	changes := firstOf(items(&g.changes), n, func(c groupChange) uint32 { return c.event })
	if len(changes) == 0 {
		return 0
	}
	mark := (len(changes) - 1) / changesPerMark
	sum := int(items(&g.marks)[mark*len(g.tally)+int(s)])
	for _, c := range changes[mark*changesPerMark:] {
		if c.to == s {
			sum++
		}
		if c.from == s {
			sum--
		}
	}
	return sum
}

// bornBefore returns the machines that were born before event n. They must be in order of birth.
func bornBefore(machines []*Machine, n uint32) []*Machine {
	return firstOf(machines, n, func(m *Machine) uint32 { return m.born })
}
