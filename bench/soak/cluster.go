package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
)

const (
	servers = 3
	clients = 8
)

// cluster is three servers on loopback TCP. Their stores are in memory, so only the recorders use the disk.
type cluster struct {
	servers []server
	writes  atomic.Int64 // that succeeded
	stopped atomic.Bool
	clients sync.WaitGroup
}

type server struct {
	raft     *raft.Raft
	recorder *record.Recorder
}

func startCluster(dir string, window time.Duration) (*cluster, error) {
	c := &cluster{}
	var members raft.Configuration
	for i := range servers {
		id := fmt.Sprintf("n%d", i+1)
		recorder, err := record.Open(filepath.Join(dir, id+".rsc"), record.Options{DiskMax: diskMax, Window: window,
			SlowWrite: 100 * time.Millisecond, Logger: hclog.New(&hclog.LoggerOptions{Name: id, Output: os.Stderr})})
		if err != nil {
			return nil, err
		}
		trans, err := raft.NewTCPTransport("127.0.0.1:0", nil, 3, 10*time.Second, io.Discard)
		if err != nil {
			return nil, err
		}
		conf := raft.DefaultConfig()
		conf.LocalID, conf.LogOutput = raft.ServerID(id), io.Discard
		conf.SnapshotInterval, conf.SnapshotThreshold, conf.TrailingLogs = 5*time.Second, 1000, 1000
		store := raft.NewInmemStore()
		r, err := recorder.NewRaft(conf, stateless{}, store, store, raft.NewInmemSnapshotStore(), trans)
		if err != nil {
			return nil, err
		}
		c.servers = append(c.servers, server{r, recorder})
		members.Servers = append(members.Servers, raft.Server{ID: conf.LocalID, Address: trans.LocalAddr()})
	}
	return c, c.servers[0].raft.BootstrapCluster(members).Error()
}

func (c *cluster) leader() (server, bool) {
	for _, s := range c.servers {
		if s.raft.State() == raft.Leader {
			return s, true
		}
	}
	return server{}, false
}

// load starts clients that write at most rate times per second.
func (c *cluster) load(rate int) {
	turns := time.Tick(time.Second / time.Duration(rate))
	for range clients {
		c.clients.Go(func() {
			for range turns {
				if c.stopped.Load() {
					return
				}
				if s, ok := c.leader(); ok && s.recorder.Apply(s.raft, make([]byte, 64), time.Second).Error() == nil {
					c.writes.Add(1)
				}
			}
		})
	}
}

// disturb does what could leave something behind: it moves the leadership, reads a flight recorder, and switches it off and on.
func (c *cluster) disturb() {
	if s, ok := c.leader(); ok {
		s.raft.LeadershipTransfer().Error()
		s.recorder.WriteTo(io.Discard)
		s.recorder.Off()
		s.recorder.On()
	}
}

func (c *cluster) stop() (err error) {
	c.stopped.Store(true)
	c.clients.Wait()
	for _, s := range c.servers {
		err = errors.Join(err, s.raft.Shutdown().Error(), s.recorder.Close())
	}
	return err
}

// stateless is a state machine and its snapshot. It keeps nothing.
type stateless struct{}

func (stateless) Apply(*raft.Log) any                  { return nil }
func (stateless) Snapshot() (raft.FSMSnapshot, error)  { return stateless{}, nil }
func (stateless) Restore(io.ReadCloser) error          { return nil }
func (stateless) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (stateless) Release()                             {}
