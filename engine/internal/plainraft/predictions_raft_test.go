package plainraft

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
)

// trial is an attempt of one server to become the leader. It uses raft alone, without raftscope's
// cluster, probes or forge.
type trial struct {
	servers   []string // those that start
	candidate string   // no other server ever times out
	recover   bool     // all servers get a peers.json with just them
}

// result is what a trial has ended with.
type result struct {
	won    bool
	last   uint64               // of the candidate's log or snapshot, before the election
	states map[string]*kv.Store // of the servers that have caught up with the new leader

	restored map[string]uint64 // after a recovery and one more restart: where each server's snapshot ends
}

// server is a running raft.
type server struct {
	*raft.Raft
	db    *raftboltdb.BoltStore
	state *kv.Store
}

// run runs the trial on copies of an incident's files. It must be called in a bubble.
func (tr trial) run(t *testing.T, in *incident) (r result) {
	dir := filepath.Join(in.dir, "trial")
	defer os.RemoveAll(dir)
	servers, transports := map[string]server{}, tr.network()
	for _, name := range tr.servers {
		must(t, os.CopyFS(filepath.Join(dir, name), os.DirFS(filepath.Join(in.dir, name))))
		var s server
		tr.start(t, &s, name, filepath.Join(dir, name), transports[name])
		defer s.db.Close()
		defer func() { s.Shutdown().Error() }()
		servers[name] = s
	}
	leader := servers[tr.candidate]
	r.last = leader.LastIndex()
	select {
	case r.won = <-leader.LeaderCh():
	case <-time.After(20 * time.Second):
		return r
	}
	marker := kv.WriteSet{Op: kv.OpSet, Key: "afterwards"}
	r.states = map[string]*kv.Store{}
	for quiet, term := 0, uint64(0); quiet < 10 && term < 200; quiet++ {
		if term != leader.CurrentTerm() { // a server with a higher term makes it campaign until it has that term
			quiet, term = 0, leader.CurrentTerm()
		}
		leader.Apply(marker.Encode(), 0)
		time.Sleep(500 * time.Millisecond)
		for name, s := range servers {
			if _, ok := s.state.Get(marker.Key); ok {
				r.states[name] = s.state
			}
		}
		if len(r.states) == len(servers) {
			break
		}
	}
	if tr.recover {
		r.restored = map[string]uint64{}
		for name, s := range servers {
			must(t, errors.Join(s.Shutdown().Error(), s.db.Close()))
			r.restored[name] = restart(t, name, filepath.Join(dir, name))
		}
	}
	return r
}

// restart starts a server alone. It returns where the snapshot ends that raft restores, or 0 if raft
// panics because the log does not continue there.
func restart(t *testing.T, name, dir string) (restored uint64) {
	tr := trial{servers: []string{name}}
	var s server
	defer func() {
		if reason := recover(); reason != nil && reason != raft.ErrLogNotFound {
			panic(reason)
		}
		must(t, s.db.Close())
	}()
	tr.start(t, &s, name, dir, tr.network()[name])
	must(t, s.Shutdown().Error())
	return s.AppliedIndex()
}

func (tr trial) network() map[string]*raft.InmemTransport {
	all := map[string]*raft.InmemTransport{}
	for _, name := range tr.servers {
		_, all[name] = raft.NewInmemTransport(raft.ServerAddress(name))
	}
	for _, from := range all {
		for name, to := range all {
			from.Connect(raft.ServerAddress(name), to)
		}
	}
	return all
}

func (tr trial) start(t *testing.T, s *server, name, dir string, transport *raft.InmemTransport) {
	config := raft.DefaultConfig()
	config.LocalID, config.Logger = raft.ServerID(name), hclog.NewNullLogger()
	if name != tr.candidate {
		config.HeartbeatTimeout, config.ElectionTimeout = time.Hour, time.Hour
	}
	snapshots, err := nodedir.Unsynced.Snapshots(dir, config.Logger)
	must(t, err)
	s.db, err = nodedir.Unsynced.Open(dir)
	must(t, err)
	if tr.recover {
		var peers raft.Configuration
		for _, name := range tr.servers {
			peers.Servers = append(peers.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
		}
		must(t, raft.RecoverCluster(config, kv.New(), s.db, s.db, snapshots, transport, peers))
	}
	s.state = kv.New()
	s.Raft, err = raft.NewRaft(config, s.state, s.db, s.db, snapshots, withoutPipeline{transport})
	must(t, err)
}

// withoutPipeline leaves out the pipeline of raft's transport, which waits while it holds a lock. That
// stops the clock of a bubble.
type withoutPipeline struct{ *raft.InmemTransport }

func (withoutPipeline) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
