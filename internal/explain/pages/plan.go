package pages

import (
	"cmp"
	"slices"
	"sort"

	"raftscope/replay"
	"raftscope/sm/catalog"
)

// repeatPlan is what must be repeated to get the transaction of an operation.
type repeatPlan struct {
	calls    []*StoreCall // from the empty file on; the operation's own comes last
	ahead    int          // how many of the others are still in flight
	cached   int          // how many of the last calls are not synced
	obstacle Obstacle
}

// knowsEnough reports whether more events cannot change the plan for an operation.
func (l *callCollector) knowsEnough(v replay.View, m replay.MachineView) bool {
	op := l.byID[m.ID()]
	return l.obstacle != 0 || op != nil && op.ordinal > 0 || l.events >= afterInstant(v).Events()
}

// planFor returns the plan for an operation at a moment. It does not depend on what the ledger has read beyond that.
func (l *callCollector) planFor(v replay.View, m replay.MachineView) repeatPlan {
	op := l.byID[m.ID()]
	done := sort.Search(len(l.history), func(i int) bool { return l.history[i].event >= v.Events() })
	isReached := op != nil && op.ordinal > 0 && (op.ordinal <= done || !m.Open())
	hasStopped := l.obstacle != 0 && l.events <= v.Events()
	switch {
	case isReached:
		after := l.history[op.ordinal-1]
		return repeatPlan{calls: after.calls, cached: after.cached}
	case op == nil || done == 0 || !m.Open() || hasStopped:
		return repeatPlan{obstacle: cmp.Or(l.obstacle, Unrecorded)}
	}

	now := l.history[done-1]
	p := repeatPlan{calls: slices.Clone(now.calls)}
	for _, other := range l.operations {
		isWritten := 0 < other.ordinal && other.ordinal <= done
		if !isWritten && other != op && isAhead(v.Machine(other.id), m) {
			p.expect(other)
			p.ahead++
		}
	}
	p.expect(op)
	if isQueue := v.Node(l.node).Role == catalog.Alone; v.Cache(l.node).NoSync && !isQueue {
		p.cached = now.cached + p.ahead + 1
	}

	var bytes int64
	for _, c := range p.calls {
		bytes += c.size()
	}
	p.obstacle = cmp.Or(p.obstacle, pastLimit(len(p.calls), bytes))
	return p
}

// expect adds an operation that is in flight.
func (p *repeatPlan) expect(op *storeOperation) {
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
