package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"raftscope/engine/kv"
	"raftscope/replay/grammar"
)

// realCluster is hashicorp/raft on the wall clock: its own TCP transport, its own
// timers, raft-boltdb files. Only a proxy slows the network down (network.go), and
// wrappers slow the disks down (disk.go).
type realCluster struct {
	opt   grammar.Cluster
	dir   string
	net   *network
	nodes map[string]*realNode

	// due is when the last command was due. Steady writes keep their rate because
	// each Advance counts from there.
	due         time.Time
	clients     sync.WaitGroup
	asked       atomic.Int64
	callersStop atomic.Bool
	watched     *watch

	mu      sync.Mutex
	answers []answer
}

type realNode struct {
	name   string
	disk   *disk
	raft   *raft.Raft // nil until its first start
	store  *raftboltdb.BoltStore
	booted bool

	stopped chan error // the result of its last stop
}

func startReal(opt grammar.Cluster) (cluster, error) {
	dir, err := os.MkdirTemp("", "reality")
	if err != nil {
		return nil, err
	}
	c := &realCluster{opt: opt, dir: dir, nodes: map[string]*realNode{}}
	if c.net, err = newNetwork(opt.NodeNames(), opt.Net, opt.Bandwidth); err != nil {
		return nil, errors.Join(err, c.close())
	}
	for _, name := range opt.NodeNames() {
		c.nodes[name] = &realNode{name: name, disk: newDisk(opt)}
		if err := c.start(c.nodes[name]); err != nil {
			return nil, errors.Join(fmt.Errorf("start %s: %w", name, err), c.close())
		}
	}
	return c, nil
}

// start starts a node on its files.
func (c *realCluster) start(n *realNode) (err error) {
	quiet := hclog.NewNullLogger()
	dir := filepath.Join(c.dir, n.name)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	n.store, err = raftboltdb.New(raftboltdb.Options{
		Path:        filepath.Join(dir, "raft.db"),
		NoSync:      true,
		BoltOptions: &bbolt.Options{NoSync: true, NoGrowSync: true},
	})
	if err != nil {
		return err
	}
	snapshots, err := raft.NewFileSnapshotStoreWithLogger(dir, 2, quiet)
	if err != nil {
		return err
	}
	transport, err := raft.NewTCPTransportWithConfig("127.0.0.1:0", nil, &raft.NetworkTransportConfig{
		ServerAddressProvider: c.net.seenFrom(n.name),
		MaxPool:               3,
		MaxRPCsInFlight:       c.opt.Inflight,
		Timeout:               c.opt.RPCTimeout,
		Logger:                quiet,
	})
	if err != nil {
		return err
	}
	c.net.moved(n.name, string(transport.LocalAddr()))
	config := c.config(n.name, quiet)
	if !n.booted {
		if err := raft.BootstrapCluster(config, n.store, n.store, snapshots, transport, c.members()); err != nil {
			return err
		}
		n.booted = true
	}
	store := slowStore{n.store, n.disk}
	fsm := &slowFSM{Store: kv.New(), rules: n.disk, snapshotSize: c.opt.SnapshotSize}
	n.raft, err = raft.NewRaft(config, fsm, store, store, slowSnapshots{snapshots, n.disk}, transport)
	return err
}

// config is raft's own default, as in the embedded cluster.
func (c *realCluster) config(name string, log hclog.Logger) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(name)
	config.Logger = log
	config.TrailingLogs = c.opt.TrailingLogs
	config.MaxAppendEntries = c.opt.MaxAppendEntries
	return config
}

func (c *realCluster) members() (members raft.Configuration) {
	for _, name := range c.opt.NodeNames() {
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	return members
}

func (c *realCluster) leader() (string, error) {
	for range int(answerTime / time.Millisecond) {
		for _, n := range c.nodes {
			if n.raft.State() == raft.Leader {
				c.due = time.Now()
				return n.name, nil
			}
		}
		time.Sleep(time.Millisecond)
	}
	return "", errors.New("no leader was elected")
}

// do carries out a command of a workload.
func (c *realCluster) do(command grammar.Command) error {
	switch command := command.(type) {
	case grammar.Advance:
		c.due = c.due.Add(command.Duration)
		time.Sleep(time.Until(c.due))
	case grammar.Write:
		for range max(command.Times, 1) {
			c.write(c.nodes[command.Node].raft, command)
		}
		if command.Wait {
			c.clients.Wait()
			c.due = time.Now()
		}
	case grammar.Client:
		return c.startCallers(command)
	case grammar.ClientStop:
		c.callersStop.Store(true)
	case grammar.Fault:
		if command.Verb != grammar.Delay && command.Verb != grammar.Fail || command.Ops.Node == "" {
			return errors.New("the real cluster only delays and fails operations of disks and state machines")
		}
		c.nodes[command.Ops.Node].disk.add(command)
	case grammar.Snapshot:
		done := c.nodes[command.Node].raft.Snapshot()
		if command.Wait {
			err := done.Error()
			c.due = time.Now()
			return err
		}
	case grammar.Cut:
		c.net.cut(command.Left, command.Right)
	case grammar.Heal:
		c.net.heal()
	case grammar.Stop:
		n := c.nodes[command.Node]
		n.stopped = make(chan error, 1)
		down := n.raft.Shutdown()
		go func() { n.stopped <- errors.Join(down.Error(), n.store.Close()) }() // the clients continue
	case grammar.Restart:
		return c.restart(c.nodes[command.Node])
	default:
		return errors.New("the real cluster has no such command")
	}
	return nil
}

func (c *realCluster) restart(n *realNode) error {
	if err := <-n.stopped; err != nil {
		return err
	}
	began := time.Now()
	if err := c.start(n); err != nil {
		return err
	}
	for _, other := range c.nodes {
		if n == c.watched.node && other.raft.State() == raft.Leader {
			c.watched.follow(other.raft, began)
		}
	}
	return nil
}

func (c *realCluster) watch(node string) { c.watched = newWatch(c.nodes[node]) }

func (c *realCluster) look() (outcome, error) {
	w := c.watched
	r := w.node.raft
	o := outcome{Last: r.LastIndex(), Appends: w.node.disk.counted()[w.appends:]}
	o.Commit = max(r.CommitIndex(), r.AppliedIndex()) // a snapshot only raises the latter
	w.end()
	o.Changes, o.CatchUp, o.Stall = w.found, w.catchUp, w.stall
	told := make(chan struct{})
	go func() {
		c.clients.Wait()
		close(told)
	}()
	select {
	case <-told:
	case <-time.After(answerTime):
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	o.Answers = append(o.Answers, c.answers...)
	for range int(c.asked.Load()) - len(c.answers) {
		o.Answers = append(o.Answers, answer{Told: noAnswer, Took: answerTime})
	}
	return o, nil
}

// shutdownMax is how long raft may take to shut down. If a follower has refused a
// request on a pipeline, raft may wait for its own replication forever
// (github.com/hashicorp/raft/issues/612).
const shutdownMax = 5 * time.Second

func (c *realCluster) close() error {
	var all sync.WaitGroup
	for _, n := range c.nodes {
		if n.raft != nil {
			all.Go(func() { n.raft.Shutdown().Error() })
		}
	}
	down := make(chan struct{})
	go func() {
		all.Wait()
		close(down)
	}()
	select {
	case <-down:
	case <-time.After(shutdownMax):
	}
	if c.net != nil {
		c.net.close()
	}
	for _, n := range c.nodes {
		if n.store != nil {
			n.store.Close() // a second time if the node was stopped
		}
	}
	return os.RemoveAll(c.dir)
}
