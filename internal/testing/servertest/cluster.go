// Package servertest gives tests the recordings of real servers.
//
// It runs hashicorp/raft with its network transport, and records each server with package engine/record. Time is virtual, so a
// run takes only milliseconds, and the load on the machine does not change any duration. Raft's own random choices still differ
// from run to run.
package servertest

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"raftscope/engine/record"
	"raftscope/engine/record/calls"
)

// Options describe a cluster. The zero value is three servers n1, n2 and n3 with empty logs.
type Options struct {
	IDs    []string       // the first one becomes the first leader
	Record record.Options // of every server
	Tell   bool           // clients write with Recorder.Apply
	InTest bool           // the servers record as in "raftscope go test"

	// Bootstrap has the IDs with which a server bootstraps, by its own ID. The default is all of them.
	Bootstrap map[string][]string
	// Index and Term are the end of a snapshot that all servers start from.
	Index, Term uint64
	// TrailingLogs is how many entries a snapshot leaves in the log; 0: raft's default.
	TrailingLogs uint64
}

// Cluster is a running cluster. Only the goroutine of the script may use it.
type Cluster struct {
	Servers []*Server // in the order of Options.IDs

	t       *testing.T
	options Options
	network network
}

// Record starts a cluster, waits for a leader, runs the script, and closes the recordings while the servers still run. It
// returns the files in the order of the IDs. They are in a folder of their own.
func Record(t *testing.T, o Options, script func(*Cluster)) (paths []string) {
	t.Helper()
	if o.IDs == nil {
		o.IDs = []string{"n1", "n2", "n3"}
	}
	o.Record.Logger = hclog.NewNullLogger()
	o.Record.KeepTexts = true // tests look for their own errors
	dir := t.TempDir()
	for _, id := range o.IDs {
		paths = append(paths, filepath.Join(dir, id+".rsc"))
	}
	synctest.Test(t, func(t *testing.T) {
		c := &Cluster{t: t, options: o}
		defer c.end()
		var members raft.Configuration
		for i, id := range o.IDs {
			address := raft.ServerAddress(fmt.Sprintf("10.0.0.%d:8300", i+1))
			members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: address})
		}
		for i, m := range members.Servers {
			s := newServer(c, m, paths[i], o.firstMembers(m, members))
			c.Servers = append(c.Servers, s)
			s.Start()
		}
		c.Leader()
		script(c)
	})
	return paths
}

// firstMembers returns the configuration with which a server bootstraps.
func (o Options) firstMembers(s raft.Server, all raft.Configuration) raft.Configuration {
	ids, ok := o.Bootstrap[string(s.ID)]
	if !ok {
		return all
	}
	isLeftOut := func(m raft.Server) bool { return !slices.Contains(ids, string(m.ID)) }
	return raft.Configuration{Servers: slices.DeleteFunc(all.Clone().Servers, isLeftOut)}
}

func (c *Cluster) end() {
	for _, s := range c.Servers {
		if s.life != nil {
			s.copyFile()
		}
	}
	for _, s := range c.Servers {
		if s.life != nil {
			s.Stop()
		}
	}
	time.Sleep(time.Minute) // the clock stops after the script, so let sleeping goroutines end now
}

func (c *Cluster) check(err error) {
	if err != nil {
		c.t.Helper()
		c.t.Fatal(err)
	}
}

// Leader waits until a server leads and has applied its whole log.
func (c *Cluster) Leader() *Server {
	for range 60_000 {
		for _, s := range c.Servers {
			if l := s.life; l != nil && !s.isCut.Load() && l.raft.State() == raft.Leader && l.raft.AppliedIndex() == l.raft.LastIndex() {
				return s
			}
		}
		time.Sleep(time.Millisecond)
	}
	c.t.Fatal("no leader after a minute")
	return nil
}

// Fail is testrec.Recorder.Fail on the running servers. It needs Options.InTest.
func (c *Cluster) Fail(failure calls.Fail, passed time.Time) {
	for _, s := range c.Servers {
		if s.life != nil {
			s.Recorder().FailTest(failure, passed)
		}
	}
}

// Followers returns the running servers other than the leader.
func (c *Cluster) Followers() []*Server {
	leader := c.Leader()
	return slices.DeleteFunc(slices.Clone(c.Servers), func(s *Server) bool { return s == leader || s.life == nil })
}

// Write lets some clients write to the leader at the same time. Each writes n times, one after the other. Write returns when
// all have their answers.
func (c *Cluster) Write(clients, n int) { c.Leader().Write(clients, n)() }

// Write starts clients that write to this server, like Cluster.Write. A client stops at its first error. wait returns when all
// have stopped.
func (s *Server) Write(clients, n int) (wait func()) {
	var all sync.WaitGroup
	l := s.life
	for client := range clients {
		all.Go(func() {
			for i := range n {
				time.Sleep(jitter(20 * time.Microsecond))
				if l.write(fmt.Appendf(nil, "%-64s", fmt.Sprint("client ", client, " write ", i)), s.cluster.options.Tell) != nil {
					return
				}
			}
		})
	}
	return all.Wait
}

func (l *life) write(data []byte, tell bool) error {
	if tell {
		return l.recorder.Apply(l.raft, data, 0).Error()
	}
	return l.raft.Apply(data, 0).Error()
}

// Sleep lets time pass.
func (c *Cluster) Sleep(d time.Duration) { time.Sleep(d) }

// config returns raft's configuration for the next life of a server.
func (c *Cluster) config(s *Server) *raft.Config {
	conf := raft.DefaultConfig()
	conf.LocalID, conf.LogLevel = s.member.ID, "off"
	conf.HeartbeatTimeout, conf.LeaderLeaseTimeout = 500*time.Millisecond, 200*time.Millisecond
	if s == c.Servers[0] && s.lives == 0 { // it wins the first election
		conf.HeartbeatTimeout = 200 * time.Millisecond
	}
	conf.ElectionTimeout = conf.HeartbeatTimeout
	conf.TrailingLogs = cmp.Or(c.options.TrailingLogs, conf.TrailingLogs)
	return conf
}
