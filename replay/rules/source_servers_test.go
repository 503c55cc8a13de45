package rules_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// troubles has everything that happens to healthy servers.
func troubles(c *servertest.Cluster) {
	c.Write(8, 10)
	c.Sleep(time.Second)

	leader := c.Leader() // its file lacks its last entries
	wait := leader.Write(8, 10)
	c.Sleep(15 * time.Millisecond)
	leader.Kill()
	wait()
	c.Write(8, 10)
	leader.Start()
	c.Sleep(2 * time.Second)

	follower := c.Followers()[0] // it truncates its log during a gap, or needs a snapshot
	follower.Recorder().Off()
	c.Write(8, 5)
	follower.Stop()
	c.Write(8, 10)
	c.Leader().Snapshot()
	follower.Start()
	c.Sleep(2 * time.Second)

	leader = c.Leader() // it truncates entries that are older than its stretch
	leader.Cut(true)
	leader.Write(4, 1)()
	leader.Recorder().Off()
	c.Write(8, 5)
	leader.Recorder().On()
	leader.Cut(false)
	c.Sleep(3 * time.Second)

	for _, s := range c.Servers {
		wait := c.Leader().Write(8, 20)
		for range 3 {
			s.Recorder().Off()
			c.Sleep(3 * time.Millisecond)
			s.Recorder().On()
			c.Sleep(5 * time.Millisecond)
		}
		wait()
	}
}

func TestHealthyServersBreakNoRule(t *testing.T) {
	tier.Slow(t)
	old := servertest.Options{Index: 700_000_000, Term: 4000, TrailingLogs: 20, Tell: true}
	old.Record.Describe = func([]byte) string { return time.Now().String() } // different on each server
	for name, o := range map[string]servertest.Options{
		"from the start": {TrailingLogs: 20},
		"old cluster":    old,
		"five":           {IDs: []string{"a", "b", "c", "d", "e"}},
	} {
		t.Run(name, func(t *testing.T) {
			if name != "old cluster" {
				tier.FullOnly(t)
			}
			paths := servertest.Record(t, o, troubles)
			for _, some := range [][]string{paths, paths[:1], paths[1:]} {
				run := servertest.Join(t, some...)
				for _, v := range run.View().BrokenRules() {
					t.Errorf("%d files: %s", len(some), v)
				}
				if d := run.Damage(); d.Events > 0 {
					t.Errorf("%d files: %v", len(some), d)
				}
			}
		})
	}
}

func TestServerLosesEntries(t *testing.T) {
	tier.Slow(t)
	for name, end := range map[string]func(*servertest.Server){
		"shutdown": (*servertest.Server).Stop,
		"kill":     (*servertest.Server).Kill,
		"in a gap": func(s *servertest.Server) { s.Recorder().Off(); s.Stop() },
	} {
		t.Run(name, func(t *testing.T) {
			paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
				c.Write(1, 10)
				c.Sleep(time.Second)
				s := c.Servers[1]
				end(s)
				s.LoseEntries(3)
				s.Start()
				c.Sleep(time.Second)
			})
			broken := servertest.Join(t, paths...).View().BrokenRules()
			const want = "n2 had stored entry 2/12, and now its log ends at index 9"
			if len(broken) != 1 || broken[0].Rule != rules.DurableLog || broken[0].Sentence != want {
				t.Errorf("got %v, expected %q", broken, want)
			}
		})
	}
}

func TestServersLoseAcknowledgedWrites(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		c.Write(1, 10)
		c.Sleep(time.Second)
		for _, s := range c.Servers {
			s.Kill()
			s.LoseEntries(3)
		}
		for _, s := range c.Servers {
			s.Start()
		}
		c.Write(1, 5)
		c.Sleep(time.Second)
	})
	v := servertest.Join(t, paths...).View()
	for _, rule := range []string{rules.DurableLog, rules.AcknowledgedWrite, rules.LeaderCompleteness, rules.StateMachineSafety} {
		if v.CountBroken(rule) == 0 {
			t.Errorf("%s is not broken", rule)
		}
	}
}

