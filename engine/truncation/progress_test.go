package truncation_test

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/engine/truncation"
	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

// cluster is a settled one that n1 leads.
type cluster struct {
	*testing.T
	session *engine.Session
	tracker truncation.Tracker
}

func start(t *testing.T, options string) *cluster {
	session, err := engine.Start(enginetest.Cluster(t, "cluster leader=n1 "+options), engine.SessionOptions{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { session.Close() })

	c := &cluster{T: t, session: session}
	c.must("run until leader ; advance 300ms")
	return c
}

func (c *cluster) must(line string) {
	c.Helper()
	c.Log(line)
	for _, cmd := range enginetest.Commands(c, line) {
		if err := c.session.Do(cmd); err != nil {
			c.Fatalf("%s: %v", cmd, err)
		}
	}
}

func (c *cluster) view() replay.View { return c.session.Timeline().View().Later(c.session.Now()) }

func (c *cluster) progress() truncation.Progress {
	p, _ := c.tracker.At(c.view())
	return p
}

func (c *cluster) run(script func(replay.View) grammar.Command) {
	for cmd := script(c.view()); cmd != nil; cmd = script(c.view()) {
		err := c.session.Do(cmd)
		if late, ok := errors.AsType[*engine.CommandError](err); err != nil && !(ok && late.TimedOut()) {
			c.Fatal(err)
		}
	}
}

// step runs to the next stop.
func (c *cluster) step() {
	var finder stops.Finder
	from := c.view()
	c.run(func(v replay.View) grammar.Command {
		if v == from || finder.IsSkipped(v) {
			return grammar.Step{N: 1}
		}
		return nil
	})
}

func (c *cluster) finish() truncation.Progress {
	c.run(c.progress().Finish(c.view()))
	return c.progress()
}

func TestStepsPassEachStage(t *testing.T) {
	tier.Slow(t)
	for _, k := range []struct {
		options, first string
		most           int
	}{
		{"seed=1", "step", 18}, {"seed=2", "step", 18}, {"seed=3 nodes=5", "step", 22}, {"seed=4", "client rate=200 ; step", 22},
	} {
		c := start(t, k.options)
		c.must("write n1 set x 1 ; " + k.first + " ; truncate exec@1 wait=off")

		var stages []truncation.Stage
		for c.progress().InProgress() && len(stages) <= k.most {
			c.step()
			stages = append(stages, c.progress().Stage)
		}

		steps := len(stages)
		t.Logf("%v: %d steps", k, steps)
		want := []truncation.Stage{truncation.Electing, truncation.Committing, truncation.Removing, truncation.Ended}
		if got := slices.Compact(stages); !slices.Equal(got, want) || steps < 12 || steps > k.most {
			t.Errorf("%v: %d steps pass the stages %v", k, steps, got)
		}
	}
}

func TestNoStepForTheTimeoutOfAnEmptyRequest(t *testing.T) {
	c := start(t, "seed=1")
	c.must("write n1 set x 1 ; step ; truncate exec@1 wait=off")
	var stopped []sm.Time
	for c.progress().InProgress() {
		c.step()
		stopped = append(stopped, c.view().Now())
	}

	timeouts := 0
	for request := range c.view().Recent(catalog.AppendRPC, c.view().NewestLeader(), 64) {
		if request.StateName() != catalog.Failed || request.Number(catalog.AttrEntries) > 0 {
			continue
		}
		timeouts++
		if slices.Contains(stopped, request.Since()) {
			t.Errorf("a step stops where %s fails", request.Name())
		}
	}
	if timeouts == 0 {
		t.Error("no empty request has timed out")
	}
}

func TestProgressHasTheRealFate(t *testing.T) {
	type result struct {
		stage    truncation.Stage
		fate     string
		healer   truncation.Healer
		hindered bool
	}
	for then, want := range map[string]result{
		"step":                   {truncation.Ended, replay.FateTruncated, truncation.ByCondition, false},
		"heal":                   {truncation.Ended, replay.FateCommitted, truncation.ByUser, false},
		"crash n1":               {truncation.Ended, replay.FateNeverStored, truncation.NotHealed, false},
		"step ; crash n1":        {truncation.Ended, replay.FateLost, truncation.ByCondition, true},
		"crash n2":               {truncation.Electing, replay.FateUndecided, truncation.NotHealed, true},
		"crash n2 ; advance 70s": {truncation.Ended, replay.FateApplied, truncation.ByDeadline, false},
		"cut n1 | n2 n3":         {truncation.Healing, replay.FateLost, truncation.NotHealed, true},
		"hold append@n1":         {truncation.Removing, replay.FateLost, truncation.ByCondition, true},
	} {
		t.Run(then, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := start(t, "")
			c.must("write n1 set x 1 ; step ; truncate exec@1 wait=off ; " + then)

			p := c.finish()
			if got := (result{p.Stage, p.Fate, p.Healer, p.Hindrance != nil}); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		})
	}
}

