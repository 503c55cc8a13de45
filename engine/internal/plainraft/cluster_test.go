package plainraft

import (
	"flag"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"raftscope/internal/testing/tier"
)

var defaults = flag.Bool("defaults", false, "use raft's default timeouts, which needs an idle machine")

// Timeouts of a node.
const (
	never = time.Hour
	soon  = 20 * time.Millisecond
)

// plainCluster is a set of nodes whose addresses are their IDs.
type plainCluster struct {
	*network
	t *testing.T
}

// node is one server. Its store outlasts a restart.
type node struct {
	*raft.Raft
	id        raft.ServerID
	store     *plainStore
	transport *transport
	fsm       *list
}

func newCluster(t *testing.T) *plainCluster { return &plainCluster{&network{}, t} }

// bootstrap starts voters. The first one leads.
func (c *plainCluster) bootstrap(ids ...raft.ServerID) (nodes []*node) {
	var members raft.Configuration
	for _, id := range ids {
		members.Servers = append(members.Servers, raft.Server{ID: id, Address: raft.ServerAddress(id)})
	}
	for _, id := range ids {
		n := c.add(id)
		c.must(n.BootstrapCluster(members).Error())
		nodes = append(nodes, n)
	}
	c.elect(nodes[0])
	return nodes
}

// add starts an empty node.
func (c *plainCluster) add(id raft.ServerID) *node {
	n := &node{id: id, store: &plainStore{InmemStore: raft.NewInmemStore()}}
	c.start(n, never)
	c.t.Cleanup(func() { c.stop(n) })
	return n
}

func (c *plainCluster) start(n *node, timeout time.Duration) {
	config := raft.DefaultConfig()
	config.LocalID, config.LogOutput = n.id, io.Discard
	if !*defaults {
		config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
		config.CommitTimeout = 5 * time.Millisecond
	}
	var err error
	n.transport, err = c.listen(n.id)
	c.must(err)
	n.fsm = &list{}
	n.Raft, err = raft.NewRaft(config, n.fsm, n.store, n.store, raft.NewInmemSnapshotStore(), n.transport)
	c.must(err)
}

func (c *plainCluster) stop(nodes ...*node) {
	for _, n := range nodes {
		c.must(n.Shutdown().Error())
	}
}

// elect makes a node campaign now, and waits until it leads.
func (c *plainCluster) elect(n *node) {
	c.campaign(n)
	c.await(string(n.id)+" to lead", n.leads)
}

func (c *plainCluster) campaign(n *node) {
	request := &raft.TimeoutNowRequest{ProtocolVersion: raft.ProtocolVersionMax}
	c.must(n.transport.NetworkTransport.TimeoutNow(n.id, raft.ServerAddress(n.id), request, &raft.TimeoutNowResponse{}))
}

// write commits a value, and waits until the leader and these followers have applied it.
func (c *plainCluster) write(leader *node, value string, followers ...*node) {
	c.t.Helper()
	c.must(leader.Apply([]byte(value), 0).Error())
	for _, n := range followers {
		c.await(string(n.id)+" to apply "+value, func() bool { return slices.Contains(n.fsm.read(), value) })
	}
}

func (c *plainCluster) await(what string, holds func() bool) {
	c.t.Helper()
	for deadline := time.Now().Add(tier.Patience()); !holds(); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// result waits for a future, but not forever.
func (c *plainCluster) result(what string, f raft.Future) error {
	c.t.Helper()
	done := make(chan error, 1)
	go func() { done <- f.Error() }()
	c.await(what, func() bool { return len(done) > 0 })
	return <-done
}

func (c *plainCluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *plainCluster) expectValues(n *node, want ...string) {
	c.t.Helper()
	if got := n.fsm.read(); !slices.Equal(got, want) {
		c.t.Errorf("%s has applied %q, expected %q", n.id, got, want)
	}
}

func (n *node) leads() bool { return n.State() == raft.Leader }
