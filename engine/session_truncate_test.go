package engine_test

import (
	"errors"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// playCommands runs commands on a new cluster of n nodes.
func playCommands(t *testing.T, nodes int, text string) *engine.Session {
	t.Helper()
	cluster := grammar.DefaultCluster()
	cluster.Nodes = nodes
	return playOn(t, cluster, text)
}

// playOn is playCommands for any cluster.
func playOn(t *testing.T, cluster grammar.Cluster, text string) *engine.Session {
	t.Helper()
	cluster.Seed = 2 // with this seed, n3 is the first leader
	s, err := engine.Start(cluster, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	cmds, err := grammar.ParseLine(1, text)
	if err != nil {
		t.Fatal(err)
	}
	for _, cmd := range cmds {
		if err := s.Do(cmd); err != nil {
			t.Fatalf("%s: %v", cmd, err)
		}
	}
	return s
}

func TestTruncateRefuses(t *testing.T) {
	tier.Slow(t)
	const settled = "run until leader ; write leader set x 0 wait ; run until states equal ; run until idle"
	for _, c := range []struct {
		name    string
		nodes   int
		before  string
		command string
		want    string
	}{
		{"one node", 1, settled, "truncate", "a cluster of one node never truncates"},
		{"two nodes", 2, settled, "truncate n1", "a cluster of two nodes never truncates, because only the node with the more"},
		{"committed", 3, settled, "truncate n3 from=3", "entry 3 is committed, and raft never truncates committed entries"},
		{"committed, whichever node", 3, settled, "truncate from=2", "entry 2 is committed"},
		{"too far ahead", 3, settled, "truncate n3 from=5000", "the log of n3 ends at 3. A plan writes at most 1000 entries, which is too few"},
		{"down", 3, settled + " ; crash n2", "truncate n2", "n2 is not running. First type: restart n2"},
		{"no majority", 3, settled + " ; crash n2", "truncate n3", "the others must elect a leader without n3, which takes 2 votes, but n2 is not running. First type: restart n2"},
		{"frozen", 3, settled + " ; freeze n2", "truncate n2", "n2 is frozen. First type: thaw n2"},
		{"another one frozen", 3, settled + " ; freeze n2", "truncate n3", "n2 is frozen. First type: thaw n2"},
		{"more than it has, cut off", 3, settled + " ; cut n3 | n1 n2 ; write n3 set a 1 x3 ; advance 50ms", "truncate n3 from=6 entries=2",
			"n3 is cut off, and only it has the entries from 4 on, so all of them are"},
		{"more than it has, in conflict", 3, settled + " ; cut n3 | n1 n2 ; write n3 set a 1 x3 ; run until leader n1 or leader n2 ; advance 100ms", "truncate n3 from=5 entries=3",
			"the log of n3 differs from that of n2, the leader, from entry 4 on, so"},
		{"more than it has, connected", 3, settled + " ; delay append-rpc all>all by=200ms ; write n3 set a 1 ; advance 20ms", "truncate n3 from=4 entries=2",
			"the log of n3 has entry 4 already, and ends at 4. Use entries=1"},
		{"not there yet", 3, settled + " ; write n3 set a 1 ; step 2", "truncate n1 from=4", "n1 does not have entry 4 yet. To lose it, type: truncate n3 from=4"},
		{"no such write", 3, settled, "truncate exec@2", "there is no exec@2"},
		{"an election", 3, settled, "truncate election@1", "has no entry of its own"},
		{"a refused write", 3, settled + " ; write n1 set a 1 ; advance 5ms", "truncate exec@2", "was never stored"},
		{"a full disk", 3, settled + " ; disk n1 full ; write n3 set a 1 ; step 3", "truncate exec@2", "the disk of n1 is full"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if race.Enabled {
				t.Skip("names nodes that lead only without the race detector")
			}
			s := playCommands(t, c.nodes, c.before)
			mustRefuse(t, s, c.command, c.want)
		})
	}
}

// mustRefuse checks that a command is refused with a reason and changes nothing.
func mustRefuse(t *testing.T, s *engine.Session, command, want string) {
	t.Helper()
	events, digest := s.Timeline().Events(), s.Digest()
	cmd, err := grammar.ParseLine(1, command)
	if err != nil {
		t.Fatal(err)
	}
	err = s.Do(cmd[0])
	var refused *engine.CommandError
	if !errors.As(err, &refused) || refused.Class != "refused" || !strings.Contains(refused.Message, want) {
		t.Errorf("%s: %v, want %q", command, err, want)
	}
	if s.Timeline().Events() != events || s.Digest() != digest {
		t.Errorf("%d events came of it", s.Timeline().Events()-events)
	}
}

// memberLed and memberSettled make n1 the leader, even with the race detector.
const (
	memberLed     = "timeouts n1 x0.5 ; run until leader n1 ; timeouts n1 x1 ; write leader set x 0 wait ; run until states equal ; run until idle"
	memberSettled = "timeouts n1 x0.5 ; start all ; run until leader n1 ; timeouts n1 x1 ; write leader set x 0 wait ; run until states equal ; run until idle"
)

// TestTruncateRefusesMembers: only voters count, and a node that is not a member has nothing to
// truncate.
func TestTruncateRefusesMembers(t *testing.T) {
	tier.Slow(t)
	settled := memberSettled
	for _, c := range []struct{ name, cluster, before, command, want string }{
		{"outside", "nodes=4 voters=3", settled, "truncate n4", "n4 is not a member of the cluster, so no leader sends it entries"},
		{"removed", "nodes=4", settled + " ; remove n2 wait", "truncate n2", "n2 is not a member of the cluster, so no leader sends it entries"},
		{"not started", "nodes=4 voters=3", "start n1 n2 ; " + memberLed, "truncate n3", "n3 is not running"},
		{"the others have not started", "nodes=3", "start n1 n2 ; " + memberLed, "truncate n1", "the others must elect a leader without n1, which takes 2 votes, but n3 is not running"},
		{"one voter", "nodes=3 nonvoters=2", settled, "truncate n2", "n1 is the only voter, so it commits whatever it stores and nothing is truncated"},
		{"two voters", "nodes=5 nonvoters=2 voters=2", settled, "truncate n3", "with only n1 and n2 as voters nothing is truncated, because only the one with"},
		{"whichever of two voters", "nodes=4 nonvoters=2", settled, "truncate", "with only n1 and n2 as voters nothing is truncated, because only the one with"},
		{"a voter down", "nodes=5 nonvoters=2", settled + " ; crash n2", "truncate n3",
			"the others must elect a leader without n3, which takes 2 votes, but n2 is not running"},
		{"a voter down, of one without a vote", "nodes=5 nonvoters=2", settled + " ; crash n2", "truncate n4",
			"n4 has no vote, so only a new leader can truncate its log, but too few other"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := playOn(t, enginetest.Cluster(t, "cluster start=off "+c.cluster), c.before)
			mustRefuse(t, s, c.command, c.want)
		})
	}
}

