package replay

import (
	"iter"
	"slices"

	"raftscope/recorder/wire"
	"raftscope/sm"
)

// eventRow is an event in 48 bytes instead of 128. The event's type decides whether aux holds Due, Other
// or Num. A birth has its strings in its machine. Events that do not fit are also in eventRows.whole.
type eventRow struct {
	at      sm.Time
	wall    int64
	aux     int64
	machine uint32
	key     uint32 // number of the string Key, or of the kind's name for a birth
	text    uint32 // number of the string Text
	place   uint16
	typ     sm.EventType
	from    sm.State
	state   sm.State
	bits    uint8
}

const (
	rowIsText = 1 << iota
	rowWhole  // the event is in eventRows.whole
)

const (
	chunkBits = 12
	chunkRows = 1 << chunkBits
)

// eventRows holds the events in chunks, so growing never copies them.
type eventRows struct {
	chunks  appendList[[]eventRow]
	whole   appendList[valueStep[sm.Event]] // the events that do not fit into a row
	missing appendList[valueStep[uint64]]   // how many numbers of events were skipped so far
	backs   appendList[valueStep[sm.Time]]  // events with a time before an earlier event's, with the latest time so far
	loud    appendList[uint32]              // chunks with a visible event
	length  int                             // only for the writer

	// In a window, the chunks begin with the one that has the position first. Before that, there are only the rows of a keyframe.
	first     uint32
	carried   []eventRow
	positions []uint32 // of carried
}

// noRow stands for an event that a window lacks.
var noRow eventRow

func (r *eventRows) at(i uint32) *eventRow {
	if i < r.first {
		return r.carriedAt(i)
	}
	return &backOf(&r.chunks)[i>>chunkBits-r.first>>chunkBits][i&(chunkRows-1)]
}

func (r *eventRows) carriedAt(i uint32) *eventRow {
	if k, ok := slices.BinarySearch(r.positions, i); ok {
		return &r.carried[k]
	}
	return &noRow
}

// add appends w, whose event has the number seq, and returns its position.
func (r *eventRows) add(w *eventRow, seq uint64) uint32 {
	i := uint32(r.length)
	r.length++
	if missing := seq - uint64(i) - 1; missing != lastValue(&r.missing) {
		set(&r.missing, i, missing)
	}
	if i < r.first {
		r.carried, r.positions = append(r.carried, *w), append(r.positions, i)
		return i
	}
	if i&(chunkRows-1) == 0 || i == r.first {
		push(&r.chunks, make([]eventRow, chunkRows))
	}
	*r.at(i) = *w
	if isVisible(w.typ) {
		if last, ok := lastItem(&r.loud); !ok || last != i>>chunkBits {
			push(&r.loud, i>>chunkBits)
		}
	}
	return i
}

// seq returns the number of the event at position i.
func (r *eventRows) seq(i uint32) uint64 { return uint64(i) + 1 + stepAt(&r.missing, i+1) }

// latest returns the latest time up to row i. It is the row's own time unless the recording is
// damaged, or a window lacks the row.
func (r *eventRows) latest(i uint32) sm.Time {
	if i < r.first {
		k := before(r.positions, i+1)
		if k == 0 {
			return 0
		}
		i = r.positions[k-1]
	}
	return max(r.at(i).at, stepAt(&r.backs, i+1))
}

// isUsual reports whether e only has the fields that its type uses.
func isUsual(e *sm.Event) bool {
	if e.Type != sm.Born && e.Kind != "" {
		return false
	}
	switch e.Type {
	case sm.Born, sm.Moved:
		return e.Other == 0 && e.Num == 0
	case sm.Linked:
		return e.Due == 0 && e.Num == 0
	}
	return e.Due == 0 && e.Other == 0
}

// pack makes the row for an event.
func (t *Timeline) pack(e *sm.Event, place uint16) eventRow {
	w := eventRow{at: e.At, wall: e.Wall, machine: uint32(e.Machine), place: place,
		typ: e.Type, from: e.From, state: e.State}
	if e.IsText {
		w.bits = rowIsText
	}
	switch e.Type {
	case sm.Born:
		w.aux, w.key = int64(e.Due), t.strings.intern(e.Kind)
		return w
	case sm.Moved:
		w.aux = int64(e.Due)
	case sm.Linked:
		w.aux = int64(e.Other)
	default:
		w.aux = e.Num
	}
	w.key = t.strings.intern(e.Key)
	switch e.Type {
	case sm.Note, sm.Command, sm.Log: // these texts rarely repeat
		w.text = t.strings.add(e.Text)
	default:
		w.text = t.strings.intern(e.Text)
	}
	return w
}

