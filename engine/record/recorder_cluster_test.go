package record_test

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
	"raftscope/internal/testing/tier"
)

type stores interface {
	raft.LogStore
	raft.StableStore
}

// server is a recorded raft. Tests change its parts before they start it.
type server struct {
	t         *testing.T
	path      string
	rec       *record.Recorder
	conf      *raft.Config
	fsm       raft.FSM
	store     stores
	snapshots raft.SnapshotStore
	transport raft.Transport
	*raft.Raft
}

// newServer returns a server that keeps everything in memory.
func newServer(t *testing.T, id string, o record.Options) *server {
	s := &server{t: t, path: filepath.Join(t.TempDir(), id+".rsc"), conf: raft.DefaultConfig(), fsm: &register{},
		store: raft.NewInmemStore(), snapshots: raft.NewInmemSnapshotStore()}
	s.conf.LocalID, s.conf.LogOutput = raft.ServerID(id), io.Discard
	_, s.transport = raft.NewInmemTransport(raft.ServerAddress(id + ":1"))
	o.Logger = hclog.NewNullLogger()
	o.KeepTexts = true // tests look for their own errors
	var err error
	s.rec, err = record.Open(s.path, o)
	must(t, err)
	t.Cleanup(s.end)
	return s
}

func (s *server) member() raft.Server {
	return raft.Server{ID: s.conf.LocalID, Address: s.transport.LocalAddr()}
}

func (s *server) bootstrap(members ...raft.Server) {
	must(s.t, raft.BootstrapCluster(s.conf, s.store, s.store, s.snapshots, s.transport, raft.Configuration{Servers: members}))
}

func (s *server) start() {
	var err error
	s.Raft, err = s.rec.NewRaft(s.conf, s.fsm, s.store, s.store, s.snapshots, s.transport)
	must(s.t, err)
}

// lead starts s as a cluster of one, and waits until it leads.
func (s *server) lead() *server {
	s.bootstrap(s.member())
	s.start()
	<-s.LeaderCh()
	must(s.t, s.Barrier(0).Error())
	return s
}

func (s *server) write(n int) {
	s.t.Helper()
	for range n {
		must(s.t, s.Apply([]byte("x"), 0).Error())
	}
}

func (s *server) end() {
	if s.Raft != nil {
		must(s.t, s.Shutdown().Error())
	}
	must(s.t, s.rec.Close())
}

// recorded ends s and returns its recording.
func (s *server) recorded() recording {
	s.t.Helper()
	s.end()
	return readRecording(s.t, s.path)
}

// eventually retries until there is no error. On a busy machine, a cluster can lose its leader at any time.
func eventually(t *testing.T, try func() error) {
	t.Helper()
	deadline := time.Now().Add(tier.Patience())
	for err := try(); err != nil; err = try() {
		if time.Now().After(deadline) {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Millisecond)
	}
}

func onLeader(t *testing.T, servers []*server, do func(*server) error) {
	t.Helper()
	eventually(t, func() error {
		for _, s := range servers {
			if s.Raft != nil && s.State() == raft.Leader {
				return do(s)
			}
		}
		return raft.ErrNotLeader
	})
}

// tlsLayer is a raft.StreamLayer.
type tlsLayer struct {
	net.Listener
	config *tls.Config
}

func (l tlsLayer) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	return tls.DialWithDialer(&net.Dialer{Timeout: timeout}, "tcp", string(to), l.config)
}

func selfSigned(t *testing.T) *tls.Config {
	public, private, err := ed25519.GenerateKey(nil)
	must(t, err)
	template := &x509.Certificate{NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	must(t, err)
	certificate, err := x509.ParseCertificate(der)
	must(t, err)
	roots := x509.NewCertPool()
	roots.AddCert(certificate)
	return &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}}
}

func (s *server) useDisk() {
	dir := s.t.TempDir()
	store, err := raftboltdb.New(raftboltdb.Options{Path: filepath.Join(dir, "raft.db"), NoSync: true})
	must(s.t, err)
	s.t.Cleanup(func() {
		s.end()
		store.Close()
	})
	s.store = store
	s.snapshots, err = raft.NewFileSnapshotStore(dir, 2, io.Discard)
	must(s.t, err)
}

func TestClusterInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var all []*raft.InmemTransport
		growCluster(t, func(s *server) {
			own := s.transport.(*raft.InmemTransport)
			for _, other := range all {
				own.Connect(other.LocalAddr(), other)
				other.Connect(own.LocalAddr(), own)
			}
			all = append(all, own)
		})
		time.Sleep(time.Minute) // raft does not wait for all its requests
	})
}

