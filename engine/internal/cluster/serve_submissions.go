package cluster

import (
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/internal/peek"
	"raftscope/engine/internal/tap"
	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// A handler has the real *raft.Raft, so nothing of ours is between the two. Three things still link a call to its entries:
//
//   - Each call has pprof labels of its own, which its goroutines inherit.
//   - Apply and Barrier begin with a metric. There, the apply machine is born, with the user's lines on the stack.
//   - A leader stores an entry that is part of its future. The goroutine that waits for that future names the call.

// callActor is the user's goroutines that work for one call on one node, or for the node itself.
type callActor struct {
	server *server
	call   *handlerCall // nil for the node's own

	verifying sync.Once
	verified  chan struct{} // closed when the actor ends
}

// actors has each *actor by its labels.
var actors sync.Map

// enter makes the calling goroutine an actor.
func (s *server) enter(c *handlerCall) (leave func()) {
	name := app.ActorNode
	if c != nil {
		name = strconv.Itoa(c.n)
	}
	s.life.labels.SetNew(name)
	s.life.world.service.watchdog.noteActivity()
	labels, a := app.LabelSet(), &callActor{server: s, call: c, verified: make(chan struct{})}
	actors.Store(labels, a)
	return func() {
		actors.Delete(labels)
		close(a.verified)
	}
}

// currentActor returns an empty actor on other goroutines.
func currentActor() *callActor {
	if a, ok := actors.Load(app.LabelSet()); ok {
		return a.(*callActor)
	}
	return new(callActor)
}

// callsRaft runs at the beginning of a method of raft.
func (w *World) callsRaft(m peek.Method) {
	a := currentActor()
	if a.server != nil {
		a.server.life.awake()
		if m == peek.VerifyLeader && a.call != nil {
			a.verifying.Do(a.waitToVerify)
		}
		a.server.holdIfDead()
	}
	switch {
	case m == peek.VerifyLeader:
		if l := w.lifeOf(a); l != nil {
			l.server.verified.Store(&verifyCall{l.node.name, time.Now()})
		}
	case m == peek.Restore:
		if l := w.lifeOf(a); l != nil && !l.restoring.Load() { // the command restore has done this itself
			w.service.dataIsReplaced()
			l.probe.UserRestore(nil, 0)
		}
	case a.call.isOpen():
		a.server.submit(a.call, m == peek.Barrier)
	}
}

// lifeOf returns the life of the calling goroutine, or nil on a single server. A goroutine is no actor if App.New has started it,
// or if it outlives its call.
func (w *World) lifeOf(a *callActor) *life {
	if a.server != nil {
		return a.server.life
	}
	if n := w.nodeNamed(peek.CallerNode()); n != nil {
		return n.up()
	}
	return nil
}

// verifyCall is a call of VerifyLeader.
type verifyCall struct {
	node string
	at   time.Time
}

// verifiedSince returns the server's newest verification, or nil if it is older than a time.
func (s *server) verifiedSince(t time.Time) *verifyCall {
	if v := s.verified.Load(); v != nil && !v.at.Before(t) {
		return v
	}
	return nil
}

// waitToVerify takes one of verifyingMax places. Nothing shows when raft answers, but it does so within two leases.
func (a *callActor) waitToVerify() {
	l := a.server.life
	select {
	case l.clientLocks.verifying <- struct{}{}:
	case <-l.dead:
		return
	}
	if a.call.life == l {
		a.call.path = catalog.PathVerify
	}
	go func() {
		answered := time.NewTimer(2 * l.lease)
		defer answered.Stop()
		select {
		case <-a.verified:
		case <-answered.C:
		}
		<-l.clientLocks.verifying
	}()
}

// pendingApply is a call's Apply or Barrier that raft has not answered.
type pendingApply struct {
	call    *handlerCall
	apply   *probe.Apply
	barrier bool
	future  *peek.Future // nil until raft stores its entry
}

// pendingApplies has a server's unanswered calls of Apply and Barrier, oldest first.
type pendingApplies struct {
	mu       sync.Mutex
	open     []*pendingApply
	matching bool // raft has taken some, and match is about to look at them
}

func (s *server) submit(c *handlerCall, barrier bool) {
	s.settle(c, nil)
	label := catalog.TypeBarrier
	if !barrier {
		label = c.label
		c.propose()
	}
	apply := probe.Unmatched(s.life.probe, c.machine, c.n, label, barrier)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = append(s.open, &pendingApply{call: c, apply: apply, barrier: barrier})
}

// match finds the submissions of the entries that a leader is about to store.
func (s *server) match(logs []*raft.Log) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.ContainsFunc(s.open, func(x *pendingApply) bool { return x.future == nil }) {
		return
	}
	s.matching = true
	s.mu.Unlock()
	time.Sleep(time.Nanosecond) // until the callers wait for their futures
	s.mu.Lock()
	s.matching = false
	for _, log := range logs {
		future := peek.FutureOf(log)
		for _, labels := range future.Waiters() {
			if a, ok := actors.Load(labels); ok && s.matchCall(a.(*callActor).call, log, &future) {
				break
			}
		}
	}
	s.life.seed()
}

