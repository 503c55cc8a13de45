package replay

// positionLists holds the positions of each machine's events: many short ascending lists in shared blocks.
// One goroutine appends while others read. Machine.run has the address and the length of a list in
// one word, which is stored last.
type positionLists struct {
	blocks appendList[[]uint32]
	free   []uint32 // the rest of the newest block
	at     uint64   // address of free
}

const (
	runBlockBits  = 14
	runLengthBits = 28
	runLengthMax  = 1<<runLengthBits - 1
)

// positions returns the positions of m's events in order.
func (m *Machine) positions() []uint32 {
	word := m.run.Load()
	return m.t().runs.slice(word>>runLengthBits, uint32(word&runLengthMax))
}

// addEvent adds an event to m's list. The first room of a list depends on how many events machines
// of this kind usually have.
func (t *Timeline) addEvent(m *Machine, event uint32) {
	word := m.run.Load()
	at, n := word>>runLengthBits, uint32(word&runLengthMax)
	if n == m.room {
		k := m.group.kind
		room := k.hint
		if n > 0 {
			room = 2 * n
			k.hint = min(k.hint+1, 24)
		}
		old := at
		at = t.runs.reserve(room)
		if n > 0 {
			copy(t.runs.slice(at, n), t.runs.slice(old, n))
		}
		m.room = room
	}
	t.runs.slice(at, n+1)[n] = event
	m.run.Store(at<<runLengthBits | uint64(n+1))
}

// slice returns the first n elements at an address.
func (r *positionLists) slice(at uint64, n uint32) []uint32 {
	return backOf(&r.blocks)[at>>runBlockBits][at&(1<<runBlockBits-1):][:n]
}

// reserve returns the address of free space for n positions. A long list gets a block of its own.
func (r *positionLists) reserve(n uint32) uint64 {
	if int(n) > len(r.free) {
		block := make([]uint32, max(n, 1<<runBlockBits))
		r.at = uint64(len(items(&r.blocks))) << runBlockBits
		push(&r.blocks, block)
		r.free = block
	}
	at := r.at
	r.free = r.free[n:]
	r.at += uint64(n)
	return at
}
