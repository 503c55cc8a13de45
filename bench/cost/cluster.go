package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

// disk is where a server keeps its log.
type disk string

const (
	memory     disk = "memory"
	boltNoSync disk = "bolt NoSync"
	boltSync   disk = "bolt fsync"
)

type store interface {
	raft.LogStore
	raft.StableStore
}

// cluster is three servers in this process, on loopback TCP.
type cluster struct {
	nodes       []*raft.Raft // the first one leads
	instruments []instrument
	closers     []io.Closer
}

// start returns when the first server leads. Call close even after an error.
func (c *cluster) start(parent string, d disk, v variant) error {
	var transports []*raft.NetworkTransport
	var members raft.Configuration
	for i := range 3 {
		t, err := raft.NewTCPTransport("127.0.0.1:0", nil, 3, 10*time.Second, io.Discard)
		if err != nil {
			return err
		}
		transports, c.closers = append(transports, t), append(c.closers, t)
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(fmt.Sprint("n", i+1)), Address: t.LocalAddr()})
	}
	for i, t := range transports {
		dir, err := os.MkdirTemp(parent, "")
		if err != nil {
			return err
		}
		if err := c.startServer(dir, d, v, members.Servers[i].ID, t, members); err != nil {
			return err
		}
	}

	// The timeouts are long, so that the load causes no election. This request starts the first one.
	campaign := &raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax}}
	if err := transports[1].TimeoutNow("n1", transports[0].LocalAddr(), campaign, &raft.TimeoutNowResponse{}); err != nil {
		return err
	}
	select {
	case <-c.nodes[0].LeaderCh():
		return nil
	case <-time.After(time.Minute):
		return errors.New("n1 does not lead after a minute")
	}
}

func (c *cluster) startServer(dir string, d disk, v variant, id raft.ServerID, t raft.Transport, members raft.Configuration) error {
	conf := raft.DefaultConfig()
	conf.LocalID, conf.LogOutput, conf.LogLevel = id, io.Discard, "info"
	conf.HeartbeatTimeout, conf.ElectionTimeout, conf.LeaderLeaseTimeout = 10*time.Second, 10*time.Second, 10*time.Second
	conf.BatchApplyCh, conf.TrailingLogs = true, 1024

	var s store = raft.NewInmemStore()
	var logs raft.LogStore = s
	if d != memory {
		bolt, err := raftboltdb.New(raftboltdb.Options{Path: filepath.Join(dir, "raft.db"), NoSync: d == boltNoSync})
		if err != nil {
			return err
		}
		s, c.closers = bolt, append(c.closers, bolt)
		if logs, err = raft.NewLogCache(512, bolt); err != nil { // as in Consul and Vault
			return err
		}
	}
	snapshots := raft.NewInmemSnapshotStore()
	if err := raft.BootstrapCluster(conf, logs, s, snapshots, t, members); err != nil {
		return err
	}
	in, err := v.open(dir)
	if err != nil {
		return err
	}
	c.instruments, c.closers = append(c.instruments, in), append(c.closers, in)
	node, err := in.NewRaft(conf, nothing{}, logs, s, snapshots, t)
	if err != nil {
		return err
	}
	c.nodes = append(c.nodes, node)
	return nil
}

func (c *cluster) close() (err error) {
	for _, node := range c.nodes {
		err = errors.Join(err, node.Shutdown().Error())
	}
	for _, closer := range slices.Backward(c.closers) {
		err = errors.Join(err, closer.Close())
	}
	return err
}

// nothing is a state machine that does no work. So the cost of recording is as visible as it can be.
type nothing struct{}

func (nothing) Apply(*raft.Log) any                  { return nil }
func (nothing) Snapshot() (raft.FSMSnapshot, error)  { return nothing{}, nil }
func (nothing) Restore(io.ReadCloser) error          { return nil }
func (nothing) Persist(sink raft.SnapshotSink) error { return sink.Close() }
func (nothing) Release()                             {}