// TestTruncateWithMembers: a plan depends on who votes.
func TestTruncateWithMembers(t *testing.T) {
	tier.Slow(t)
	settled := memberSettled
	for _, c := range []struct {
		name, cluster, before, command string
		without                        string // the plan must not contain this
	}{
		{"one without a vote", "nodes=4 nonvoters=1", settled, "truncate n4", "hold"},
		{"a voter, of whom others only few vote", "nodes=5 nonvoters=2", settled, "truncate n1", "prevote-rpc n4"},
		{"another one", "nodes=5 nonvoters=2", settled, "truncate n2", "prevote-rpc n4"},
		{"and another one", "nodes=5 nonvoters=2", settled, "truncate n3", "prevote-rpc n4"},
		{"whichever", "nodes=6 voters=3 nonvoters=2", settled, "truncate", "prevote-rpc n4"},
		{"who is outside is cut off", "nodes=4 voters=3", settled + " ; cut n4 | n1 n2 n3", "truncate n1 plan", "nothing"},
		{"who is outside is frozen", "nodes=4 voters=3", settled + " ; freeze n4", "truncate n2", "n4>all"},
		{"who is outside has not started", "nodes=4 voters=3", "start n1 n2 n3 ; " + memberLed, "truncate n3", "n4>all"},
		{"one of four down that is no voter", "nodes=4 nonvoters=1", settled + " ; crash n4", "truncate n2", "n4>all"},
		{"while one is being added", "nodes=4 voters=3", settled + " ; add voter n4 ; run until config-change@last appended", "truncate n4", "nothing"},
		{"cut off with entries of its own", "nodes=4 nonvoters=1", settled + " ; cut n1 | n2 n3 n4 ; write n1 set a 1 ; advance 50ms", "truncate n1", "set"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := playOn(t, enginetest.Cluster(t, "cluster start=off "+c.cluster), c.before)
			from, done := s.Timeline().Events(), s.Timeline().View().Count(catalog.Truncate, catalog.Done)
			cmd, err := grammar.ParseLine(1, c.command)
			if err != nil {
				t.Fatal(err)
			}
			if err := s.Do(cmd[0]); err != nil {
				t.Fatalf("%s: %v; the plan was %s", c.command, err, lastPlan(s, from))
			}
			plan := lastPlan(s, from)
			t.Log(plan)
			if strings.Contains(plan, c.without) {
				t.Errorf("%s: the plan is %s", c.command, plan)
			}
			if truncated := s.Timeline().View().Count(catalog.Truncate, catalog.Done) > done; truncated == cmd[0].(grammar.Truncate).Plan {
				t.Errorf("%s: truncated: %v", c.command, truncated)
			}
		})
	}
}