// joined starts a story of real servers. Only the recorded ones have files.
func joined(t *testing.T, recorded, mentioned []string) *inventedRun {
	s := newInventedRun(t, 0)
	b := s.tracker.Buffer("", 0)
	b.Born(catalog.Join, 0, 0, "", "")
	for _, name := range recorded {
		b.Born(catalog.JoinedServer, catalog.ServerRecorded, 0, name, "")
		s.nodes[name] = &told{name: name, life: 1, entries: map[uint64]*sm.Machine{}, terms: map[uint64]uint64{}}
	}
	for _, name := range mentioned {
		b.Born(catalog.JoinedServer, catalog.ServerMentioned, 0, name, "")
	}
	s.tick()
	return s
}

// resumes begins a stretch of a running server.
func (s *inventedRun) resumes(name string, role sm.State, term int64, untracked, last string) {
	n := s.nodes[name]
	n.buf = s.tracker.Buffer(name, n.life)
	n.node = n.buf.Born(catalog.Node, role, 0, name, "")
	n.node.Attr(catalog.AttrResumed, 1)
	n.node.Attr(catalog.AttrTerm, term)
	n.node.AttrText(catalog.AttrUntracked, untracked)
	s.load(name, last)
}

func (s *inventedRun) watchJoined() *rules.Watcher {
	w := rules.NewWatcher()
	w.AddKinds(catalog.JoinedSpecs())
	for i := range s.events {
		w.Take(&s.events[i])
	}
	w.EndInstant()
	return w
}

func TestResumedServersBreakRules(t *testing.T) {
	for rule, play := range map[string]func(*inventedRun){
		rules.ElectionSafety: func(s *inventedRun) { s.resumes("n2", catalog.NodeLeader, 7, "1..99", "7/100 64 B") },
		rules.LogMatching:    func(s *inventedRun) { s.resumes("n2", catalog.NodeFollower, 7, "1..99", "7/100 128 B") },
		rules.LeaderCompleteness: func(s *inventedRun) {
			s.commits(100, "n1")
			s.resumes("n2", catalog.NodeLeader, 8, "1..89", "7/90 64 B")
		},
	} {
		s := joined(t, []string{"n1", "n2"}, nil)
		s.resumes("n1", catalog.NodeLeader, 7, "1..99", "7/100 64 B")
		play(s)
		if got := s.watchJoined().Violations(); len(got) != 1 || got[0].Rule != rule {
			t.Errorf("got %v, expected %s", got, rule)
		}
	}
}

func TestSaysWhatServersDoNotShow(t *testing.T) {
	s := joined(t, []string{"n1", "n2"}, []string{"n3"})
	s.resumes("n1", catalog.NodeLeader, 7, "1..99", "7/100 64 B")
	s.resumes("n2", catalog.NodeFollower, 7, "1..99", "7/100 64 B")
	undecided := s.watchJoined().Undecided()
	for _, want := range []string{"n3 has no recording", "n1 is not checked before", "only their sizes"} {
		if !slices.ContainsFunc(undecided, func(u rules.Undecided) bool { return strings.Contains(u.Reason, want) }) {
			t.Errorf("%v lacks %q", undecided, want)
		}
	}
}

func TestViolationsNameSeparateBootstraps(t *testing.T) {
	for cause, members := range map[string]map[string][]string{
		"n1, n2 and n3 each bootstrapped a separate cluster":   {"n1": {"n1"}, "n2": {"n2"}, "n3": {"n3"}},
		"n1 bootstrapped a separate cluster":                   {"n1": {"n1"}, "n2": {"n2", "n3"}, "n3": {"n2", "n3"}},
		"the servers were bootstrapped with different members": {"n1": {"n1", "n2"}, "n2": {"n1", "n2"}},
	} {
		paths := servertest.Record(t, servertest.Options{Bootstrap: members}, func(c *servertest.Cluster) {
			c.Sleep(3 * time.Second)
			for _, s := range c.Servers[1:] {
				c.Servers[0].Raft().AddNonvoter(s.Member().ID, s.Member().Address, 0, 0)
			}
			c.Sleep(time.Second)
		})

		broken := servertest.Join(t, paths...).View().BrokenRules()
		namesCause := func(v rules.Violation) bool { return v.Overridden && strings.HasSuffix(v.Sentence, " after "+cause) }
		lacksCause := func(v rules.Violation) bool { return v.Rule == rules.ElectionSafety && !namesCause(v) }
		if !slices.ContainsFunc(broken, namesCause) || slices.ContainsFunc(broken, lacksCause) {
			t.Errorf("expected %q in %v", cause, broken)
		}
	}
}
