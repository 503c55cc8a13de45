package truncation_test

import (
	"fmt"
	"slices"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// interruption is a fault on n1's truncation, with the progress at which it stops the clock.
type interruption struct {
	fault, remedy string
	want          stoppedAt
}

type stoppedAt struct {
	stage                truncation.Stage
	hasOld, isUnreplaced bool
	heldOn               string
}

var interruptions = []interruption{
	{"hold truncate n1", "release all", stoppedAt{truncation.Removing, true, false, "n1"}},
	{"fail truncate n1 count=1", "advance 1us", stoppedAt{truncation.Removing, true, false, ""}},
	{"crash truncate n1 before count=1", "restart n1", stoppedAt{truncation.Ended, true, false, ""}},
	{"crash truncate n1 after count=1", "restart n1", stoppedAt{truncation.Ended, false, true, ""}},
}

func TestInterruptionStopsTheClock(t *testing.T) {
	for i, setup := range []struct{ options, load string }{
		{"disk-mode=pipelined", "advance 1ms"},
		{"seed=2", "advance 1ms"},
		{"seed=3 nodes=9", "advance 1ms"},
		{"seed=4", "client rate=200 ; advance 100ms"},
		{"seed=5 disk-mode=pipelined", "client rate=200 ; advance 100ms"},
	} {
		for _, k := range interruptions {
			for key, move := range map[string]func(*cluster){"f": func(c *cluster) { c.finish() }, "s": (*cluster).stepToFault} {
				t.Run(fmt.Sprint(setup.options, " ", k.fault, " ", key), func(t *testing.T) {
					tier.SlowIf(t, i > 1)
					tier.SlowAfterFirst(t)
					c := start(t, setup.options)
					c.must(setup.load + " ; " + k.fault + " ; truncate n1 wait=off")
					from := c.view()

					move(c)
					c.isStoppedBy(k, from)
					c.must(k.remedy)
					move = map[string]func(*cluster){"f": move, "s": (*cluster).stepToEnd}[key]
					move(c)
					c.hasRemovedTheEntry()
				})
			}
		}
	}
}

func (c *cluster) removal() replay.MachineView { return c.view().Newest(catalog.Truncate, "n1") }

func (c *cluster) stepToFault() {
	c.stepUntil(func() bool { op := c.removal(); return op.Known() && (op.IsHeld() || !op.Open()) })
}

func (c *cluster) stepToEnd() { c.stepUntil(func() bool { return !c.progress().InProgress() }) }

func (c *cluster) stepUntil(isThere func() bool) {
	const most = 40
	for steps := 0; !isThere(); steps++ {
		if steps == most {
			c.Fatalf("%d steps only lead to %+v", most, c.progress())
		}
		c.step()
	}
}

// isStoppedBy checks that the cluster is in the instant of the fault, and that a replay from an earlier moment ends there too.
func (c *cluster) isStoppedBy(k interruption, from replay.View) {
	v, p := c.view(), c.progress()
	events := c.removal().Events()
	hit := v.Timeline().Event(int(events[len(events)-1])).At
	if count := v.CountOn(catalog.Truncate, "n1", ""); v.Now() != hit || count != 1 {
		c.Errorf("the clock stops at %v after %d truncations, but the fault was at %v", v.Now(), count, hit)
	}

	got := stoppedAt{p.Stage, slices.Contains(p.Holders, "n1"), slices.Contains(p.Unreplaced, "n1"), p.HeldOn}
	if got != k.want {
		c.Errorf("got %+v, want %+v", got, k.want)
	}
	if !p.IsFinished(from, v) || p.IsFinished(from, facts.ViewAt(v, hit-1)) {
		c.Error("a replay stops elsewhere")
	}
}

func (c *cluster) hasRemovedTheEntry() {
	p := c.progress()
	if p.Stage != truncation.Ended || !slices.Contains(p.Removal.Nodes, "n1") || p.Hindrance != nil {
		c.Errorf("it ends with %+v", p)
	}

	term, _ := facts.TermAt(c.view(), "n1", p.Entries.First)
	if term <= p.Term {
		c.Errorf("n1's entry %d is of term %d", p.Entries.First, term)
	}
}

func TestFinishStaysAtAHold(t *testing.T) {
	c := start(t, "")
	c.must("hold truncate n1 ; truncate n1 wait=off")
	c.finish()

	held := c.view().Now()
	c.finish()
	if now := c.view().Now(); now != held {
		t.Errorf("the clock runs from %v to %v", held, now)
	}
}

func TestHoldThatACrashEndedStopsNothing(t *testing.T) {
	c := start(t, "")
	c.must("hold truncate n1 count=1 ; truncate n1 wait=off")
	c.finish()

	c.must("crash n1 ; restart n1")
	c.finish()
	c.hasRemovedTheEntry()
}

func TestMissingReplacementBlocksNoOtherTruncation(t *testing.T) {
	c := start(t, "")
	c.must("crash truncate n1 after count=1 ; truncate n1 wait=off")
	c.finish()

	c.must("restart n1")
	if p := c.progress(); p.Stage != truncation.Replacing || p.BlocksAnother() {
		t.Errorf("got %+v", p)
	}
}