// TestTruncatePlans checks the length of the plan in each situation, and that it works.
func TestTruncatePlans(t *testing.T) {
	const settled = "run until leader ; write leader set x 0 wait ; run until states equal ; run until idle"
	for _, c := range []struct {
		name    string
		nodes   int
		before  string
		command string
		lines   int // commands in the last plan
	}{
		{"the leader", 3, settled, "truncate n3", 6},
		{"whichever", 3, settled, "truncate", 6},
		{"a follower", 3, settled, "truncate n1", 10},
		{"a follower of five", 5, settled, "truncate n2", 6},
		{"a follower of four", 4, settled, "truncate n2", 12},
		{"further ahead", 3, settled, "truncate n3 from=20", 8},
		{"cut off with entries of its own", 3, settled + " ; cut n3 | n1 n2 ; write n3 set a 1 ; advance 50ms", "truncate n3", 3},
		{"parted from the leader", 3, settled + " ; cut n3 | n1 n2 ; write n3 set a 1 ; run until leader n1 or leader n2 ; advance 100ms", "truncate n3", 2},
		{"whichever parted", 3, settled + " ; cut n3 | n1 n2 ; write n3 set a 1 ; run until leader n1 or leader n2 ; advance 100ms", "truncate", 2},
		{"before there is a leader", 3, "advance 10ms", "truncate n2", 10},
		{"cuts in the way", 3, settled + " ; cut n1 > n2", "truncate n3", 6},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			if race.Enabled {
				t.Skip("names nodes that lead only without the race detector")
			}
			s := playCommands(t, c.nodes, c.before)
			rules := 0
			cmd, err := grammar.ParseLine(1, c.command)
			if err != nil {
				t.Fatal(err)
			}
			from := s.Timeline().Events()
			if err := s.Do(cmd[0]); err != nil {
				t.Fatalf("%s: %v", c.command, err)
			}
			plan := lastPlan(s, from)
			if n := strings.Count(plan, ";") + 1; n != c.lines {
				t.Errorf("the plan has %d lines, want %d: %s", n, c.lines, plan)
			}
			if _, err := grammar.ParseLine(1, plan); err != nil {
				t.Errorf("the plan is no line of the grammar: %v: %s", err, plan)
			}
			if s.Timeline().View().Count(catalog.Truncate, catalog.Done) == 0 {
				t.Error("nothing was truncated")
			}
			for _, r := range s.Status().Rules {
				rules++
				t.Log(r.Text)
			}
			if rules > 0 {
				t.Errorf("%d rules are left over", rules)
			}
		})
	}
}

// lastPlan returns the last plan since an event.
func lastPlan(s *engine.Session, from int) (plan string) {
	tl := s.Timeline()
	for i := from; i < tl.Events(); i++ {
		if text, ok := strings.CutPrefix(tl.Event(i).Text, "plan: "); ok {
			plan = text
		}
	}
	return plan
}

// TestTruncateStops: if a breakpoint stops the plan, a note says what remains.
func TestTruncateStops(t *testing.T) {
	if race.Enabled {
		t.Skip("names nodes that lead only without the race detector")
	}
	s := playCommands(t, 3, "run until leader ; run until logs equal ; break state n3 follower ; truncate n3")
	if stop := s.Stop(); stop == nil || stop.Break != 1 {
		t.Errorf("stopped by %+v, want breakpoint 1", stop)
	}
	tl, left := s.Timeline(), ""
	for i := range tl.Events() {
		if text, ok := strings.CutPrefix(tl.Event(i).Text, "plan stopped by a breakpoint, left of it: "); ok {
			left = text
		}
	}
	if want := "heal ; run until count truncate n3 DONE > 0 timeout=1m"; left != want {
		t.Errorf("left is %q, want %q", left, want)
	}
	if s.Timeline().View().Count(catalog.Truncate, "") != 0 {
		t.Error("the plan went on")
	}
}

// TestTruncateEntries: each kind of plan removes as many entries as asked for. Under load, it removes at least as many.
func TestTruncateEntries(t *testing.T) {
	tier.Slow(t)
	const quiet, busy = memberSettled, memberSettled + " ; client rate=1000 ; advance 30ms"
	for _, c := range []struct{ cluster, before, node string }{
		{"nodes=3", quiet, "n1"}, {"nodes=3", quiet, "n2"}, {"nodes=5", quiet, "n2"}, {"nodes=3", busy, "n2"},
	} {
		s := playOn(t, enginetest.Cluster(t, "cluster start=off HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=50ms "+c.cluster),
			c.before+" ; truncate "+c.node+" entries=3")
		first, last, _ := s.Timeline().View().Newest(catalog.Truncate, c.node).Range()
		if n := last + 1 - first; n < 3 || n > 3 && c.before == quiet {
			t.Errorf("%+v: it removed entries %d to %d", c, first, last)
		}
	}
	s := playOn(t, enginetest.Cluster(t, "cluster start=off"), quiet+" ; cut n1 | n2 n3 ; write n1 set a 1 x2 ; advance 50ms")
	mustRefuse(t, s, "truncate n1 entries=3", "n1 is already about to lose its entries 4–5. Use entries=2")
	mustRefuse(t, playOn(t, enginetest.Cluster(t, "cluster start=off"), busy), "truncate from=500 entries=3", "background clients decide what is at index 500")
}