func TestClusterOverTCP(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	recordings := growCluster(t, func(s *server) {
		s.useDisk()
		var err error
		s.transport, err = raft.NewTCPTransport("127.0.0.1:0", nil, 3, 5*time.Second, io.Discard)
		must(t, err)
	})
	for _, r := range callsOf[calls.Receive](slices.Concat(recordings...)) {
		if r.Fast != r.Request.IsHeartbeat() {
			t.Fatalf("%+v: only heartbeats take the fast path, and all of them", r)
		}
	}
}

func TestClusterOverTLS(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	config := selfSigned(t)
	growCluster(t, func(s *server) {
		listener, err := tls.Listen("tcp", "127.0.0.1:0", config)
		must(t, err)
		s.transport = raft.NewNetworkTransport(tlsLayer{listener, config}, 3, 5*time.Second, io.Discard)
	})
}

// growCluster starts with one server, adds two that need a snapshot, restores a backup, moves the leadership, and removes a server.
func growCluster(t *testing.T, prepare func(*server)) []recording {
	var servers []*server
	for _, id := range []string{"n1", "n2", "n3"} {
		s := newServer(t, id, record.Options{Describe: func(data []byte) string { return string(data) }})
		s.conf.HeartbeatTimeout, s.conf.ElectionTimeout, s.conf.LeaderLeaseTimeout = 300*time.Millisecond, 300*time.Millisecond, 300*time.Millisecond
		s.conf.TrailingLogs, s.conf.CommitTimeout, s.conf.ShutdownOnRemove = 2, 5*time.Millisecond, false
		prepare(s)
		servers = append(servers, s)
	}
	write := func() {
		for i := range 20 {
			onLeader(t, servers, func(s *server) error { return s.rec.Apply(s.Raft, fmt.Append(nil, "set ", i), 0).Error() })
		}
		eventually(t, func() error {
			for _, s := range servers {
				if s.Raft != nil && s.AppliedIndex() != servers[0].LastIndex() {
					return fmt.Errorf("%s is behind", s.conf.LocalID)
				}
			}
			return nil
		})
	}
	first := servers[0].lead()
	write()
	snapshot := first.Snapshot()
	must(t, snapshot.Error())
	meta, backup, err := snapshot.Open()
	must(t, err)
	onLeader(t, servers, func(s *server) error { return s.Restore(meta, backup, 0) })
	must(t, backup.Close())
	for _, added := range servers[1:] {
		added.start()
		onLeader(t, servers, func(s *server) error {
			return s.AddVoter(added.conf.LocalID, added.transport.LocalAddr(), 0, 0).Error()
		})
	}
	write()
	onLeader(t, servers, func(s *server) error { return s.LeadershipTransfer().Error() })
	write()
	onLeader(t, servers, func(s *server) error { return s.RemoveServer("n3", 0, 0).Error() })
	for _, s := range servers {
		s.Shutdown()
	}
	for _, s := range servers {
		s.end()
		must(t, s.transport.(raft.WithClose).Close())
	}

	recordings := wantNoViolation(t, servers[0].path, servers[1].path, servers[2].path)
	for i, r := range recordings {
		want := []calls.Cause{calls.Installed}
		if i == 0 {
			want = []calls.Cause{calls.Asked, calls.Backup}
		}
		for _, cause := range want {
			if !slices.ContainsFunc(callsOf[calls.Snapshot](r), func(s calls.Snapshot) bool { return s.Cause == cause }) {
				t.Errorf("n%d has no snapshot with the cause %d", i+1, cause)
			}
		}
		if restores := callsOf[calls.Restore](r); len(restores) == 0 || restores[0].Size != meta.Size || restores[0].Position.Index <= meta.Index {
			t.Errorf("n%d restores %+v, want the backup %+v at a later index", i+1, restores, meta)
		}
		if roles := callsOf[calls.Become](r); roles[len(roles)-1].Role != calls.Shutdown {
			t.Errorf("n%d does not end with a shutdown", i+1)
		}
	}
	if !slices.ContainsFunc(callsOf[calls.Send](slices.Concat(recordings...)), func(s calls.Send) bool { return s.Pipelined }) {
		t.Error("nothing was sent on a pipeline")
	}
	return recordings
}
