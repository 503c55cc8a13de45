package cluster

import (
	"errors"
	"fmt"
	"slices"
	"sync"

	"raftscope/engine/internal/fault"
	"raftscope/engine/probe"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// diskQueue decides which disk operations wait for which. There are two values of disk-mode:
//
//   - sync: one at a time, in order of arrival.
//   - pipelined: as in dqlite (UvBarrier). Entries are written in order. A removal is a barrier: it
//     waits for everything before it, and everything after it waits for it, unless it lets writes
//     pass. The term and the vote are in their own file, so they only wait for each other.
//
// Raft queues operations before the earlier ones are done. If one fails, those that wait for it
// must fail as well. Otherwise, the log would get a gap.
type diskQueue struct {
	pipelined bool
	shared    bool // a snapshot is written alone: snapshot-disk=shared

	mu       sync.Mutex
	inFlight []*queuePlace // in order of arrival
}

// queuePlace is an operation in a disk's queue.
type queuePlace struct {
	queue     *diskQueue
	kind      string
	main      bool // raft's main goroutine waits for it
	passes    bool
	blockers  []*queuePlace // the operations that it waits for
	op        *fault.Op
	begun     bool          // guarded by the queue's lock
	inherited error         // why it will fail: an operation before it has failed; guarded by the queue's lock
	done      chan struct{} // closed when it is over
	err       error         // set before done is closed
}

// enter adds an operation to the end of the queue.
func (q *diskQueue) enter(op probe.Op) *queuePlace {
	q.mu.Lock()
	defer q.mu.Unlock()
	p := &queuePlace{queue: q, kind: op.Kind, main: op.Main, passes: op.Passes, done: make(chan struct{})}
	for _, before := range q.inFlight {
		if before.inherited == nil && p.waitsFor(before) {
			p.blockers = append(p.blockers, before)
		}
	}
	q.inFlight = append(q.inFlight, p)
	return p
}

// waitsFor reports whether p waits for an earlier operation.
func (p *queuePlace) waitsFor(before *queuePlace) bool {
	switch {
	case p.isRestore() || before.isRestore(): // it only reads
		return false
	case p.isSnapshot() || before.isSnapshot(): // each snapshot has its own file
		return p.queue.shared
	case !p.queue.pipelined:
		return true
	case p.isMeta() || before.isMeta():
		return p.isMeta() && before.isMeta()
	case p.isRemoval():
		return true
	}
	return !before.passes
}

func (p *queuePlace) isMeta() bool { return p.kind == catalog.Meta.Name() }

func (p *queuePlace) isSnapshot() bool { return p.kind == catalog.Snapshot.Name() }

func (p *queuePlace) isRestore() bool { return p.kind == catalog.Restore.Name() }

//raftscope:covers removalKind
func (p *queuePlace) isRemoval() bool {
	return p.kind == catalog.Truncate.Name() || p.kind == catalog.Compact.Name()
}

// inheritedErr returns an error if an operation before this one has failed. Call it when all of
// them are over.
func (p *queuePlace) inheritedErr() error {
	p.queue.mu.Lock()
	defer p.queue.mu.Unlock()
	return p.inherited
}

// failDependents marks the operations that wait for p, which has failed. The queue's lock is held.
func (p *queuePlace) failDependents() {
	err := p.err
	if !errors.Is(err, errClosed) {
		err = fmt.Errorf("the %s before it failed: %v", p.kind, p.err) // %v, because a DoneError does not apply to the others
	}
	for _, later := range p.queue.inFlight {
		if later.inherited == nil && slices.Contains(later.blockers, p) && p.failsLater(later) {
			later.inherited = err
		}
	}
}

// failsLater reports whether p's failure also fails a later operation. Compactions and snapshots
// depend on nothing, and nothing depends on them.
func (p *queuePlace) failsLater(later *queuePlace) bool {
	return p.queue.pipelined && !p.isMeta() && !p.isIndependent() && !later.isIndependent()
}

func (p *queuePlace) isIndependent() bool { return p.kind == catalog.Compact.Name() || p.isSnapshot() }

// begin marks the operation as running.
func (p *queuePlace) begin() {
	p.queue.mu.Lock()
	defer p.queue.mu.Unlock()
	p.begun = true
}

// leave removes the operation from the queue. err says how it ended.
func (p *queuePlace) leave(err error) {
	p.queue.mu.Lock()
	defer p.queue.mu.Unlock()
	p.queue.inFlight = slices.DeleteFunc(p.queue.inFlight, func(other *queuePlace) bool { return other == p })
	if p.err = err; err != nil {
		p.failDependents()
	}
	close(p.done)
}

// errClosed is the error of operations that had not begun when the queue was closed.
var errClosed = errors.New("the disk is closed")

// close cancels the operations that have not begun, in the order in which dqlite does that
// (uv_append.c): first the removals, newest first, then the writes, oldest first. Then it waits for
// the others, or until the life has ended.
func (q *diskQueue) close(dead <-chan struct{}) {
	q.mu.Lock()
	var removals, writes, begun []*queuePlace
	for _, p := range q.inFlight {
		switch {
		case p.begun:
			begun = append(begun, p)
		case p.isRemoval():
			removals = append(removals, p)
		default:
			writes = append(writes, p)
		}
	}
	q.mu.Unlock()
	slices.Reverse(removals)
	for _, p := range append(removals, writes...) {
		p.op.Do(fault.Rule{Verb: grammar.Fail, Err: errClosed})
		if !p.wait(dead) {
			return
		}
	}
	for _, p := range begun {
		if !p.wait(dead) {
			return
		}
	}
}

// ofMain returns an operation for which raft's main goroutine waits, or nil.
func (q *diskQueue) ofMain() *queuePlace {
	q.mu.Lock()
	defer q.mu.Unlock()
	if i := slices.IndexFunc(q.inFlight, func(p *queuePlace) bool { return p.main }); i >= 0 {
		return q.inFlight[i]
	}
	return nil
}

// wait waits until the operation is over. It returns false if the life has ended.
func (p *queuePlace) wait(dead <-chan struct{}) bool {
	select {
	case <-p.done:
		return true
	case <-dead:
		return false
	}
}
