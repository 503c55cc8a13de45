package pages

import (
	"context"
	"slices"
	"sync"

	"raftscope/internal/base/bounds"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/sm"
)

// Repeater finds the transactions of disk operations. For each node that it is asked about, it keeps the scratch file and all
// transactions so far. So an earlier operation costs nothing, and a later one only the calls in between, also on a new branch.
//
// The zero value is ready, and any goroutine may use it. Close it.
type Repeater struct {
	// UsesBolt reports whether an app is known to keep raft-boltdb as its store. No event says that. It may be nil.
	UsesBolt func(app string) bool

	mu    sync.Mutex
	nodes map[string]*nodeFile
}

// nodeFile is what a Repeater keeps about one node.
type nodeFile struct {
	run     *window.Run // of the ledger
	ledger  callCollector
	scratch scratchStore
}

// Result is the answer about an operation, or the progress toward it.
type Result struct {
	Call        *StoreCall
	Transaction *Transaction // of an operation in flight: what it will write, if nothing interferes
	Ahead       int          // operations in flight that the transaction assumes to end first

	Durable *FileContents // what a power cut leaves until the next flush; nil if the disk syncs

	Obstacle Obstacle
	Err      error // of ScratchFailed and ReadFailed

	Percent int // until it is final
}

// IsFinal reports whether the work is over.
func (r Result) IsFinal() bool { return r.Transaction != nil || r.Obstacle != 0 }

// Steps returns those of the transaction on this disk. Without syncs, no step changes what a power cut leaves.
func (r Result) Steps() []SyscallStep {
	steps := r.Transaction.Steps()
	if r.Durable == nil {
		return steps
	}

	for i := range steps {
		steps[i].Leaves = Old
	}
	return slices.DeleteFunc(steps, func(s SyscallStep) bool { return s.Action.IsSync() })
}

// How much one call of Advance does. Each takes some tens of milliseconds.
const (
	sliceEvents = 200_000
	slicePages  = 2_000 // written
)

// readingShare is about how many percent of the time go into reading events.
const readingShare = 20

// Result returns the final answer about a store call at a moment. It only fails if ctx ends.
func (r *Repeater) Result(ctx context.Context, v replay.View, op replay.MachineView) (result Result, err error) {
	for err == nil && !result.IsFinal() {
		result, err = r.Advance(ctx, v, op)
	}
	return result, err
}

// Advance does a slice of the work of Result, and fails like that.
func (r *Repeater) Advance(ctx context.Context, v replay.View, op replay.MachineView) (Result, error) {
	if obstacle := r.Obstacle(v, op); obstacle != 0 {
		return Result{Obstacle: obstacle}, nil
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if err := ctx.Err(); err != nil { // the owner may have closed the repeater
		return Result{}, err
	}

	// All calls are read before one is repeated, so that an obstacle costs little.
	n := r.node(v.Timeline(), op.Node())
	if err := n.read(ctx, v, op); err != nil {
		return Result{Obstacle: ReadFailed, Err: err}, ctx.Err()
	}
	if !n.ledger.knowsEnough(v, op) {
		return Result{Percent: min(readingShare, readingShare*n.ledger.events/(op.BornEvent()+1))}, nil
	}

	p := n.ledger.planFor(v, op)
	if p.obstacle != 0 {
		return Result{Obstacle: p.obstacle}, nil
	}
	return n.repeat(p), nil
}

// node returns what is kept about a node. Another run needs its own ledger, but may share the calls in the scratch file.
func (r *Repeater) node(t *replay.Timeline, name string) *nodeFile {
	if r.nodes == nil {
		r.nodes = map[string]*nodeFile{}
	}
	if r.nodes[name] == nil {
		r.nodes[name] = new(nodeFile)
	}

	n := r.nodes[name]
	if run := window.RunOf(t); n.run != run {
		n.run = run
		n.ledger = callCollector{node: name, hasApp: t.App() != "", isWall: t.WallClock(), byID: map[sm.ID]*storeOperation{}}
	}
	return n
}

// read gives the ledger a slice of the events that an operation needs.
func (n *nodeFile) read(ctx context.Context, v replay.View, op replay.MachineView) error {
	l := &n.ledger
	if l.knowsEnough(v, op) {
		return nil
	}

	from := l.events
	err := window.Events(ctx, afterInstant(v), from, func(events []sm.Event) error {
		isEnough := l.knowsEnough(v, op) || l.events >= from+sliceEvents
		if isEnough {
			return window.ErrEnough
		}
		l.read(events)
		return nil
	})
	if err == nil && l.events == from {
		return window.ErrStale
	}
	return window.IgnoreEnough(err)
}

// repeat makes a slice of a plan's calls.
func (n *nodeFile) repeat(p repeatPlan) Result {
	s := &n.scratch
	if !s.agreesWith(p.calls) { // it is another branch, or an expected call has failed
		s.reset()
	}

	for written := int64(0); len(s.calls) < len(p.calls); {
		if written >= slicePages*bounds.PageSize {
			return Result{Percent: readingShare + (100-readingShare)*len(s.calls)/len(p.calls)}
		}

		next := len(s.calls)
		if err := s.repeat(p.calls[next]); err != nil {
			s.reset()
			return Result{Obstacle: ScratchFailed, Err: err}
		}
		written += s.transactions[next].Bytes()
	}

	last := len(p.calls) - 1
	result := Result{Call: p.calls[last], Transaction: s.transactions[last], Ahead: p.ahead}
	if p.cached > 0 {
		result.Durable = &s.transactions[len(p.calls)-p.cached].Before
	}
	return result
}

// Close gives up the scratch files.
func (r *Repeater) Close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		n.scratch.reset()
	}
	r.nodes = nil
}