func TestEachNodeCanLoseNewEntries(t *testing.T) {
	tier.Slow(t)
	for _, options := range []string{"nodes=3", "nodes=5", "nodes=4 nonvoters=1", "PreVoteDisabled=true", "disk-mode=pipelined"} {
		for _, form := range []string{"n1", "n3", "n3 from=3", "n1 from=6", "n3 from=6"} {
			t.Run(options+" "+form, func(t *testing.T) {
				c := start(t, options)
				line := "truncate " + form + " entries=2 wait=off"
				c.must(line)

				p, cmd := c.finish(), enginetest.Commands(t, line)[0].(grammar.Truncate)
				first := cmp.Or(cmd.From, p.Index)
				if !slices.Contains(p.Removal.Nodes, cmd.Node) || p.Entries != (catalog.Range{First: first, Last: first + 1}) {
					t.Errorf("got %+v", p)
				}
			})
		}
	}
}

// The menu's claims: what a plan calls lost is lost, and what it does not name survives.
func TestPlanNamesItsCasualties(t *testing.T) {
	for seed := range 120 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 5)
			tier.SlowAfterFirst(t)
			random := rand.New(rand.NewPCG(uint64(seed), 104))
			mode := []string{"", "", "disk-mode=pipelined", "inflight=8", "MaxAppendEntries=1"}[random.IntN(5)]
			c := start(t, fmt.Sprintf("seed=%d nodes=%d %s", seed, 3+seed%3, mode))
			for i := range 4 {
				c.must(fmt.Sprintf("write n1 set x %d ; advance %dus", i, 1+random.IntN(2500)))
			}

			v := c.view()
			own := v.Exec(2 + random.IntN(3))
			cmd := grammar.Truncate{Machine: own.Ref(), NoWait: true}
			plan, refusal := truncation.PlanFor(truncation.ClusterAt(v), cmd)
			if err := c.session.Do(cmd); (err == nil) != (refusal == nil) {
				t.Fatalf("the plan says %v, and the cluster %v", refusal, err)
			}
			if refusal != nil {
				return
			}

			named := plan.Casualties(v, own)
			c.finish()
			for _, write := range v.ByKind(catalog.Exec) {
				fate := c.view().Outcome(write).Fate
				isNamed := write == own.Machine || slices.Contains(named.Certain, v.Of(write))
				if isNamed == facts.IsCommitted(fate) && !slices.Contains(named.Possible, v.Of(write)) {
					t.Errorf("%s: %s is %s, but the plan for %s says: %s", mode, write.Label(), fate, own.Label(), plan.Explain(v, own))
				}
			}
		})
	}
}

func TestOlderWriteIsSpared(t *testing.T) {
	for _, options := range []string{"nodes=3", "nodes=5"} {
		c := start(t, options)
		c.must("write n1 set x 1 ; step ; write n1 set x 2 ; truncate exec@2 wait=off")
		c.finish()
		enginetest.Expect(t, c.session.Timeline(), "fate exec@1 applied", "fate exec@2 truncated")
	}
}
