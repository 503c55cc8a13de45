package plainraft

import (
	"errors"
	"io"
	"path/filepath"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/app/nodedir"
	"raftscope/engine/kv"
	"raftscope/internal/stores/evidence"
	"raftscope/sm/catalog"
)

// site is servers that an operator has started, with raft alone.
type site struct {
	t       *testing.T
	servers map[string]server
}

// startSite starts servers on their files in dir, each at its address. With peers, each recovers first.
// Only the candidate ever times out, so that a seed decides the election.
func startSite(t *testing.T, dir, candidate string, names []string, addresses map[string]string, peers []evidence.Member) *site {
	transports := map[string]*raft.InmemTransport{}
	for _, name := range names {
		_, transports[name] = raft.NewInmemTransport(raft.ServerAddress(addresses[name]))
	}
	for _, from := range transports {
		for _, to := range transports {
			from.Connect(to.LocalAddr(), to)
		}
	}

	var members raft.Configuration
	for _, m := range peers {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(m.ID), Address: raft.ServerAddress(m.Address)})
	}

	st := &site{t, map[string]server{}}
	for _, name := range names {
		config := raft.DefaultConfig()
		config.LocalID = raft.ServerID(name)
		config.Logger = hclog.NewNullLogger()
		if name != candidate {
			config.HeartbeatTimeout = time.Hour
			config.ElectionTimeout = time.Hour
		}

		snapshots, err := nodedir.Unsynced.Snapshots(filepath.Join(dir, name), config.Logger)
		must(t, err)
		db, err := nodedir.Unsynced.Open(filepath.Join(dir, name))
		must(t, err)
		if peers != nil {
			must(t, raft.RecoverCluster(config, kv.New(), db, db, snapshots, transports[name], members))
		}

		state := kv.New()
		r, err := raft.NewRaft(config, state, db, db, snapshots, delayed{withoutPipeline{transports[name]}})
		must(t, err)
		st.servers[name] = server{r, db, state}
	}
	return st
}

// delayed makes replication take time. Otherwise a leader that sends snapshots in a loop stops the clock of a bubble.
type delayed struct{ withoutPipeline }

func (d delayed) AppendEntries(id raft.ServerID, to raft.ServerAddress, q *raft.AppendEntriesRequest, a *raft.AppendEntriesResponse) error {
	time.Sleep(20 * time.Millisecond)
	return d.withoutPipeline.AppendEntries(id, to, q, a)
}

func (d delayed) InstallSnapshot(
	id raft.ServerID, to raft.ServerAddress, q *raft.InstallSnapshotRequest, a *raft.InstallSnapshotResponse, data io.Reader,
) error {
	time.Sleep(100 * time.Millisecond)
	return d.withoutPipeline.InstallSnapshot(id, to, q, a, data)
}

// write waits for a leader and commits a key. It returns the leader's name, or "" if none commits it in half a minute.
func (st *site) write(key string) (leader string, w write) {
	set := kv.WriteSet{Op: kv.OpSet, Key: key}
	for end := time.Now().Add(30 * time.Second); time.Now().Before(end); time.Sleep(500 * time.Millisecond) {
		for name, s := range st.servers {
			if s.State() != raft.Leader {
				continue
			}

			applied := s.Apply(set.Encode(), 0)
			done := make(chan error, 1)
			go func() { done <- applied.Error() }()
			select {
			case err := <-done:
				if err == nil {
					return name, write{catalog.Position{Term: s.CurrentTerm(), Index: applied.Index()}, key, true}
				}
			case <-time.After(time.Until(end)): // a leader can keep its lease without a follower that accepts entries
			}
		}
	}
	return "", w
}

// differing returns a member that does not get the leader's data in half a minute, or "".
func (st *site) differing(leader string) (name string) {
	for range 60 {
		time.Sleep(500 * time.Millisecond)
		name = ""
		for _, m := range st.servers[leader].GetConfiguration().Configuration().Servers {
			if s, runs := st.servers[string(m.ID)]; runs && s.state.Hash() != st.servers[leader].state.Hash() {
				name = string(m.ID)
			}
		}
		if name == "" {
			break
		}
	}
	return name
}

func (st *site) stop() {
	for _, s := range st.servers {
		must(st.t, errors.Join(s.Shutdown().Error(), s.db.Close()))
	}
}
