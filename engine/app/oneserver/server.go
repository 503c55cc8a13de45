package oneserver

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app"
	"raftscope/sm/catalog"
)

// serverBytes is about what a raft allocates for one request.
const serverBytes = 64 << 10

// patience is how long a single server may take. Without faults and latency, only the app's own sleeps count.
const patience = 5 * time.Second

// startMax is how long a handler may need to get ready. The command `wait` must have time for that twice.
const startMax = 12 * time.Second

var (
	errHangs   = errors.New("the handler does not return")
	errForward = errors.New("a single server is the leader, so it cannot forward")
)

// serverOutcome is what a single server has done with a request.
type serverOutcome struct {
	answer   app.State
	err      error // of the handler
	commands []handlerCommand
	writes   bool   // they have changed the state. This is only known for a request that is served without an entry
	skew     uint64 // how many entries the handler has added before its first command

	grace time.Duration // of its server
}

// refuses reports whether the handler has failed without a command, as it does before it is ready.
func (o serverOutcome) refuses() bool { return o.err != nil && len(o.commands) == 0 }

// singleServer is a raft of one node, which serves one request.
type singleServer struct {
	app   *app.App
	spare *app.Spare
	place *raft.Log     // where its first command belongs in the cluster's log
	lends bool          // that command is replaced by the one in place
	lag   time.Duration // of its disk
	grace time.Duration // for how long a handler that refuses is asked again
	twice bool          // the handler gets the request twice, and the second outcome counts

	load  func() (*app.Spare, error) // makes another state machine like spare
	aside *app.Spare                 // takes the commands of a leader loop before the request: the cluster's log has them

	mu      sync.Mutex
	open    bool   // the handler has the request
	taken   uint64 // commands of the request
	failure error  // of the state machine
	out     serverOutcome
}

// serve runs a request. Raft gives its next entry the index first, and has the term. That takes two nanoseconds,
// unless the app sleeps. The error means that the single server itself does not work.
func (s *singleServer) serve(r Request, first, term uint64) (_ serverOutcome, err error) {
	app.Unlabeled(func() { err = s.run(r, first, term) })
	if s.aside != nil {
		s.aside.Discard()
		s.aside = nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out, errors.Join(err, s.failure)
}

func (s *singleServer) run(request Request, first, term uint64) error {
	id := raft.ServerID(s.spare.Name)
	address, transport := raft.NewInmemTransport(raft.ServerAddress(id))
	transport.Connect(address, transport)
	leads := make(chan bool, 2) // it wins once, and loses once
	config := raft.DefaultConfig()
	config.LocalID, config.Logger, config.NotifyCh, config.NoSnapshotRestoreOnStart = id, hclog.NewNullLogger(), leads, true

	const noops = 1
	start := logStartStore{raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, Index: max(first, noops+1) - noops - 1, Term: term - 1, ConfigurationIndex: 1,
		Configuration: raft.Configuration{Servers: []raft.Server{{ID: id, Address: address}}},
	}}
	store := raft.NewInmemStore()
	if err := store.SetUint64([]byte("CurrentTerm"), start.meta.Term); err != nil {
		return err
	}
	r, err := raft.NewRaft(config, serverFSM{s, first}, slowStore{store, s}, store, start, transport)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer func() { cancel(); r.Shutdown().Error() }()

	// Serve may register an observer, or wait for a leader. So the election comes once it has returned, or blocks.
	defer time.AfterFunc(time.Nanosecond, func() {
		elect := &raft.TimeoutNowRequest{ProtocolVersion: config.ProtocolVersion}
		_ = transport.TimeoutNow(id, address, elect, new(raft.TimeoutNowResponse)) // otherwise, its timer elects it
	}).Stop()
	node := app.Node{Name: s.spare.Name, Dir: s.spare.Dir, FSM: s.spare.FSM, Raft: r, NotifyCh: leads,
		Forward: func(raft.ServerID, []byte) (any, error) { return nil, errForward }}
	returned := make(chan error, 1)
	go func() {
		app.OnSingleServer()
		err := errHangs // stays after runtime.Goexit
		defer func() { returned <- err }()
		if p := app.Recover("the handler", func() { err = s.handle(ctx, node, request) }, nil); p != nil {
			err = p
		}
	}()
	overdue := time.NewTimer(s.grace + patience)
	defer overdue.Stop()
	select {
	case err = <-returned:
		return err
	case <-overdue.C:
		return errHangs
	}
}