// matchCall gives an entry to a call's oldest submission of its type. s.mu is held.
func (s *server) matchCall(c *handlerCall, log *raft.Log, future *peek.Future) bool {
	barrier := log.Type == raft.LogBarrier
	i := slices.IndexFunc(s.open, func(x *pendingApply) bool { return x.call == c && x.future == nil && x.barrier == barrier })
	if i < 0 || !barrier && log.Type != raft.LogCommand {
		return false
	}
	s.open[i].future = future
	if s.open[i].apply.Match(log); !barrier {
		c.entries++
		s.life.world.service.noteOwner(log, c.record)
		if len(log.Extensions) == 0 {
			log.Extensions = tap.WithSize(probe.Extension(c.n), int64(c.size))
		}
	}
	return true
}

// settle ends the machines of a call's submissions that raft has answered. err is what its handler has returned, if it has.
// The goroutines of other calls may not have taken their results yet.
func (s *server) settle(c *handlerCall, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = slices.DeleteFunc(s.open, func(x *pendingApply) bool {
		if x.call == c && x.future == nil && isRefusal(err) {
			x.end(err)
			return true
		}
		return x.call == c && x.endIfAnswered()
	})
}

// settleAll is settle for all calls, at the end of an instant. Then a submission that is neither queued nor matched will never be.
func (s *server) settleAll() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open = slices.DeleteFunc(s.open, (*pendingApply).endIfAnswered); len(s.open) == 0 || s.matching || peek.HasQueuedApplies(s.life.raft) {
		return
	}
	leads := s.life.raft.State() == raft.Leader
	s.open = slices.DeleteFunc(s.open, func(x *pendingApply) bool {
		switch {
		case x.future != nil:
			return false
		case leads: // it has timed out, a transfer is in progress, or nobody waits for its entry
			x.apply.Machine().Abandon()
		default:
			x.end(raft.ErrNotLeader)
		}
		return true
	})
}

func (x *pendingApply) endIfAnswered() bool {
	if x.future == nil {
		return false
	}
	answered, err := x.future.Result()
	if answered {
		x.end(err)
	}
	return answered
}

func (x *pendingApply) end(err error) {
	x.apply.Answered(err)
	x.call.machine.After(x.apply.Machine())
	switch {
	case x.barrier || x.future == nil:
	case err == nil:
		x.call.wrote = true
	default:
		x.call.record.AttemptFailed()
	}
}

// isRefusal reports whether raft has not even stored an entry.
func isRefusal(err error) bool {
	var withoutEntry *probe.Apply
	return withoutEntry.Stored(err) == catalog.StoredNever
}

// matchingLog is the store that raft gets if there is a server.
type matchingLog struct {
	raft.LogStore
	server *server
}

// IsMonotonic implements raft.MonotonicLogStore.
func (s matchingLog) IsMonotonic() bool {
	inner, ok := s.LogStore.(raft.MonotonicLogStore)
	return ok && inner.IsMonotonic()
}

// StoreLogs implements raft.LogStore.
func (s matchingLog) StoreLogs(logs []*raft.Log) error {
	if peek.HasFutures() && tap.CalledBy(tap.DispatchLogs) != "" {
		s.server.futures.add(logs)
		s.server.match(logs)
	}
	return s.LogStore.StoreLogs(logs)
}
