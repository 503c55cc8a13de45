package cluster

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/engine/app/oneserver"
	"raftscope/engine/internal/peek"
	"raftscope/sm/catalog"
)

// appService is what the servers of a cluster share. Without App.Serve, it is nil, and its methods do nothing.
type appService struct {
	app     *app.App
	history *oneserver.History
	traces  bool // it can tell which call an entry comes from

	watchdog serveWatchdog

	mu     sync.Mutex
	owners map[catalog.Position]*oneserver.Call // of the entries that no node has applied yet
}

// newService returns a service. If it is blind, as on the wall clock, it does not look into raft's futures.
func newService(a *app.App, w *World, blind bool) *appService {
	if a.Serve == nil {
		return nil
	}
	s := &appService{app: a, traces: !blind && peek.SeesFutures(), owners: map[catalog.Position]*oneserver.Call{}}
	s.history = oneserver.New(a, w.opt.Dir, w.addGarbage)
	s.watchdog.world, s.watchdog.stopped = w, !s.traces
	if s.traces {
		peek.OnMethod(w.callsRaft)
	}
	return s
}

// noteOwner notes which call has made an entry.
func (s *appService) noteOwner(log *raft.Log, c *oneserver.Call) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.owners[catalog.Position{Term: log.Term, Index: log.Index}] = c
}

// beforeApply precedes each call of a state machine.
func (s *appService) beforeApply(logs ...*raft.Log) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, log := range logs {
		at := catalog.Position{Term: log.Term, Index: log.Index}
		s.history.Applies(log, s.owners[at])
		delete(s.owners, at)
	}
}

// dataIsReplaced ends the checks, because the log no longer explains the state.
func (s *appService) dataIsReplaced() {
	if s != nil {
		s.history.Stop(oneserver.Replaced)
	}
}

// server is the user's code that calls raft, in one life. Without App.Serve, it is nil, and its methods do nothing.
type server struct {
	life     *life
	notifyCh chan bool
	cancel   context.CancelFunc
	ready    chan struct{} // closed when handler is set
	handler  app.Handler
	applied  atomic.Uint64 // its state machine has at least the entries up to here
	returns  atomic.Int64  // of its handler
	failing  failingRequests
	futures  pendingFutures

	verified atomic.Pointer[verifyCall] // the newest by any of its goroutines, or for a request that one has forwarded
	pendingApplies
}

// leadershipsMax is the room in NotifyCh. Raft blocks if that is full, and not every app reads it.
const leadershipsMax = 1 << 16

func (s *appService) newServer(l *life) *server {
	if s == nil {
		return nil
	}
	return &server{life: l, notifyCh: make(chan bool, leadershipsMax), cancel: func() {}, ready: make(chan struct{})}
}

// hasApplied follows each call of the state machine.
func (s *server) hasApplied(index uint64) {
	if s != nil {
		s.applied.Store(index)
	}
}

func (s *server) configure(c *raft.Config) {
	if s != nil {
		c.NotifyCh = s.notifyCh
	}
}

// start calls App.Serve. That may block, for example until there is a leader.
func (s *server) start() {
	if s == nil || s.life.isDead() {
		return
	}
	l, fsm := s.life, s.life.machine.(userMachine)
	ctx, cancel := context.WithCancel(context.Background())
	s.cancel = cancel
	l.world.service.watchdog.begins(s)
	node := app.Node{Name: l.node.name, Dir: fsm.Dir(), FSM: fsm.Unwrap(), Raft: l.raft, NotifyCh: s.notifyCh, Forward: s.forward}
	go func() {
		forget := s.enter(nil)
		go func() {
			<-l.gone
			time.Sleep(peek.CallMax) // so that callsRaft still holds the goroutines that outlive the node
			forget()
		}()
		l.world.seedApp(l.node)
		if app.Recover("App.Serve", func() { s.handler = l.world.service.app.Serve(ctx, node) }, s.blamePanic) != nil {
			return
		}
		if s.handler == nil {
			l.blameApp(catalog.RuleHandlerReturns, "App.Serve returns no handler")
			return
		}
		l.world.methods.SetHandler(s.handler)
		close(s.ready)
	}()
}

func (s *server) blamePanic(p *app.Panic) {
	s.life.blameApp(catalog.RuleHandlerReturns, p.Error())
}

// stop lets the user's goroutines end, before their state machine is closed.
func (s *server) stop() {
	if s != nil {
		s.cancel()
		s.life.world.service.watchdog.ends(s)
		time.Sleep(stopTime)
	}
}

// nodeNamed returns a node, or nil. Any goroutine may call it.
func (w *World) nodeNamed(name string) *node {
	w.roster.RLock()
	defer w.roster.RUnlock()
	return w.nodes[name]
}

// forward implements app.Node.Forward.
func (s *server) forward(to raft.ServerID, request []byte) (any, error) {
	w, c := s.life.world, currentActor().call
	peer := w.nodeNamed(string(to))
	if peer == nil {
		return nil, fmt.Errorf("cannot forward to the unknown server %q", to)
	}
	c.forwards(peer)
	request = append([]byte{}, request...)
	var r handlerResponse
	err := s.life.endpoint.Exchange(peer.name, func() bool {
		l := peer.up()
		if l != nil {
			r = l.server.handle(c, request)
		}
		return l != nil && !l.isDead()
	})
	s.holdIfDead()
	w.seedApp(s.life.node)
	if err == nil && c != nil {
		c.responses.Add(1)
	}
	if err == nil && r.err == nil {
		if r.verified != nil {
			s.verified.Store(r.verified)
		}
		return r.answer, nil
	}
	if c != nil {
		c.record.AttemptFailed()
	}
	if err == nil {
		err = r.err
	}
	return nil, err
}

// withOwnMetrics returns an app after whose constructors raftscope gets raft's metrics again.
func withOwnMetrics(a app.App) *app.App {
	wrap := func(create func(node, dir string) (raft.FSM, error)) func(node, dir string) (raft.FSM, error) {
		if create == nil {
			return nil
		}
		return func(node, dir string) (raft.FSM, error) {
			defer peek.TakeMetrics()
			return create(node, dir)
		}
	}
	a.New, a.Old = wrap(a.New), wrap(a.Old)
	if serve := a.Serve; serve != nil {
		a.Serve = func(ctx context.Context, n app.Node) app.Handler {
			defer peek.TakeMetrics()
			return serve(ctx, n)
		}
	}
	return &a
}
