package truncation_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/engine"
	"raftscope/engine/truncation"
	"raftscope/internal/debugger/stops"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/enginetest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// firstPlan returns the first plan that a line records, and the moment after its note.
func (c *cluster) firstPlan(line string) (catalog.Plan, replay.View) {
	from := len(c.view().Commands())
	c.must(line)

	run := c.session.Timeline()
	for _, event := range c.view().Commands()[from:] {
		if plan, ok := run.CommandAt(int(event)).Plan(); ok {
			return plan, run.At(int(event) + 1)
		}
	}
	c.Fatal("there is no plan")
	return catalog.Plan{}, replay.View{}
}

func TestPlansForAnAcknowledgedWrite(t *testing.T) {
	tier.Slow(t)
	const ok = "run until exec@1 DONE or exec@1 FAILED or not leader n1 ; "
	const until = " for=1m until=commit-term > 2 ; "
	for _, k := range []struct{ options, way, want string }{
		{"nodes=3", "power", "disk n2 nosync ; cut n3 | n1 n2 ; write n1 set demo 2 ; " + ok +
			"crash n2 power ; disk n2 heal nosync ; heal ; cut n1 | n2 n3" + until + "drop prevote-rpc n2>all" + until + "restart n2"},
		{"nodes=4", "wipe", "cut n4 | n1 n2 n3 ; write n1 set demo 2 ; " + ok +
			"crash n2 ; crash n3 ; forge n2 n3 empty ; heal ; cut n1 | n2 n3 n4" + until + "restart n2 ; restart n3"},
	} {
		c := start(t, k.options)
		plan, _ := c.firstPlan("truncate acknowledged=" + k.way + " wait=off plan")
		if got := strings.Join(plan.Lines, " ; "); got != k.want || plan.Depends {
			t.Errorf("%s:\n got %s\nwant %s", k.options, got, k.want)
		}
		if c.progress().Stage != 0 || c.view().Calls() != 0 {
			t.Errorf("%s: the plan has run", k.options)
		}
	}
}

func TestRefusalsOfAnAcknowledgedWrite(t *testing.T) {
	tier.Slow(t)
	for _, k := range []struct{ options, before, subject, want string }{
		{"nodes=3 nonvoters=1", "advance 1ms", "", "this takes 3 voters, and the cluster has 2"},
		{"", "crash n3", "", "n3 is not running"},
		{"", "disk n3 full", "", "the disk of n3 is full"},
		{"", "advance 1ms", "exec@1", "there is no exec@1"},
		{"", "advance 1ms", "n1:2/2", "is no client's write"},
		{"", "write n1 set x 1 ; run until n1:2/3 stored", "exec@1", "n1 has stored the entry of exec"},
		{"", "write n1 set x 1 wait", "exec@1", "n1 has stored the entry of exec"},
		{"", "write n2 set x 1 ; advance 10ms", "exec@1", "has ended, so its client cannot be told ok"},
		{"nodes=4 voters=3", "add voter n4 ; write n1 set x 1", "exec@1", "the members are changing"},
		{"", "truncate wait=off", "wait=off", "another truncation is in progress"},
	} {
		c := start(t, k.options)
		c.must(k.before)
		events := c.view().Events()

		line := strings.Replace("truncate "+k.subject+" acknowledged=wipe", "wait=off acknowledged=wipe", "acknowledged=wipe wait=off", 1)
		cmd := enginetest.Commands(c, line)[0].(grammar.Truncate)
		_, planned := truncation.PlanFor(truncation.ClusterAt(c.view()), cmd)
		for _, err := range []error{planned, c.session.Do(cmd)} {
			if err == nil || !strings.Contains(err.Error(), k.want) {
				t.Errorf("%s ; %s: got %v, want %q", k.before, line, err, k.want)
			}
		}
		if c.view().Events() != events {
			t.Errorf("%s ; %s has changed the run", k.before, line)
		}
	}
}

func TestFailedLossOfAnAcknowledgedWriteLeavesNoFault(t *testing.T) {
	tier.Slow(t)
	for _, wait := range []string{"", " wait=off"} {
		c := start(t, "")
		c.must("drop append-rpc n1>n2")
		err := c.session.Do(enginetest.Commands(c, "truncate acknowledged=power"+wait)[0])
		if err == nil || !strings.Contains(err.Error(), "exec@1") {
			t.Errorf("got %v, want an error about the write", err)
		}

		c.mustHaveNoFaults()
		if p := c.progress(); p.InProgress() {
			t.Errorf("the truncation is still in progress, in stage %d", p.Stage)
		}
	}
}

// Without the plan's rules, n1 would compact the entries, and the idle leader would never get past them.
func TestAcknowledgedWritesStayOutOfSnapshots(t *testing.T) {
	tier.Slow(t)
	for _, way := range []string{"power", "wipe"} {
		c := start(t, "SnapshotInterval=5ms SnapshotThreshold=10 TrailingLogs=5")
		c.must("truncate entries=100 acknowledged=" + way)
		enginetest.Expect(t, c.session.Timeline(), "count exec DONE = 100", "count entry n1 TRUNCATED = 100")
	}
}

