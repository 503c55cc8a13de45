package derive_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/scenario"
	"raftscope/internal/sidejobs/incident/serverlog"
	"raftscope/internal/sidejobs/incident/serverlog/derive"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// The tests in this file use raftscope as its own oracle: a run knows the truth, and writes the logs that its servers would have.

var runs = flag.Int("runs", 50, "number of random runs whose logs are compared with the truth")

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

// began is when the runs begin. They cross midnight.
var began = time.Date(2026, 2, 28, 23, 59, 30, 0, time.UTC)

// randomCluster starts three to five servers, and returns a function that runs commands on them.
func randomCluster(t *testing.T, seed uint64, tm timeouts, rnd *rand.Rand) (*engine.Session, func(format string, args ...any)) {
	c := grammar.DefaultCluster()
	c.Seed, c.Nodes, c.PreVoteDisabled, c.TrailingLogs = seed, 3+rnd.IntN(3), rnd.IntN(3) == 0, 1
	c.HeartbeatTimeout = tm.heartbeat
	c.ElectionTimeout = tm.election
	c.LeaderLeaseTimeout = tm.lease
	c.RPCTimeout = tm.request
	c.CommitTimeout = tm.heartbeat / 20

	s, err := engine.Start(c, engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return s, func(format string, args ...any) {
		file, err := grammar.ParseFile("random", strings.NewReader(fmt.Sprintf("cluster nodes=%d\n", c.Nodes)+tm.stretch(fmt.Sprintf(format, args...))))
		if err != nil {
			t.Fatal(err)
		}
		for _, cmd := range file.Commands() {
			if _, first := cmd.(grammar.Cluster); first {
				continue
			}
			if err := s.DoContext(context.Background(), cmd); err != nil && !errors.As(err, new(*engine.CommandError)) { // it may refuse
				t.Fatal(err)
			}
		}
	}
}

// randomRun returns about 60 heartbeat timeouts of cuts, crashes, stops, restarts, transfers, changes of members, writes and snapshots.
func randomRun(t *testing.T, seed uint64, tm timeouts) replay.View {
	rnd := rand.New(rand.NewPCG(seed, 1))
	s, do := randomCluster(t, seed, tm, rnd)
	defer s.Close()

	do("advance 3s")
	for range 16 {
		v := s.Timeline().View()
		all := v.Roster()
		node := all[rnd.IntN(len(all))]
		if leader := v.NewestLeader(); leader != "" && rnd.IntN(2) == 0 {
			node = leader
		}
		others := strings.Replace(strings.Join(all, " "), node, "", 1)
		switch rnd.IntN(12) {
		case 0, 1:
			do("cut %s | %s", node, others)
		case 2:
			do("cut %s > %s", node, others)
		case 3, 4:
			do("crash %s", node)
		case 5:
			do("stop %s", node)
		case 6:
			do("transfer")
		case 7:
			do("%s %s", []string{"remove", "demote"}[rnd.IntN(2)], node)
		case 8:
			do("write %s set x 1; write %[1]s set y 2; advance 50ms; snapshot %[1]s", node)
		default:
			do("heal")
			for _, node := range all {
				do("restart %s; add voter %[1]s", node)
			}
		}
		do("advance %dms", 200+rnd.IntN(6000))
	}

	if leader := s.Timeline().View().NewestLeader(); leader != "" && seed%2 == 0 {
		do("freeze %s fully; advance %dms; thaw %[1]s; advance 2s", leader, 1500+rnd.IntN(4000))
	}
	return s.Timeline().View()
}

// readLogs writes the logs of a run, and reads them.
func readLogs(t *testing.T, run replay.View, opt scenario.LogOptions) *serverlog.Story {
	opt.Start = began
	paths, err := scenario.SaveLogs(t.Context(), t.TempDir(), run, opt)
	if err != nil {
		t.Fatal(err)
	}
	var inputs []serverlog.Input
	for _, path := range paths {
		inputs = append(inputs, serverlog.Input{Path: path})
	}
	story, err := serverlog.Read(context.Background(), inputs, serverlog.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return story
}

// roleTally counts samples: one for each server, every 100 ms.
type roleTally struct {
	right, wrong int // of a running server, where the derived run has a role
	unknown      int // of a running server, where it shows ?
	wasRight     int // those of them in which the last role that it names still holds
	dead         int // of a server that is down, where it shows ? or stopped
	undead       int // where it shows a role instead; these count as wrong
	twoLeaders   int // moments with more leaders than there were
}

func (n *roleTally) add(truth replay.View, derived *replay.Timeline) {
	start, _ := time.Parse(time.RFC3339Nano, derived.View().Nth(catalog.LoggedStory, 1).Text(catalog.AttrStart))
	for at := 50 * time.Millisecond; sm.Time(at) < truth.Now(); at += 100 * time.Millisecond {
		is, shown := truth.Timeline().AtTime(sm.Time(at)), derived.AtTime(sm.Time(began.Add(at).Sub(start)))
		if leaders := len(shown.LoggedLeaders()); leaders > max(1, is.Count(catalog.Node, catalog.Leader)) {
			n.twoLeaders++
		}
		for _, name := range truth.Roster() {
			node, logged := is.Node(name), shown.LoggedServer(name)
			switch role := catalog.LoggedServer.StateName(logged.Role); {
			case !node.Up && (logged.Role == catalog.ServerUnknown || logged.Role == catalog.ServerStopped):
				n.dead++
			case !node.Up:
				n.undead++
			case logged.Role == catalog.ServerUnknown:
				if n.unknown++; catalog.LoggedServer.StateName(logged.Was) == node.Role {
					n.wasRight++
				}
			case role == node.Role && (logged.Role != catalog.ServerLeader || logged.Term == node.Term):
				n.right++
			default:
				n.wrong++
			}
		}
	}
}

func (n *roleTally) check(t *testing.T, name string) {
	percent := func(part, all int) float64 { return 100 * float64(part) / float64(all) }
	running := n.right + n.wrong + n.unknown
	claimed, last := percent(n.right, n.right+n.wrong+n.undead), percent(n.right+n.wasRight, running)
	t.Logf("%s: roles %+v: %.2f%% of the roles shown are right, %.0f%% are unknown, %.2f%% are right with the last known role",
		name, *n, claimed, percent(n.unknown, running), last)
	if claimed < 99 || last < 99 || n.unknown > running/2 || n.twoLeaders > running/10_000 {
		t.Errorf("%s: expected 99%% right, at most half unknown, and hardly ever a leader too many", name)
	}
}

// clockTally counts the servers whose clock is compared with another one.
type clockTally struct {
	right     int // the true offset is within the margin
	wrong     int
	undecided int
}

func (n *clockTally) add(t *testing.T, story *serverlog.Story, ahead map[string]time.Duration) {
	for _, s := range story.Servers {
		c := s.Clock
		if !s.HasLog() || c.Reference == s.Name {
			continue
		}
		switch off := (c.Offset - (ahead[s.Name] - ahead[c.Reference])).Abs(); {
		case !c.Decided():
			n.undecided++
		case off <= c.Error:
			n.right++
		default:
			n.wrong++
			t.Logf("the clock of %s is %v ahead of %s, got %+v", s.Name, ahead[s.Name]-ahead[c.Reference], c.Reference, c)
		}
	}
}

func TestLogsTellTheTruth(t *testing.T) {
	tier.FullOnly(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	forms := []scenario.LogOptions{{Level: "INFO"}, {Level: "INFO", JSON: true}, {Level: "DEBUG"}, {Level: "DEBUG", JSON: true}}
	roles, clocks := make([]roleTally, len(forms)), map[string]*clockTally{"INFO": {}, "DEBUG": {}}
	missing := []serverlog.Kind{serverlog.SteppedDown, serverlog.Transferring, serverlog.Reconfigured, serverlog.RefusedVote,
		serverlog.ElectionTimeout, serverlog.SnapshotTaken, serverlog.InstalledSnapshot}
	for seed := range uint64(tier.Size(*runs)) {
		run, ahead := randomRun(t, seed+1, defaultTimeouts), map[string]time.Duration{}
		rnd := rand.New(rand.NewPCG(seed, 2))
		for _, node := range run.Roster() { // up to a minute, or up to a second
			ahead[node] = time.Duration((2*rnd.Float64() - 1) * float64([]time.Duration{time.Minute, time.Second}[seed%2]))
		}
		for i, form := range forms {
			story := readLogs(t, run, form)
			roles[i].add(run, timeline(t, story))
			missing = slices.DeleteFunc(missing, func(k serverlog.Kind) bool {
				return slices.ContainsFunc(story.Events, func(e *serverlog.Event) bool { return e.Kind == k })
			})
			if form.Ahead = ahead; form.JSON == (seed%4 < 2) {
				clocks[form.Level].add(t, readLogs(t, run, form), ahead)
			}
		}
	}
	if len(missing) > 0 && tier.Full() {
		t.Errorf("the runs are too tame: no log has %v", missing)
	}
	for i, form := range forms {
		roles[i].check(t, fmt.Sprintf("%s, JSON %v", form.Level, form.JSON))
	}
	for level, n := range clocks {
		t.Logf("%s: clocks %+v", level, *n)
		if n.wrong > 0 || n.right == 0 {
			t.Errorf("%s: expected that terms decide some clocks, and none wrongly", level)
		}
	}
}

// timeline returns the run of a story, and checks that it follows the rules of its kinds.
func timeline(t *testing.T, story *serverlog.Story) *replay.Timeline {
	t.Helper()
	run, err := derive.Timeline(story)
	if err != nil || run.Damage().Events > 0 || len(run.BrokenRules()) > 0 {
		t.Fatalf("got %v, %+v, %v", err, run.Damage(), run.BrokenRules())
	}
	for i := range run.Events() {
		switch e := run.Event(i); {
		case e.Type == sm.Moved && !run.Machine(e.Machine).Kind().Model().Allowed(e.From, e.State),
			e.Type == sm.Born && !run.Machine(e.Machine).Kind().Is(e.State, sm.Initial),
			e.At > 0 && run.At(i+1).Newest(catalog.LoggedLine, "").Born() != e.At: // each instant begins with its line
			t.Fatalf("event %d is not allowed: %s", e.Seq, run.Describe(i, false))
		}
	}
	return run
}
