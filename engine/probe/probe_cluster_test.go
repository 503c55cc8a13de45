package probe_test

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/probe"
	"raftscope/sm/catalog"
)

// cluster is three real raft nodes with a probe each.
type cluster struct {
	h     *history
	nodes []*clusterNode
	execs int
}

type clusterNode struct {
	name  raft.ServerID
	inner raft.Transport
	probe *probe.Probe
	raft  *raft.Raft
	fsm   *words
	stop  func()
}

// startCluster starts a node for each transport; their addresses are known.
func startCluster(t *testing.T, timeout time.Duration, inner ...raft.Transport) *cluster {
	t.Helper()
	c := &cluster{h: newHistory()}
	var conf raft.Configuration
	for i, tr := range inner {
		name := raft.ServerID(fmt.Sprintf("n%d", i+1))
		conf.Servers = append(conf.Servers, raft.Server{ID: name, Address: tr.LocalAddr()})
		c.nodes = append(c.nodes, &clusterNode{name: name, inner: tr, fsm: &words{}})
	}
	for _, n := range c.nodes {
		n.start(t, c.h, timeout, conf)
	}
	return c
}

func (n *clusterNode) start(t *testing.T, h *history, timeout time.Duration, conf raft.Configuration) {
	t.Helper()
	n.probe = h.probe(string(n.name), showQuiet)
	tr, stop := n.probe.Transport(n.inner)
	n.stop = stop
	cfg := raft.DefaultConfig()
	cfg.LocalID, cfg.Logger = n.name, n.probe.Logger(hclog.Warn)
	cfg.HeartbeatTimeout, cfg.ElectionTimeout = timeout, timeout
	cfg.LeaderLeaseTimeout, cfg.CommitTimeout = timeout/2, timeout/20
	store, snaps := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
	if err := raft.BootstrapCluster(cfg, store, store, snaps, tr, conf); err != nil {
		t.Fatal(err)
	}
	var first raft.Log
	if err := store.GetLog(1, &first); err != nil {
		t.Fatal(err)
	}
	n.probe.Loaded(&first)
	r, err := raft.NewRaft(cfg, n.probe.FSM(n.fsm), n.probe.LogStore(store), n.probe.StableStore(store), n.probe.SnapshotStore(snaps), tr)
	if err != nil {
		t.Fatal(err)
	}
	n.raft = r
	n.probe.Attach(r)
	r.RegisterObserver(n.probe.Observer())
}

// leader waits for a leader.
func (c *cluster) leader() *clusterNode {
	for {
		select {
		case <-c.nodes[0].raft.LeaderCh():
		case <-c.nodes[1].raft.LeaderCh():
		case <-c.nodes[2].raft.LeaderCh():
		}
		for _, n := range c.nodes {
			if n.raft.State() == raft.Leader {
				return n
			}
		}
	}
}

// write applies a command and waits for the response.
func (c *cluster) write(n *clusterNode) error {
	c.execs++
	data := fmt.Appendf(nil, "w%d", c.execs)
	a := n.probe.Apply(nil, c.execs, data, string(data))
	err := n.raft.ApplyLog(raft.Log{Data: data, Extensions: probe.Extension(c.execs)}, 0).Error()
	a.Answered(err)
	return err
}

func (c *cluster) end() {
	for _, n := range c.nodes {
		n.raft.Shutdown().Error()
		n.stop()
		n.probe.Stop(catalog.NodeStopped, "")
	}
}

// checkWrites checks the machines of all writes on the leader.
func (c *cluster) checkWrites(t *testing.T, want int) {
	t.Helper()
	became, stored := map[*seen]*seen{}, map[*seen]*seen{}
	for _, e := range c.h.all(catalog.Entry) {
		for _, a := range e.from("becomes") {
			became[a] = e
		}
	}
	for _, a := range c.h.all(catalog.Append) {
		for _, e := range a.from("stored by") {
			stored[e] = a
		}
	}
	done := 0
	for _, a := range c.h.all(catalog.Apply) {
		if a.state() != "DONE" {
			continue
		}
		done++
		e := became[a]
		if e == nil || e.state() != "APPLIED" || e.texts["type"] != "command" {
			t.Errorf("%s became %v", a, e)
			continue
		}
		if d := stored[e]; d == nil || d.state() != "DONE" {
			t.Errorf("%s was stored by %v", e, d)
		}
	}
	if done != want {
		t.Errorf("%d writes are done, want %d", done, want)
	}
}

// checkFollowers checks that each entry on a follower is linked to its request and to its disk
// write.
func (c *cluster) checkFollowers(t *testing.T) {
	t.Helper()
	brought := 0
	for _, e := range c.h.all(catalog.Entry) {
		if e.nums["loaded"] == 1 {
			continue
		}
		from, asserted, became := e.from("brings"), e.from("asserts"), e.from("becomes")
		if n := len(from) + len(asserted) + len(became); n != 1 {
			t.Errorf("%s has %d origins: %s", e, n, e.story())
		}
		for _, f := range from {
			brought++
			if f.state() != "DONE" || f.node != e.node || f.nums["new-entries"] == 0 {
				t.Errorf("%s was brought by %s: %v", e, f.story(), f.nums)
			}
			stores := func(a *seen) bool { return slices.Contains(a.from("stores by"), f) }
			if !slices.ContainsFunc(c.h.all(catalog.Append), stores) {
				t.Errorf("%s stored nothing", f)
			}
		}
	}
	if brought == 0 {
		t.Error("no entry was brought to a follower")
	}
}

// connected returns n transports in memory that reach each other.
func connected(n int) []raft.Transport {
	var inner []raft.Transport
	for i := range n {
		_, tr := raft.NewInmemTransport(raft.ServerAddress(fmt.Sprintf("address %d", i+1)))
		inner = append(inner, tr)
	}
	for _, a := range inner {
		for _, b := range inner {
			a.(*raft.InmemTransport).Connect(b.LocalAddr(), b)
		}
	}
	return inner
}

// A cluster in memory and in virtual time. Any violation panics.
func TestClusterInMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startCluster(t, 500*time.Millisecond, connected(3)...)
		leader := c.leader()
		for range 60 {
			if err := c.write(leader); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(5 * time.Second) // followers learn what is committed
		c.end()
		synctest.Wait()
		c.checkWrites(t, 60)
		c.checkFollowers(t)
		for _, n := range c.nodes {
			if !slices.Equal(n.fsm.all, leader.fsm.all) || len(n.fsm.all) != 60 {
				t.Errorf("%s applied %d commands", n.name, len(n.fsm.all))
			}
		}
		for _, e := range c.h.all(catalog.Entry) {
			if want := map[string]string{"no-op": "committed"}[e.texts["type"]]; e.state() != "APPLIED" && e.state() != want {
				t.Errorf("%s of type %s ends in %s", e, e.texts["type"], e.state())
			}
		}
		for _, m := range c.h.all(catalog.AppendFollower) {
			if m.nums["fast"] == 1 {
				t.Fatalf("%s is fast, but this transport has no fast path", m)
			}
		}
	})
}
