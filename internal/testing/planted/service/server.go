package service

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// server is the code that calls raft on one node.
type server struct {
	app.Node
	style
	memory
	ctx      context.Context
	counters *counters

	caughtUp atomic.Uint64 // the term of the last barrier
	turn     sync.Mutex
	queue    chan func()
}

// method answers a request.
type method = func(*server, request) (any, error)

func newServer(ctx context.Context, n app.Node, st style) *server {
	s := &server{Node: n, style: st, ctx: ctx, counters: n.FSM.(*counters), queue: make(chan func())}
	if s.read == nil {
		s.read = (*server).readAfterBarrier
	}
	if s.write == nil {
		s.write = (*server).apply
	}
	if s.loop != nil {
		go s.loop(s)
	}
	return s
}

func (s *server) handle(data []byte) (any, error) {
	r := parse(data)
	if r.op == "get" {
		return s.read(s, r)
	}
	return s.write(s, r)
}

func (s *server) readLocally(r request) (any, error) { return s.counters.get(r.key), nil }

func (s *server) readAfterBarrier(r request) (any, error) {
	return afterBarrier((*server).readLocally)(s, r)
}

func (s *server) readAfterVerify(r request) (any, error) {
	term := s.Raft.CurrentTerm()
	if err := s.Raft.VerifyLeader().Error(); err != nil {
		return nil, err
	}
	if s.Raft.CurrentTerm() != term {
		return nil, raft.ErrLeadershipLost
	}
	return s.readLocally(r)
}

// catchUp applies the entries of earlier leaders, once per term. It returns that term.
func (s *server) catchUp() (term uint64, err error) {
	if term = s.Raft.CurrentTerm(); s.caughtUp.Load() != term {
		if err = s.Raft.Barrier(0).Error(); err == nil {
			s.caughtUp.Store(term)
		}
	}
	return term, err
}

func (s *server) readOnLease(r request) (any, error) {
	if _, err := s.catchUp(); err != nil || s.Raft.State() != raft.Leader {
		return nil, raft.ErrNotLeader
	}
	return s.readLocally(r)
}

func (s *server) readLinearizably(r request) (any, error) {
	if _, err := s.catchUp(); err != nil {
		return nil, err
	}
	return s.readIfReady(r)
}

func (s *server) readIfReady(r request) (any, error) {
	if s.caughtUp.Load() != s.Raft.CurrentTerm() {
		return nil, errors.New("not ready")
	}
	return s.readAfterVerify(r)
}

// followLeadership prepares each term for reads, and counts it in k0.
func (s *server) followLeadership() {
	for {
		select {
		case <-s.ctx.Done():
			return
		case leads := <-s.NotifyCh:
			for leads && s.ctx.Err() == nil && s.Raft.State() == raft.Leader {
				if _, err := s.catchUp(); err == nil {
					s.apply(request{op: "add", key: "k0", n: 1000}) // a count may be lost
					break
				}
				time.Sleep(100 * time.Millisecond)
			}
		}
	}
}

func (s *server) apply(r request) (any, error) {
	future := s.Raft.Apply(r.bytes(), 0)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Response(), nil
}

func (s *server) applyWithoutWaiting(r request) (any, error) {
	s.Raft.Apply(r.bytes(), 0)
	return "ok", nil
}

func (s *server) applyWithTimeout(r request) (any, error) {
	future, done := s.Raft.Apply(r.bytes(), 0), make(chan error, 1)
	go func() { done <- future.Error() }()
	select {
	case err := <-done:
		if err != nil {
			return nil, err
		}
		return future.Response(), nil
	case <-time.After(time.Second):
		return nil, context.DeadlineExceeded
	}
}

func (s *server) applyForIndex(r request) (any, error) {
	future := s.Raft.Apply(r.bytes(), 0)
	if err := future.Error(); err != nil {
		return nil, err
	}
	return future.Index(), nil
}

func (s *server) applyTwo(r request) (any, error) {
	if _, err := s.apply(request{op: "add", key: "k0", n: 1}); err != nil {
		return nil, err
	}
	return s.apply(r)
}

func (s *server) applyStamped(r request) (any, error) {
	if r.op == "set" {
		r.op, r.extra = "stamp", time.Now().UnixMilli()
	}
	return s.apply(r)
}

func (s *server) applyNewCommand(r request) (any, error) {
	if r.op == "set" && !s.counters.old {
		r.op = "put"
	}
	return s.apply(r)
}

func (s *server) checkThenApply(r request) (any, error) {
	switch old := s.counters.get(r.key); {
	case r.op == "create" && old > 0:
		return exists, nil
	case r.op == "add":
		r.n += old
	}
	r.op = "set"
	return s.apply(r)
}

func (s *server) swapUntilDone(r request) (any, error) {
	for r.op == "add" {
		old := s.counters.get(r.key)
		if answer, err := s.apply(request{op: "swap", key: r.key, n: old + r.n, extra: int64(old)}); answer != conflict {
			return answer, err
		}
	}
	return s.apply(r)
}

// enqueue leaves a write to the goroutine of applyQueue.
func (s *server) enqueue(r request) (any, error) { return onWorker((*server).apply)(s, r) }

func (s *server) applyQueue() {
	for {
		select {
		case job := <-s.queue:
			time.Sleep(time.Millisecond)
			job()
		case <-s.ctx.Done():
			return
		}
	}
}

func afterBarrier(next method) method {
	return func(s *server, r request) (any, error) {
		if err := s.Raft.Barrier(0).Error(); err != nil {
			return nil, err
		}
		return next(s, r)
	}
}

func inTurn(next method) method {
	return func(s *server, r request) (any, error) {
		s.turn.Lock()
		defer s.turn.Unlock()
		return next(s, r)
	}
}

// silently only says that a write is done, so it takes a read to show its effect.
func silently(next method) method {
	return func(s *server, r request) (any, error) {
		if r.op == "create" {
			r.op = "set"
		}
		_, err := next(s, r)
		return "ok", err
	}
}

func withID(next method) method {
	return func(s *server, r request) (any, error) {
		if r.id == 0 {
			r.id = 1 + rand.Int64N(1<<62)
		}
		return next(s, r)
	}
}

func retrying(next method) method {
	return func(s *server, r request) (answer any, err error) {
		for range 10 {
			if answer, err = next(s, r); err == nil {
				break
			}
			time.Sleep(200 * time.Millisecond)
		}
		return answer, err
	}
}

func forwarding(next method) method {
	return func(s *server, r request) (any, error) {
		if _, leader := s.Raft.LeaderWithID(); leader != "" && leader != raft.ServerID(s.Name) {
			return s.Forward(leader, r.bytes())
		}
		return next(s, r)
	}
}

// stamping adds all that may differ between two servers.
func stamping(next method) method {
	return func(s *server, r request) (any, error) {
		began := time.Now()
		answer, err := next(s, r)
		return map[string]any{
			"answer": answer, "node": s.Name, "trace": rand.Int(), "second": time.Now().Unix(), "ms": time.Since(began).Milliseconds(),
			"term": s.Raft.CurrentTerm(), "index": s.Raft.LastIndex(),
		}, err
	}
}
