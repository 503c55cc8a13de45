package random

import (
	"context"
	"errors"
	"flag"
	"io"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/engine"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/scenario"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func needsSameSchedule(t *testing.T) {
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
}

func trialsOf(t *testing.T, seed uint64, length time.Duration) (all []Trial) {
	if err := Run(t.Context(), seed, length, Options{}, func(r Trial) { all = append(all, r) }); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestSameSeedSameTrials(t *testing.T) {
	tier.FullOnly(t)
	needsSameSchedule(t)
	short, beyond := trialsOf(t, 1, 45*time.Second), 45*time.Second
	for _, r := range short {
		beyond += r.Virtual // the last trial can run far past the length
	}
	long := trialsOf(t, 1, beyond)
	if len(short) < 2 || len(long) <= len(short) || !reflect.DeepEqual(short, long[:len(short)]) {
		t.Errorf("%d trials are not the first of %d", len(short), len(long))
	}
	if other := trialsOf(t, 2, time.Second); reflect.DeepEqual(other[0], long[0]) {
		t.Error("another seed gave the same trial")
	}
}

// trialWith returns a trial with all families and these options of the cluster.
func trialWith(t *testing.T, seed uint64, options string) *trialRunner {
	opt := Options{Cluster: grammar.DefaultCluster()}
	set(&opt.Cluster, options)
	for word := range strings.FieldsSeq(options) {
		name, _, _ := strings.Cut(word, "=")
		opt.Given = append(opt.Given, name)
	}
	return newTrial(t.Context(), &opt, Families(), rand.New(rand.NewPCG(seed, 0)))
}

// scripted runs a trial whose only action does this once, in a cluster with only these options.
func scripted(t *testing.T, options string, do func(*trialRunner)) (*trialRunner, Trial) {
	tr := trialWith(t, 1, "")
	tr.cluster, tr.chores = grammar.DefaultCluster(), nil
	set(&tr.cluster, options)
	tr.nodes, tr.cluster.Start = tr.cluster.NodeNames(), false
	tr.actions = []*faultAction{{start: func(tr *trialRunner) {
		tr.do("start all")
		tr.do("run until leader")
		do(tr)
	}}}
	r, err := tr.run()
	if err != nil {
		t.Fatal(err)
	}
	return tr, r
}

func replayed(t *testing.T, text string) replay.View {
	file, err := grammar.ParseFile("trial", strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	v, err := scenario.Run(t.Context(), file, io.Discard, scenario.Options{})
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return v.Kept.View()
}

// moves returns when the machines of a run changed their states.
func moves(v replay.View) (all []sm.Event) {
	for i := range v.Events() {
		if e := v.Timeline().Event(i); e.Type == sm.Born || e.Type == sm.Moved || e.Type == sm.Failed {
			all = append(all, sm.Event{At: e.At, Node: e.Node, Machine: e.Machine, State: e.State})
		}
	}
	return all
}

var yieldSeeds = flag.Int("seeds", 0, "measure what this many seeds find, and repeat as many scripts")

// A script replaces commands that were refused or timed out, and must still give the same run.
func TestScriptRepeatsTrial(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	for seed := range uint64(max(tier.Size(6), *yieldSeeds)) {
		tr := trialWith(t, seed, "")
		r, err := tr.run()
		if err != nil {
			t.Fatal(err)
		}
		again := replayed(t, tr.scenario())
		if !slices.Equal(moves(again), moves(tr.view())) || !slices.Equal(classes(knownbugs.Diagnose(again)), classes(r.Found)) {
			t.Errorf("seed %d gave another run:\n%s", seed, tr.scenario())
		}
	}
}

func classes(found []knownbugs.Diagnosis) (all []string) {
	for _, d := range found {
		all = append(all, d.Class.String())
	}
	return all
}

func TestScriptOfFailedCommands(t *testing.T) {
	tr, _ := scripted(t, "", func(tr *trialRunner) {
		tr.do("restart n1")
		tr.until(time.Second, "leader")
		tr.until(time.Second, "not leader")
		tr.do("hold fsm all")
		tr.do("write leader set x 1 wait")
	})
	const want = "run until leader\nadvance 1s\nhold fsm all\nwrite leader set x 1\nadvance 3s\n"
	if !strings.Contains(tr.scenario(), want) {
		t.Errorf("got\n%s\nexpected it to contain\n%s", tr.scenario(), want)
	}
}

// A trial continues after the first symptom, and waits until the liveness rules have decided.
func TestFindsConsequence(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	tr, r := scripted(t, "", func(tr *trialRunner) {
		old := tr.leader()
		tr.cut([]string{old}, "|", without(tr.nodes, old))
		tr.do("write %s set x 1 x3", old)
		tr.until(electionTime, "leader and not leader %s", old)
		tr.do("fail append %s count=1", old)
		tr.do("heal")
		tr.do("advance 2s")
	})
	var broken []string
	for _, v := range tr.view().BrokenRules() {
		broken = append(broken, v.Rule)
	}
	if !slices.Equal(broken, []string{rules.CachedLastEntry, rules.FollowerCatchesUp}) {
		t.Errorf("got %v from\n%s", broken, r.Scenario)
	}
	if again := knownbugs.Diagnose(replayed(t, r.Scenario)); !slices.Equal(classes(again), classes(r.Found)) {
		t.Errorf("the scenario gives %v, the trial %v", classes(again), classes(r.Found))
	}
}

// A loop of snapshots is expensive, so a trial must notice it in the middle of a wait.
func TestLeavesLoopEarly(t *testing.T) {
	tier.Slow(t)
	needsSameSchedule(t)
	tr, r := scripted(t, "TrailingLogs=2", func(tr *trialRunner) {
		leader, node := tr.leader(), tr.follower()
		tr.do("crash %s", node)
		tr.writePastSnapshot()
		tr.do("restart %s", node)
		tr.until(electionTime, "states equal and idle")
		tr.do("drop append-rpc %s>%s answers count=1", leader, node)
		tr.do("fail truncate all") // liveness is not judged while this rule exists
		tr.do("write leader set x 1")
		tr.do("advance 1m")
	})
	if !tr.looping || r.Virtual > 10*time.Second || len(r.Found) != 1 || r.Found[0].Class.Rule != rules.FollowerCatchesUp {
		t.Errorf("got %v after %s from\n%s", classes(r.Found), r.Virtual, tr.scenario())
	}
	if again := replayed(t, tr.scenario()); !slices.Equal(moves(again), moves(tr.view())) || !slices.Equal(classes(knownbugs.Diagnose(again)), classes(r.Found)) {
		t.Errorf("the scenario gives another run:\n%s", tr.scenario())
	}
}

func TestElectsWithoutLogs(t *testing.T) {
	tier.Slow(t)
	for options, want := range map[string]bool{"TrailingLogs=0": true, "TrailingLogs=1": false} {
		tr, r := scripted(t, options, func(*trialRunner) {})
		if got := electionsWithoutLogs(tr.view()); got > 0 != want || len(r.Found) > 0 {
			t.Errorf("%s: got %d such elections and %v from\n%s", options, got, r.Found, tr.scenario())
		}
	}
}

// electionsWithoutLogs counts the elections that begin while several nodes run, and none of them has an entry in its log.
func electionsWithoutLogs(v replay.View) (count int) {
	for i := range v.Events() {
		if e := v.Timeline().Event(i); e.Type != sm.Born || e.Kind != catalog.Election.Name() {
			continue
		}
		then := v.Timeline().At(i)
		running := slices.DeleteFunc(slices.Clone(then.Nodes()), func(node string) bool { return !then.Node(node).Up })
		if len(running) > 1 && !slices.ContainsFunc(running, func(node string) bool { return len(then.Log(node)) > 0 }) {
			count++
		}
	}
	return count
}

// These runs resemble bugs of raft, but a trial must not blame raft for them.
func TestNoFalseAlarms(t *testing.T) {
	for name, text := range map[string]string{
		"a request before a node has read its log": "run until leader ; crash n2 ; start all ; snapshot n2 ; advance 100ms",
		"two replications to one peer":             "elect n1 ; run until leader n1 ; cut n2 | n1 n3 ; advance 3s ; remove n2 wait ; add voter n2 wait ; advance 5s",
	} {
		if broken := replayed(t, text).BrokenRules(); len(broken) > 0 {
			t.Errorf("%s: got %v", name, broken)
		}
	}
}

func TestReportsDeadProcess(t *testing.T) {
	tr, r := scripted(t, "", func(tr *trialRunner) { tr.session.Kill() })
	if !errors.Is(tr.err, engine.ErrDied) || len(r.Found) != 1 || r.Found[0].Class.Rule != knownbugs.ProcessRule || r.Scenario == "" {
		t.Errorf("got %v after %v", r.Found, tr.err)
	}
}

// Users can choose any cluster, so no action may count on a second node, a leader or a running node.
func TestActionsInAnyCluster(t *testing.T) {
	tier.Slow(t)
	for _, before := range []string{"run until leader", "crash n1"} {
		tr := trialWith(t, 1, "nodes=1 voters=0 nonvoters=0")
		all := actionsOf(Families())
		tr.cluster.Start = false
		tr.actions = []*faultAction{{start: func(tr *trialRunner) {
			for _, a := range all {
				tr.repairAll()
				if tr.do("%s", before); a.do != nil {
					a.do(tr)
				}
				tr.err = nil // a violation must not skip the other actions
			}
		}}}
		if _, err := tr.run(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestCancel(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	trials := 0
	err := Run(ctx, 1, SeedLength, Options{}, func(Trial) {
		trials++
		cancel()
	})
	if !errors.Is(err, context.Canceled) || trials != 1 {
		t.Errorf("got %v after %d trials", err, trials)
	}
}

func TestBadOptions(t *testing.T) {
	wall := grammar.DefaultCluster()
	wall.Wall = true
	for want, opt := range map[string]Options{
		`Did you mean "crash"?`:   {Families: []string{"net", "crsh"}},
		"seed of a cluster":       {Cluster: grammar.DefaultCluster(), Given: []string{"seed"}},
		"start cannot be set":     {Cluster: grammar.DefaultCluster(), Given: []string{"start"}},
		"work on the wall clock,": {Cluster: wall, Given: []string{"clock"}},
	} {
		if err := Run(t.Context(), 1, time.Second, opt, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, expected %q", err, want)
		}
	}
	if err := Run(t.Context(), 1, SeedLength+1, Options{}, nil); err == nil {
		t.Error("a seed took more than SeedLength")
	}
}

func TestGivenOptionsWin(t *testing.T) {
	for seed := range uint64(200) {
		if c := trialWith(t, seed, "nodes=2 TrailingLogs=7").cluster; c.Nodes != 2 || c.TrailingLogs != 7 || c.Check() != nil {
			t.Fatalf("seed %d: %s", seed, c)
		}
	}
}
