package replay

import "slices"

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
