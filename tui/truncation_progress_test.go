package tui

import (
	"slices"
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// losing has injected the loss of a write that is only on the leader's disk.
func losing(t *testing.T, first ...string) *cockpit {
	start := append([]string{"run until leader", "advance 200ms"}, first...)
	return liveCockpit(t, "cluster leader=n1", 120, 36, start...).keys("w", "enter", "s", "s", "X", "enter")
}

func (c *cockpit) hasLostItsWrite() {
	c.t.Helper()
	c.shows("set x 1 is lost")
	if fate := c.at().Outcome(c.at().Exec(1).Machine).Fate; fate != replay.FateTruncated {
		c.t.Errorf("the entry is %s:\n%s", fate, c.screen())
	}
}

func TestTruncationContinuesAfterDetours(t *testing.T) {
	t.Parallel()
	for name, detour := range map[string]func(*cockpit){
		"step":    func(c *cockpit) { c.keys("s", "f") },
		"notable": func(c *cockpit) { c.keys("e", "e", "f") },
		"advance": func(c *cockpit) { c.types("advance 10s") },
		"esc":     func(c *cockpit) { c.keys("i", "esc", "esc", "f") },
		"undo":    func(c *cockpit) { c.keys("s", "w", "enter", "u", "f") },
		"branch":  func(c *cockpit) { c.keys("sssss", "[", "[").types("delay disk n3 by=1ms").keys("f") },
		"past":    func(c *cockpit) { c.keys("ssss", "[", "[", "[").stepThrough() },
		"breakpoint": func(c *cockpit) {
			c.types("break election").keys("f").shows("breakpoint 1", "◆ losing")
			c.stepThrough()
		},
		"again": func(c *cockpit) { c.keys("X", "enter").says("another truncation is in progress"); c.keys("esc", "f") },
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowIf(t, name != "step" && name != "breakpoint")
			tier.SlowAfterFirst(t)
			c := losing(t)
			detour(c)
			c.hasLostItsWrite()
		})
	}
}

func TestTypedTruncationSurvivesABreakpoint(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, line := range []string{"set x 1 ; step 2 ; truncate exec@1", "truncate n3", "truncate n3 from=5"} {
		c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 200ms").types("break election")
		c.types(line).shows("breakpoint 1", "◆ losing")
		if c.types("delete 1 ; advance 15s"); c.at().Count(catalog.Truncate, catalog.Done) != 1 {
			t.Errorf("%s has truncated nothing:\n%s", line, c.screen())
		}
		c.keys("u").says("undid truncate")
	}
}

func TestRecordedTruncationHasTheSameSteps(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	times := func(c *cockpit) (all []sm.Time) {
		for c.truncation().InProgress() {
			all = append(all, c.keys("s").at().Now())
		}
		return all
	}

	live := losing(t)
	injected := live.at().Events()
	want := times(live)

	recorded := newCockpit(t, runSource(live.run()), 120, 36)
	recorded.command("goto end ; root exec@1")
	recorded.jump(injected)
	if got := times(recorded); !slices.Equal(got, want) {
		t.Errorf("the recording stops at %v, want %v", got, want)
	}
}

func TestTruncationSaysWhatIsInItsWay(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for fault, way := range map[string]string{
		"crash n2":         "restart n2",
		"crash n1":         "restart n1",
		"cut n2 | n3":      "heal n2 | n3",
		"isolate n1":       "heal n1 | n2 n3",
		"hold truncate n1": "release all",
	} {
		c := losing(t).types(fault).keys("f")
		c.says("type: " + way)
		c.types(way).keys("f").hasLostItsWrite()
	}
}

func TestSurvivorCanBeLostAgain(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := losing(t).types("heal").keys("f")
	c.says("set x 1 survived, and is committed: you healed the partition")
	c.keys("X", "enter", "f").hasLostItsWrite()
}

func TestLostChangeOfMembers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := settled(t).keys("x", "+", "s", "s", "X", "enter", "f")
	c.says("add voter n4 is lost")
	c.says("The old configuration is back, with the voters n1, n2 and n3.")
	c.keys("enter").shows("its client was told")
}

