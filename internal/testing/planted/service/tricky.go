package service

import (
	"errors"
	"sync"
	"time"

	"raftscope/engine/app"
)

// tricky returns servers for single scenarios. They are hard to judge, and not all of them are correct.
func tricky() (all []app.App) {
	linearizable, local := (*server).readLinearizably, (*server).readLocally
	for _, s := range []style{
		{name: "verify-on-worker", read: onWorker(linearizable), loop: (*server).applyQueue},
		{name: "verify-on-late-worker", read: startingWorker(onWorker(linearizable))},
		{name: "forward-to-worker", read: forwarding(onWorker(linearizable)), loop: (*server).applyQueue},
		{name: "forward-from-worker", read: onWorker(forwarding(linearizable)), loop: (*server).applyQueue},
		{name: "forward-to-lease", read: forwarding((*server).readOnLease)},
		{name: "index-in-read", read: (*server).readWithIndex, edit: withStaleReads},
		{name: "members-in-read", read: (*server).readMembers},
		{name: "cached-read", read: caching((*server).readAfterBarrier)},
		{name: "cached-write", write: caching((*server).apply)},
		{name: "tickets", write: inTurn((*server).drawTicket)},
		{name: "error-as-answer", write: (*server).applyOrDeny},
		{name: "known-nodes-only", read: onKnownNodes(local), write: onKnownNodes((*server).apply)},
		{name: "loop-needs-response", loop: (*server).announce},
		{name: "barrier-under-lock", read: (*server).readUnderLock},
	} {
		all = append(all, appOf(s))
	}
	return all
}

func onWorker(next method) method {
	return func(s *server, r request) (answer any, err error) {
		done := make(chan struct{})
		select {
		case s.queue <- func() { answer, err = next(s, r); close(done) }:
		case <-s.ctx.Done():
			return nil, s.ctx.Err()
		}
		<-done
		return answer, err
	}
}

// memory is what a handler keeps outside the state machine.
type memory struct {
	worker  sync.Once
	answers sync.Map // by request
	tickets []int
}

func startingWorker(next method) method {
	return func(s *server, r request) (any, error) {
		s.worker.Do(func() { go s.applyQueue() })
		return next(s, r)
	}
}

func caching(next method) method {
	return func(s *server, r request) (any, error) {
		if answer, ok := s.answers.Load(r); ok {
			return answer, nil
		}
		answer, err := next(s, r)
		if err == nil {
			s.answers.Store(r, answer)
		}
		return answer, err
	}
}

// drawTicket gets three numbers with one entry.
func (s *server) drawTicket(r request) (any, error) {
	if len(s.tickets) == 0 {
		last, err := s.apply(request{op: "add", key: r.key, n: 3})
		if err != nil {
			return nil, err
		}
		n := last.(int)
		s.tickets = []int{n - 2, n - 1, n}
	}
	ticket := s.tickets[0]
	s.tickets = s.tickets[1:]
	return ticket, nil
}

func (s *server) readWithIndex(r request) (any, error) {
	return []any{s.counters.get(r.key), s.Raft.AppliedIndex(), s.Raft.CommitIndex(), s.Raft.LastIndex()}, nil
}

func (s *server) readMembers(request) (any, error) {
	return len(s.Raft.GetConfiguration().Configuration().Servers), nil
}

func onKnownNodes(next method) method {
	return func(s *server, r request) (any, error) {
		if len(s.Name) > len("n99") {
			return nil, errors.New("unknown node")
		}
		return next(s, r)
	}
}

func (s *server) applyOrDeny(r request) (any, error) {
	if answer, err := s.apply(r); err == nil {
		return answer, nil
	}
	return "denied", nil
}

// announce writes once it leads, and relies on the response.
func (s *server) announce() {
	<-s.NotifyCh
	if answer, err := s.apply(request{op: "add", key: "terms", n: 1}); err == nil {
		_ = answer.(int)
	}
}

func (s *server) readUnderLock(request) (any, error) {
	s.counters.mu.Lock()
	defer s.counters.mu.Unlock()
	return nil, s.Raft.Barrier(time.Second).Error()
}
