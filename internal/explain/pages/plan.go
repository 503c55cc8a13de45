package pages

import (
	"cmp"
	"slices"

	"raftscope/replay"
)

// plan is what must be repeated to get the transaction of an operation.
type plan struct {
	calls    []*Call // from the empty file on; the operation's own comes last
	ahead    int     // how many of the others are still in flight
	obstacle Obstacle
}

// knowsEnough reports whether more events cannot change the plan for an operation.
func (l *ledger) knowsEnough(v replay.View, m replay.MachineView) bool {
	op := l.byID[m.ID()]
	return l.obstacle != 0 || op != nil && op.ordinal > 0 || l.events >= afterInstant(v).Events()
}

// planFor returns the plan for an operation at a moment. It does not depend on what the ledger has read beyond that.
func (l *ledger) planFor(v replay.View, m replay.MachineView) plan {
	op := l.byID[m.ID()]
	done, _ := slices.BinarySearch(l.reachedAt, v.Events())
	isReached := op != nil && op.ordinal > 0 && (op.ordinal <= done || !m.Open())
	hasStopped := l.obstacle != 0 && l.events <= v.Events()
	switch {
	case isReached:
		return plan{calls: l.calls[:op.ordinal]}
	case op == nil || !m.Open() || hasStopped:
		return plan{obstacle: cmp.Or(l.obstacle, Unrecorded)}
	}

	p := plan{calls: slices.Clone(l.calls[:done])}
	for _, other := range l.operations {
		isWritten := 0 < other.ordinal && other.ordinal <= done
		if !isWritten && other != op && isAhead(v.Machine(other.id), m) {
			p.expect(other)
			p.ahead++
		}
	}
	p.expect(op)

	var bytes int64
	for _, c := range p.calls {
		bytes += c.size()
	}
	p.obstacle = cmp.Or(p.obstacle, pastLimit(len(p.calls), bytes))
	return p
}

// expect adds an operation that is in flight.
func (p *plan) expect(op *operation) {
	p.calls = append(p.calls, op.call)
	p.obstacle = cmp.Or(p.obstacle, op.obstacle)
}

// isAhead reports whether another operation is in flight, and will end first if nothing interferes. A disk takes operations in
// order, but a pipelined one can work on several.
func isAhead(other, op replay.MachineView) bool {
	switch {
	case !other.Known() || !other.Open():
		return false
	case op.Due() > 0:
		return other.Due() > 0 && other.Due() < op.Due() && !other.IsHeld()
	}
	return other.BornEvent() < op.BornEvent()
}
