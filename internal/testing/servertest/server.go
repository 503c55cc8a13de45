package servertest

import (
	"errors"
	"io"
	"os"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/payload"
)

// Server is a member of a Cluster.
type Server struct {
	cluster *Cluster
	member  raft.Server
	path    string

	store     *raft.InmemStore
	snapshots *raft.InmemSnapshotStore
	diskTime  atomic.Int64          // of one write, in nanoseconds
	applyTime atomic.Int64          // of one entry
	capture   atomic.Int64          // how long FSM.Snapshot takes
	refusal   atomic.Pointer[error] // of the next snapshot
	isCut     atomic.Bool

	life  *life // nil while it is down
	lives int
}

// life is a server from a start to its end.
type life struct {
	raft      *raft.Raft
	recorder  *record.Recorder
	transport *raft.NetworkTransport
	listener  *listener
}

func newServer(c *Cluster, member raft.Server, path string, members raft.Configuration) *Server {
	s := &Server{cluster: c, member: member, path: path, store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
	s.SlowDisk(time.Millisecond)
	s.SlowApply(10 * time.Microsecond)
	_, encoder := raft.NewInmemTransport(member.Address)
	if o := c.options; o.Index > 0 {
		sink, err := s.snapshots.Create(raft.SnapshotVersionMax, o.Index, o.Term, members, 1, encoder)
		c.check(err)
		c.check(sink.Close())
		c.check(s.store.SetUint64([]byte("CurrentTerm"), o.Term))
		return s
	}
	conf := raft.DefaultConfig()
	conf.LocalID = member.ID
	c.check(raft.BootstrapCluster(conf, s.store, s.store, s.snapshots, encoder, members))
	return s
}

// ID returns raft's ID of the server.
func (s *Server) ID() string { return string(s.member.ID) }

// Path returns the path of its recording.
func (s *Server) Path() string { return s.path }

// Member returns the server as a member of a configuration.
func (s *Server) Member() raft.Server { return s.member }

// Raft returns the raft of the server, or nil while it is down.
func (s *Server) Raft() *raft.Raft {
	if s.life == nil {
		return nil
	}
	return s.life.raft
}

// Recorder returns the recorder of the running server.
func (s *Server) Recorder() *record.Recorder { return s.life.recorder }

// SlowDisk sets about how long each write to the disk takes from now on. At first, it is 1 ms.
func (s *Server) SlowDisk(d time.Duration) { s.diskTime.Store(int64(d)) }

// SlowApply sets about how long the state machine needs for each entry from now on. At first, it is 10 µs.
func (s *Server) SlowApply(d time.Duration) { s.applyTime.Store(int64(d)) }

// SlowSnapshot sets how long FSM.Snapshot takes from now on. At first, it takes no time.
func (s *Server) SlowSnapshot(d time.Duration) { s.capture.Store(int64(d)) }

// Cut cuts the server off from the network, or connects it again.
func (s *Server) Cut(off bool) { s.isCut.Store(off) }

// Snapshot takes a snapshot, and compacts the log.
func (s *Server) Snapshot() { s.cluster.check(s.life.raft.Snapshot().Error()) }

// FailSnapshot asks for a snapshot that the state machine refuses with an error.
func (s *Server) FailSnapshot(err error) {
	s.refusal.Store(&err)
	s.life.raft.Snapshot().Error() // it is that error
}

// Start starts a server that is down.
func (s *Server) Start() {
	c, l := s.cluster, &life{}
	var err error
	l.recorder, err = record.Open(s.path, c.options.Record)
	c.check(err)
	if c.options.InTest {
		l.recorder.BeginTest(c.t.Name(), payload.Off)
	}
	l.listener = c.network.listen(s)
	l.transport = raft.NewNetworkTransport(l.listener, 3, time.Second, io.Discard)
	d := &disk{s.store, s}
	l.raft, err = l.recorder.NewRaft(c.config(s), &machine{s}, d, d, s.snapshots, l.transport)
	c.check(err)
	s.life = l
	s.lives++
}

// Stop shuts the server down cleanly. No client may be writing to it, because raft may never answer them.
func (s *Server) Stop() {
	l := s.life
	s.life = nil
	s.cluster.check(errors.Join(l.shutDown(), l.recorder.Close()))
}

func (l *life) shutDown() error {
	stopped := l.raft.Shutdown()
	l.listener.hangUp() // raft waits for the answers to its requests
	return errors.Join(stopped.Error(), l.transport.Close())
}

// Kill ends the server like kill -9. Its file keeps only what the recorder had written.
func (s *Server) Kill() {
	c, l := s.cluster, s.life
	l.listener.hangUp()
	store := c.copyOf(s.store)
	s.freezeFile()
	s.life, s.store = nil, store
	// Its raft runs on without a network and with the old store, until it has failed all writes.
	time.AfterFunc(10*time.Second, func() { _ = l.shutDown() })
}

// copyFile ends the recording like a copy of a running server's file, which has all calls so far.
func (s *Server) copyFile() {
	_, err := s.life.recorder.WriteTo(io.Discard) // it also sends them to the file
	s.cluster.check(err)
	synctest.Wait()
	s.freezeFile()
}

// freezeFile closes the recorder, and removes what that adds to the file.
func (s *Server) freezeFile() {
	info, err := os.Stat(s.path)
	s.cluster.check(err)
	s.cluster.check(errors.Join(s.life.recorder.Close(), os.Truncate(s.path, info.Size())))
}

// LoseEntries removes the last n entries from the disk of a server that is down, as a store without fsync can.
func (s *Server) LoseEntries(n uint64) {
	last, err := s.store.LastIndex()
	s.cluster.check(err)
	s.cluster.check(s.store.DeleteRange(last-n+1, last))
}