// Event returns the event at position i. It panics if i is not between 0 and Events()-1.
func (t *Timeline) Event(i int) sm.Event {
	w := t.rows.at(uint32(i))
	if w.bits&rowWhole != 0 {
		return stepAt(&t.rows.whole, uint32(i)+1)
	}
	if w == &noRow {
		return sm.Event{Seq: t.rows.seq(uint32(i)), At: t.rows.latest(uint32(i))}
	}
	place := &items(&t.places)[w.place]
	e := sm.Event{Seq: t.rows.seq(uint32(i)), At: w.at, Wall: w.wall, Node: place.node, Life: place.life,
		Type: w.typ, From: w.from, State: w.state, IsText: w.bits&rowIsText != 0, Machine: sm.ID(w.machine)}
	switch w.typ {
	case sm.Born:
		m := t.machine(e.Machine)
		e.Due, e.Kind, e.Key, e.Text = sm.Time(w.aux), t.strings.get(w.key), m.subject, m.label
		return e
	case sm.Moved:
		e.Due = sm.Time(w.aux)
	case sm.Linked:
		e.Other = sm.ID(w.aux)
	default:
		e.Num = w.aux
	}
	e.Key, e.Text = t.strings.get(w.key), t.strings.get(w.text)
	return e
}

// stringTable gives each string a number. The empty string has number 0.
type stringTable struct {
	list    appendList[string]
	numbers map[string]uint32   // only for the writer
	recent  wire.Recent[uint32] // in front of numbers
}

// internMax is the longest string that is stored only once. Longer ones are payloads, which rarely
// repeat.
const internMax = 64

func (s *stringTable) get(n uint32) string {
	if n == 0 {
		return ""
	}
	return backOf(&s.list)[n-1]
}

func (s *stringTable) add(v string) uint32 {
	if v == "" {
		return 0
	}
	push(&s.list, v)
	return s.list.length.Load()
}

func (s *stringTable) intern(v string) uint32 {
	if v == "" || len(v) > internMax {
		return s.add(v)
	}
	if n, ok := wire.Recall(&s.recent, v); ok {
		return n
	}

	n, ok := s.numbers[v]
	if ok {
		wire.Remember(&s.recent, s.get(n), n) // v can be a part of a frame, which must not stay in memory
	} else {
		n = s.add(v)
		s.numbers[v] = n
	}
	return n
}

// entersState reports whether the event moved its machine into eventRow.state, or was its birth.
func (w *eventRow) entersState() bool {
	return w.typ == sm.Born || w.typ == sm.Moved || w.typ == sm.Failed
}

// leavesState reports whether the event moved its machine out of eventRow.from.
func (w *eventRow) leavesState() bool { return w.typ == sm.Moved || w.typ == sm.Failed }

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

// batchEvents is the size of a batch. Reading one takes a fraction of a millisecond.
const batchEvents = 1 << 11

// Batches yields all events, a few thousand at a time. It reuses the slice.
func (v View) Batches() iter.Seq[[]sm.Event] { return v.BatchesFrom(0) }

// BatchesFrom is Batches without a number of events at the beginning.
func (v View) BatchesFrom(skip int) iter.Seq[[]sm.Event] {
	skip = max(skip, v.t.origin.Events)
	return func(yield func([]sm.Event) bool) {
		batch := make([]sm.Event, 0, min(batchEvents, max(0, v.Events()-skip)))
		for from := skip; from < v.Events(); from += len(batch) {
			batch = batch[:0]
			for i := from; i < min(from+batchEvents, v.Events()); i++ {
				batch = append(batch, v.t.Event(i))
			}
			if !yield(batch) {
				return
			}
		}
	}
}

// Commands returns the positions of all commands. The caller must not change the slice.
func (v View) Commands() []uint32 { return v.soFar(&v.t.commands) }