func (s *singleServer) handle(ctx context.Context, node app.Node, request Request) error {
	var handler app.Handler
	if p := app.Recover("App.Serve", func() { handler = s.app.Serve(ctx, node) }, nil); p != nil {
		return &StartError{catalog.RuleHandlerReturns, p}
	}
	if handler == nil {
		return &StartError{catalog.RuleHandlerReturns, errors.New("App.Serve returns no handler")}
	}

	time.Sleep(2 * time.Nanosecond) // it wins, and the app's leader loop gets ready
	began := time.Now()
	out, err := s.ask(handler, node.Raft, request)
	for err == nil && out.refuses() && time.Since(began) < s.grace {
		time.Sleep(time.Millisecond + time.Since(began)/8)
		out, err = s.ask(handler, node.Raft, request)
	}
	if err == nil && s.twice {
		_, err = s.ask(handler, node.Raft, request)
	}
	return err
}

// ask calls the handler once.
func (s *singleServer) ask(handler app.Handler, r *raft.Raft, request Request) (serverOutcome, error) {
	s.mu.Lock()
	s.open, s.out = true, serverOutcome{grace: s.grace}
	s.mu.Unlock()
	if s.lag > 0 {
		r.Barrier(0) // keeps raft busy, so that VerifyLeader takes time, too
	}
	if request.Seed != nil {
		request.Seed()
	}
	answer, failure := handler(bytes.Clone(request.Data))
	fields, err := s.app.AnswerOf(answer)
	err = errors.Join(err, r.Barrier(0).Error()) // the handler may not have waited
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open, s.out.answer, s.out.err = false, fields, failure
	return s.out, err
}

// serverFSM is the state machine that the raft of a server has.
type serverFSM struct {
	*singleServer
	first uint64
}

// Apply implements raft.FSM. It gives commands the index, term and time that they have in the cluster.
func (f serverFSM) Apply(log *raft.Log) any {
	answer, err := f.apply(log)
	if err != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.failure = err
	}
	return answer
}

func (f serverFSM) apply(log *raft.Log) (_ any, err error) {
	if entry, ok := f.take(log); ok {
		return f.spare.Apply(entry)
	}
	if f.aside == nil {
		if f.aside, err = f.load(); err != nil {
			return nil, err
		}
	}
	return f.aside.Apply(log)
}

// take notes a command, and returns the entry to apply for it.
func (f serverFSM) take(log *raft.Log) (_ *raft.Log, ok bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.open {
		return nil, false
	}
	before := f.taken
	f.taken++
	f.out.commands = append(f.out.commands, commandOf(log))
	if before == 0 {
		if f.out.skew = log.Index - min(f.first, log.Index); f.lends {
			return f.place, true
		}
	}
	entry := commandOf(log).in(f.place)
	entry.Index += before
	return entry, true
}

// The raft of a server is gone before it takes or installs a snapshot.
var errNoSnapshots = errors.New("a single server has no snapshots")

// Snapshot implements raft.FSM.
func (serverFSM) Snapshot() (raft.FSMSnapshot, error) { return nil, errNoSnapshots }

// Restore implements raft.FSM.
func (serverFSM) Restore(io.ReadCloser) error { return errNoSnapshots }

// slowStore takes time for each append of the request.
type slowStore struct {
	raft.LogStore
	server *singleServer
}

// StoreLogs implements raft.LogStore.
func (s slowStore) StoreLogs(logs []*raft.Log) error {
	s.server.mu.Lock()
	open := s.server.open
	s.server.mu.Unlock()
	if open {
		time.Sleep(s.server.lag)
	}
	return s.LogStore.StoreLogs(logs)
}

// logStartStore is a raft.SnapshotStore that only tells a raft where its log begins.
type logStartStore struct{ meta raft.SnapshotMeta }

// List implements raft.SnapshotStore.
func (o logStartStore) List() ([]*raft.SnapshotMeta, error) {
	return []*raft.SnapshotMeta{&o.meta}, nil
}

// Open implements raft.SnapshotStore.
func (logStartStore) Open(string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	return nil, nil, errNoSnapshots
}

// Create implements raft.SnapshotStore.
func (logStartStore) Create(raft.SnapshotVersion, uint64, uint64, raft.Configuration, uint64, raft.Transport) (raft.SnapshotSink, error) {
	return nil, errNoSnapshots
}

// changes reports whether a state differs in more than the index of the last entry.
func changes(before, after app.State, index uint64) bool {
	for c := range app.Diff(before, after) {
		if c.New != strconv.FormatUint(index, 10) {
			return true
		}
	}
	return false
}
