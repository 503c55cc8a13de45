package service

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
)

// Stuck returns the servers that stop answering, hang or leak.
func Stuck() []Bug {
	const again, returns, line = "serves-again", "handler-returns", ` at alive\.go:\d+`
	return []Bug{
		{appOf(style{name: "leader-loop-ends", read: (*server).readIfReady, loop: (*server).leadOnce}), again, `"get k\d" on n\d has failed \d times in \d+s, now with "not ready"`},
		{appOf(style{name: "forward-to-first-leader", write: forwardingToFirst}), again, `now with "node is not the leader"`},
		{appOf(style{name: "hang-on-channel", read: (*server).readNever}), returns, `the handler has not returned .* server.readNever waits \(chan receive\)` + line},
		{appOf(style{name: "hang-on-lock", write: (*server).applyAndKeepLock}), returns, `server.applyAndKeepLock waits for a lock` + line},
		{appOf(style{name: "hang-in-loop", read: (*server).readOnceReady}), returns, `server.readOnceReady waits in a loop` + line},
		{appOf(style{name: "hang-in-serve", edit: withBlockingServe}), returns, `App.Serve has not returned .*` + line},
		{appOf(style{name: "loop-without-ctx", edit: withStart(startTicker)}), returns, `still runs .* started` + line + `, and waits in a loop` + line},
		{appOf(style{name: "leak-per-call", write: (*server).applyAndLeak}), returns, `\d+ calls on n\d have each left .* started` + line + `, and waits \(chan send\)`},
		{appOf(style{name: "panic-in-handler", read: (*server).readAndPanic}), returns, `the handler panics: boom \(alive\.go:\d+\)`},
		{appOf(style{name: "panic-in-loop", loop: (*server).panicOnceLeading}), "process", `alive\.go:\d+: server.panicOnceLeading ends the process with panic: boom`},
	}
}

// Patient returns correct servers that look like those of Stuck.
func Patient() (all []app.App) {
	for _, s := range []style{
		{name: "not-found", read: (*server).readOrFail},
		{name: "warm-up", read: (*server).readIfReady, loop: (*server).warmUp},
		{name: "long-poll", read: (*server).readLater},
		{name: "harmless-goroutines", write: (*server).applyWithExpiry, edit: withStart(startHarmless)},
	} {
		all = append(all, appOf(s))
	}
	return all
}

// leadOnce does not survive the loss of its leadership.
func (s *server) leadOnce() {
	for leads := range s.NotifyCh {
		if !leads {
			return
		}
		s.catchUp()
	}
}

// forwardingToFirst takes a node for the leader for good.
func forwardingToFirst(s *server, r request) (any, error) {
	if _, leader := s.Raft.LeaderWithID(); leader != "" && s.caughtUp.Load() == 0 {
		s.caughtUp.Store(uint64(leader[1]))
	}
	if first := raft.ServerID([]byte{'n', byte(s.caughtUp.Load())}); s.Raft.State() != raft.Leader && r.extra == 0 {
		r.extra = 1
		return s.Forward(first, r.bytes())
	}
	r.extra = 0
	return s.apply(r)
}

func (s *server) readNever(request) (any, error) { return <-make(chan int), nil }

func (s *server) applyAndKeepLock(r request) (any, error) {
	s.turn.Lock()
	answer, err := s.apply(r)
	if err != nil {
		return nil, err
	}
	s.turn.Unlock()
	return answer, nil
}

func (s *server) readOnceReady(r request) (any, error) {
	for s.caughtUp.Load() == 0 && s.ctx.Err() == nil {
		time.Sleep(time.Second)
	}
	return s.readAfterBarrier(r)
}

func withBlockingServe(a *app.App) { withStart(func() { select {} })(a) }

func startTicker() {
	go func() {
		for range time.Tick(time.Second) {
		}
	}()
}

func (s *server) applyAndLeak(r request) (any, error) {
	go func() { make(chan request) <- r }()
	return s.apply(r)
}

func (s *server) readAndPanic(request) (any, error) { panic("boom") }

func (s *server) panicOnceLeading() {
	<-s.NotifyCh
	panic("boom")
}

func (s *server) readOrFail(r request) (any, error) {
	answer, err := s.readAfterBarrier(r)
	if n, _ := answer.(int); err == nil && n%2 == 0 {
		return nil, errors.New("not found")
	}
	return answer, err
}

// warmUp waits out the lease of an earlier leader, if there are other nodes. It stays blocked after ctx.
func (s *server) warmUp() {
	for leads := range s.NotifyCh {
		if leads && len(s.Raft.GetConfiguration().Configuration().Servers) > 1 && len(s.NotifyCh) == 0 {
			time.Sleep(5 * time.Second)
		}
		for leads && s.ctx.Err() == nil && s.Raft.State() == raft.Leader {
			if _, err := s.catchUp(); err == nil {
				break
			}
			time.Sleep(100 * time.Millisecond)
		}
	}
}

// readLater waits for a change of k0 that never comes.
func (s *server) readLater(r request) (any, error) {
	if r.key == "k0" {
		time.Sleep(55 * time.Second)
	}
	return s.readAfterBarrier(r)
}

func (s *server) applyWithExpiry(r request) (any, error) {
	go func() { time.Sleep(time.Hour) }()
	return s.apply(r)
}

var processWide sync.Once

func startHarmless() {
	processWide.Do(startTicker)
	go func() {
		for range 10 {
			time.Sleep(time.Second)
		}
		time.Sleep(time.Minute)
	}()
}

// withStart makes Serve call start first.
func withStart(start func()) func(*app.App) {
	return func(a *app.App) {
		serve := a.Serve
		a.Serve = func(ctx context.Context, n app.Node) app.Handler {
			start()
			return serve(ctx, n)
		}
	}
}
