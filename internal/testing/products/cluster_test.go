//go:build linux && slow

package products

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"
)

const (
	// patience only serves to report a hang.
	patience     = 2 * time.Minute
	pollInterval = 500 * time.Millisecond
)

// keyPrefix tells the keys that the test writes from a product's own.
const keyPrefix = "key-"

// A cluster is the servers of one incident.
type cluster struct {
	t       *testing.T
	product product
	servers []*server
	truth   truth

	dir  string // what an operator would collect: s1.log, s1/ and so on
	home string // the configurations

	unsealKey string
	token     string
}

func newCluster(t *testing.T, p product, dir string, size int) *cluster {
	c := &cluster{t: t, product: p, dir: dir, home: t.TempDir()}
	subnet := newSubnet()
	for i := range size {
		number := strconv.Itoa(i + 1)
		c.servers = append(c.servers, &server{cluster: c, name: "s" + number, host: subnet + number})
	}

	t.Cleanup(func() {
		c.killAll()
		if t.Failed() {
			t.Log("the truth:\n" + c.truth.String())
		}
	})
	return c
}

// bootstrap returns once all servers are voters.
func (c *cluster) bootstrap() {
	for _, s := range c.servers {
		s.start()
	}
	if c.product.initialize != nil {
		c.await("the initialization", func() error { return c.product.initialize(c.servers[0]) })
	}
	for _, s := range c.servers {
		s.unseal()
	}
	c.awaitVoters()
	c.watch(2 * time.Second) // the followers have yet to learn that they vote
}

// observe asks each server for its role, and notes the answers. It returns the leader, or nil. A deposed leader can
// still claim to lead, so it has to commit a write.
func (c *cluster) observe() *server {
	var found *server
	o := observation{from: time.Now()}
	key := keyPrefix + strconv.Itoa(len(c.truth.observations))
	for _, s := range c.servers {
		if !s.running() || s.frozen {
			continue
		}
		role, err := c.product.role(s)
		if err != nil {
			continue
		}
		o.answering = append(o.answering, s.name)
		if role != leader {
			continue
		}
		if err := c.product.write(s, key); err == nil {
			found = s
			o.leader = s.name
			c.truth.acknowledged = append(c.truth.acknowledged, key)
		}
	}

	o.to = time.Now()
	c.truth.observations = append(c.truth.observations, o)
	return found
}

// watch observes the cluster for as long as a fault is meant to last.
func (c *cluster) watch(d time.Duration) {
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(pollInterval) {
		c.observe()
	}
}

// leader waits until there is one.
func (c *cluster) leader() *server {
	var found *server
	c.await("a leader", func() error {
		found = c.observe()
		if found == nil {
			return errors.New("no server commits a write")
		}
		return nil
	})
	return found
}

// followers waits for a leader, and returns all other servers.
func (c *cluster) followers() []*server {
	leader := c.leader()
	return slices.DeleteFunc(slices.Clone(c.servers), func(s *server) bool { return s == leader })
}

func (c *cluster) awaitVoters() {
	c.await("all servers to be voters", func() error {
		count, err := c.product.voters(c.leader())
		if err == nil && count != len(c.servers) {
			return fmt.Errorf("%d of %d are", count, len(c.servers))
		}
		return err
	})
}

func (c *cluster) peersOf(s *server) []string {
	var hosts []string
	for _, peer := range c.servers {
		if peer != s {
			hosts = append(hosts, peer.host)
		}
	}
	return hosts
}

// shutDown stops all servers at once, as an operator does before copying their files.
func (c *cluster) shutDown() {
	for _, s := range c.servers {
		if s.running() {
			s.signal(stopped, syscall.SIGTERM)
		}
	}
	for _, s := range c.servers {
		s.awaitExit()
	}
}

// collect leaves the files as a copy of the running servers would be, and writes the truth next to their directory.
func (c *cluster) collect() {
	c.truth.collected = time.Now()
	c.killAll()
	c.must(os.WriteFile(c.dir+".truth.txt", []byte(c.truth.String()), 0o644))
}

// killAll is not part of the incident. It freezes all servers first, so that none logs the death of another.
func (c *cluster) killAll() {
	running := slices.DeleteFunc(slices.Clone(c.servers), func(s *server) bool { return !s.running() })
	for _, signal := range []os.Signal{syscall.SIGSTOP, syscall.SIGKILL} {
		for _, s := range running {
			s.process.Signal(signal) // it only fails if the process has just exited
		}
	}
	for _, s := range running {
		s.awaitExit()
	}
}

// await repeats an attempt until it succeeds.
func (c *cluster) await(what string, attempt func() error) {
	c.t.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(pollInterval) {
		err := attempt()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			c.t.Fatalf("waited %v for %s: %v. To read the logs, set RAFTSCOPE_KEEP.", patience, what, err)
		}
	}
}

func (c *cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}