func TestMenuRefusesWhatThePlannerRefuses(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, k := range []struct{ cluster, first, keys, want string }{
		{"nodes=1", "advance 1ms", "w enter f", "Going back does not help"},
		{"nodes=1", "advance 1ms", "w enter", "never truncates"},
		{"leader=n2", "crash n1", "w enter f", "n1 is not running"},
		{"leader=n2", "crash n2", "s s s s s", "n2 is not running"},
	} {
		c := liveCockpit(t, "cluster "+k.cluster, 120, 36, "run until leader", "advance 200ms", k.first).keys(strings.Fields(k.keys)...)
		before := c.at()
		c.keys("X").says(k.want)
		if c.keys("enter"); c.dialog() == nil || c.at() != before {
			t.Errorf("%v: enter has done something:\n%s", k, c.screen())
		}
	}
}

func TestTruncationKeepsThePaceAndTheView(t *testing.T) {
	t.Parallel()
	c := settled(t).keys("L", "1")
	for c.at().Calls() < 5 {
		c.one()
	}

	c.keys("X", "enter")
	for c.truncation().Stage != truncation.Ended {
		if c.one(); !c.running() || c.scene().Traffic == nil {
			t.Fatalf("the live view has stopped:\n%s", c.screen())
		}
	}
	c.shows("running 1x", "writes are lost")
}

func TestProgressNamesTheCrashes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, width := range []int{80, 120} {
		c := liveCockpit(t, "cluster leader=n1", width, 24, "run until leader", "advance 200ms").keys("w", "enter", "ssssss", "X", "enter")
		for c.shows("◆ losing"); c.truncation().InProgress(); c.keys("s") {
			c.shows("✓ cut n1 off, crash n2, n3")
		}
	}
}

func TestLossIsSaidOnce(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	beforeElection := losing(t).types("advance 1s ; crash n1").keys("f")
	inRemoval := losing(t)
	for !inRemoval.at().Newest(catalog.Truncate, "n1").Known() {
		inRemoval.keys("s")
	}
	inRemoval.types("crash n1")

	for _, c := range []*cockpit{beforeElection, inRemoval} {
		c.types("root exec@1").says("n1 still has the entry")
		if n := strings.Count(c.screen(), "set x 1 is lost"); n != 1 {
			t.Errorf("it is lost %d times:\n%s", n, c.screen())
		}
	}
}

func TestLateTruncationOnlyCuts(t *testing.T) {
	t.Parallel()
	for _, nodes := range []string{"3", "5", "7"} {
		t.Run(nodes, func(t *testing.T) {
			tier.SlowIf(t, nodes != "3")
			c := liveCockpit(t, "cluster leader=n1 nodes="+nodes, 120, 36, "run until leader", "advance 200ms")
			c.keys("w", "enter", "s", "w", "enter", "s", "w", "enter", "f", "X", "enter", "f")
			if p := c.truncation(); p.Fate != replay.FateTruncated || len(p.CutOff) != 1 || p.Crashed != nil {
				t.Errorf("got %+v:\n%s", p, c.screen())
			}
		})
	}
}

func TestTruncationQuotesWhatIsStuck(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "advance 200ms", "corrupt raft n1 lastLogIndex=4")
	c.keys("w", "enter", "sss", "X", "enter", "f", "2")
	c.says("The entry is lost, but still on n1. Stuck: n1")
	c.hides("keep the clock running")
}

func TestHoldAndThenTruncate(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n2", 80, 24, "run until leader", "advance 200ms").keys("w", "enter", "s", "H")
	c.keys("X").says("ends your holds of disk writes")
	c.keys("enter", "f").says("set x 1 is lost")
}

func TestMenuWarnsOfOtherFaults(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n2", 80, 24, "run until leader", "advance 200ms", "fail snapshot n3").keys("w", "enter", "ssss")
	c.keys("X").says("n2 then removes entry 3. Other faults may prevent this: rule 1 (fail snapshot n3")

	c = liveCockpit(t, "cluster leader=n2 TrailingLogs=0", 80, 24, "run until leader", "advance 200ms").keys("w", "enter", "ssss")
	c.keys("X").says("n2 then loses entry 3.")
	c.hides("Other faults")
}

func TestRewindWheneverThereIsNoPlan(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, k := range []struct{ before, after, says string }{
		{"disk all nosync", "advance 20ms", "too late here"},
		{"advance 1ms", "advance 2ms ; crash n1", "no plan here"},
	} {
		c := liveCockpit(t, "cluster leader=n2", 80, 24, "run until leader", "advance 200ms")
		c.command(k.before)
		c.keys("w", "enter").command(k.after)
		c.keys("X").says(k.says + ", enter rewinds")
		if c.keys("enter", "f").says("set x 1 is lost"); c.branchNumber() != 2 {
			t.Errorf("after %s, it is on branch %d", k.after, c.branchNumber())
		}
	}
}
