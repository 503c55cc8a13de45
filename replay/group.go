package replay

import (
	"sync/atomic"

	"raftscope/sm"
)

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