func TestAcknowledgedWriteWaitsForAChangeOfMembers(t *testing.T) {
	tier.Slow(t)
	c := start(t, "nodes=4 voters=3")
	c.must("add voter n4 ; truncate acknowledged=wipe")
	enginetest.Expect(t, c.session.Timeline(), "exec@1 DONE", "fate exec@1 truncated")
}

func TestAcknowledgedWriteIsLostInALongRun(t *testing.T) {
	tier.Slow(t)
	t.Setenv("RAFTSCOPE_WINDOW", "3000")
	for _, way := range []string{"power", "wipe"} {
		c := start(t, "")
		c.must("client rate=300 set=1 ; advance 1s ; truncate acknowledged=" + way + " wait=off")
		if p := c.finish(); p.Stage != truncation.Ended || p.Fate != replay.FateTruncated || c.session.Timeline().FirstEvent() == 0 {
			t.Errorf("%s: the entry is %q in stage %d, with the events from %d on", way, p.Fate, p.Stage, c.session.Timeline().FirstEvent())
		}
	}
}

func TestLossOfAnAcknowledgedWriteRepeats(t *testing.T) {
	tier.Slow(t)
	for _, how := range []string{"power", "wipe wait=off ; advance 4s"} {
		c := start(t, "nodes=5")
		c.must("client rate=50 ; advance 100ms ; truncate entries=3 acknowledged=" + how)
		journal, err := engine.JournalOf(c.view())
		if err != nil {
			t.Fatal(err)
		}

		again, err := engine.Resume(t.Context(), journal, engine.SessionOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if got, want := again.Timeline().Events(), c.view().Events(); got != want {
			t.Errorf("%s: the repetition has %d events, want %d", how, got, want)
		}
		again.Close()
	}
}

func TestAcknowledgedWriteSurvivesAnEarlyHeal(t *testing.T) {
	tier.Slow(t)
	c := start(t, "")
	c.must("truncate acknowledged=wipe wait=off ; heal")
	if p := c.finish(); p.Stage != truncation.Ended || !strings.Contains(p.Result(), "survived, and is committed: you healed") {
		t.Errorf("got %q in stage %d", p.Result(), p.Stage)
	}
}

func TestStepsThroughTheLossOfAnAcknowledgedWrite(t *testing.T) {
	tier.Slow(t)
	for _, k := range []struct{ options, load, way string }{
		{"seed=1", "advance 1ms", "power"},
		{"seed=2 nodes=5", "advance 1ms", "wipe"},
		{"seed=3 nodes=4 disk-mode=pipelined", "advance 1ms", "power"},
		{"seed=4 nodes=9", "client rate=100 ; advance 100ms", "power"},
	} {
		c := start(t, k.options)
		c.must(k.load + " ; write n1 set x 1")
		write := c.view().LastExec().Ref()
		_, v := c.firstPlan("truncate " + write.String() + " acknowledged=" + k.way + " wait=off")

		// A cockpit that shows the write's start finishes from there.
		begun, _ := c.tracker.At(v)
		c.run(begun.Finish(v))
		if end := c.progress(); end.Fate != replay.FateTruncated || end.Loss.ToldOK == 0 || !begun.IsFinished(v, c.view()) {
			t.Errorf("%v: it ends as %q in stage %d", k, end.Result(), end.Stage)
		}

		var finder stops.Finder
		var stages []truncation.Stage
		var sawVote, sawRemoval bool
		for p := begun; p.InProgress(); {
			stop, ok := finder.Next(v)
			if !ok {
				break
			}
			v = stop.In(c.session.Timeline())
			p, _ = c.tracker.At(v)
			stages = append(stages, p.Stage)
			t.Logf("%v %s: %s. Next: %s", v.Now(), p.Subject(), p.Words(p.Stage), p.NextStep(v))

			vote := v.Newest(catalog.Vote, p.Forgetters[0])
			isReal := vote.Known() && facts.IsKind(facts.CauseAs(v, vote, catalog.ArrivesAs), catalog.VoteRPC)
			sawVote = sawVote || isReal && facts.IsIn(vote, catalog.Done) && vote.Since() == v.Now()
			sawRemoval = sawRemoval || facts.IsOpen(v.Newest(catalog.Truncate, "n1"))
		}

		steps := len(stages)
		want := []truncation.Stage{
			truncation.Acknowledging, truncation.Forgetting, truncation.Electing, truncation.Committing, truncation.Removing, truncation.Ended,
		}
		if got := slices.Compact(stages); !slices.Equal(got, want) || steps > 18 || !sawVote || !sawRemoval {
			t.Errorf("%v: %d steps pass the stages %v, the vote %t, the removal %t", k, steps, got, sawVote, sawRemoval)
		}
	}
}
