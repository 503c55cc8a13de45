//go:build linux && slow

package products

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A disaster ends with all servers killed. It returns the flags for raftscope recover.
type disaster struct {
	name          string
	cause         func(*cluster) (flags []string)
	needsChecksum bool
}

var disasters = []disaster{
	{name: "keep-one", cause: func(c *cluster) []string {
		return []string{"--keep", c.restartAndCutPower().name}
	}},
	{name: "keep-all", cause: func(c *cluster) []string {
		c.restartAndCutPower()
		return nil
	}},
	{name: "bad-snapshots", needsChecksum: true, cause: func(c *cluster) []string {
		for range 2 { // rqlite's second snapshot is incremental
			c.write(5)
			c.awaitSameData()
			for _, s := range c.servers {
				c.must(c.product.snapshot(s))
			}
		}
		c.write(5)

		followers := c.followers()
		c.cutPower()
		for _, s := range followers {
			s.damageSnapshots()
		}
		return nil
	}},
}

func TestRecoveries(t *testing.T) {
	for _, p := range prepare(t) {
		for _, d := range disasters {
			if d.needsChecksum && p.snapshot == nil {
				continue
			}

			name := p.name + "-recover-" + d.name
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				c := newCluster(t, p, directoryFor(t, name), 3)
				c.bootstrap()
				c.followRecover(d.cause(c))
				c.collect()
			})
		}
	}
}

// write commits some keys, and returns the leader.
func (c *cluster) write(count int) (leader *server) {
	for range count {
		leader = c.leader()
	}
	return leader
}

// restartAndCutPower returns the last leader. An orderly stop gives rqlite a snapshot and the file clean_snapshot,
// so the later writes are only in raft's log.
func (c *cluster) restartAndCutPower() *server {
	c.write(10)
	for _, s := range c.servers {
		s.stop()
		s.rejoin()
		c.awaitVoters()
	}

	leader := c.write(15)
	c.awaitSameData()
	c.cutPower()
	return leader
}

func (c *cluster) cutPower() {
	for _, s := range c.servers {
		c.truth.note(killed, s)
	}
	c.killAll()
}

// damageSnapshots flips one bit in each full snapshot.
func (s *server) damageSnapshots() {
	c := s.cluster
	paths, err := filepath.Glob(filepath.Join(s.dataDir(), c.product.snapshotFiles))
	c.must(err)
	if len(paths) == 0 {
		c.t.Fatalf("%s has no snapshot", s.name)
	}

	c.truth.note(damaged, s)
	for _, path := range paths {
		data, err := os.ReadFile(path)
		c.must(err)
		data[len(data)/2] ^= 1
		c.must(os.WriteFile(path, data, 0o600))
	}
}

// advice is the part of the JSON of raftscope recover that an operator acts on.
type advice struct {
	Keep     []string
	Risk     string
	Withheld string
	Better   [][]string
	Steps    []step
}

type step struct {
	Action, File string
	Servers      []string
}

// followRecover does what raftscope recover says, and nothing else.
func (c *cluster) followRecover(flags []string) {
	var a advice
	runJSON(c.t, &a, append([]string{"recover", "--json", c.dir}, flags...)...)
	if a.Risk != "" && len(a.Better) > 0 && flags == nil {
		c.followRecover(append([]string{"--keep"}, a.Better[0]...))
		return
	}
	if a.Risk == "" && a.Withheld != "" {
		c.followRecover(append([]string{"--keep"}, a.Keep...))
		return
	}
	if a.Risk != "" {
		c.t.Fatal(a.Risk)
	}
	if n := len(a.Steps); n == 0 || a.Steps[0].Action != "copy" || a.Steps[n-1].Action != "compare" {
		c.t.Fatalf("got the steps %v, expected a copy first and a comparison last", a.Steps)
	}

	peers := run(c.t, append([]string{"recover", "--peers", c.dir}, flags...)...)
	for _, step := range a.Steps {
		c.follow(step, peers)
	}
	c.t.Logf("kept %v, and all servers have all %d acknowledged writes", a.Keep, len(c.truth.acknowledged))
}

func (c *cluster) follow(step step, peers []byte) {
	each := func(do func(*server)) {
		for _, name := range step.Servers {
			do(c.named(name))
		}
	}

	switch step.Action {
	case "copy":
		c.must(os.CopyFS(c.dir+".before", os.DirFS(c.dir)))
	case "delete":
		each(func(s *server) { c.must(os.Remove(filepath.Join(s.dataDir(), step.File))) })
	case "move-away":
		each((*server).wipe)
	case "write-peers":
		each(func(s *server) { c.must(os.WriteFile(s.peersPath(), peers, 0o600)) })
	case "start":
		each((*server).start)
		each((*server).unseal)
		each((*server).awaitRecovery)
		c.leader()
	case "join":
		each((*server).rejoin)
	case "compare":
		c.awaitVoters()
		c.awaitSameData()
	default:
		c.t.Fatalf("the step %q is unknown", step.Action)
	}
}

func (c *cluster) named(name string) *server {
	i := slices.IndexFunc(c.servers, func(s *server) bool { return s.name == name })
	if i < 0 {
		c.t.Fatalf("there is no server %q", name)
	}
	return c.servers[i]
}

func (s *server) peersPath() string {
	return filepath.Join(s.dataDir(), s.cluster.product.raftDir, "peers.json")
}

// awaitRecovery tells a recovery from a plain start: each product removes the peers.json that it has used.
func (s *server) awaitRecovery() {
	s.cluster.await(s.name+" to recover", func() error {
		if _, err := os.Stat(s.peersPath()); err == nil {
			return fmt.Errorf("%s is still there", s.peersPath())
		}
		return nil
	})
}

// awaitSameData waits until all servers have the same keys, with all acknowledged ones among them.
func (c *cluster) awaitSameData() {
	c.await("the same data on all servers", func() error {
		var first []string
		for i, s := range c.servers {
			keys, err := c.product.keys(s)
			if err != nil {
				return err
			}
			keys = slices.DeleteFunc(keys, func(key string) bool { return !strings.HasPrefix(key, keyPrefix) })
			slices.Sort(keys)

			lost := slices.DeleteFunc(slices.Clone(c.truth.acknowledged), func(key string) bool { return slices.Contains(keys, key) })
			switch {
			case len(lost) > 0:
				return fmt.Errorf("%s lacks %d of %d acknowledged writes: %v", s.name, len(lost), len(c.truth.acknowledged), lost)
			case i == 0:
				first = keys
			case !slices.Equal(keys, first):
				return fmt.Errorf("%s has %v, and %s has %v", c.servers[0].name, first, s.name, keys)
			}
		}
		return nil
	})
}
