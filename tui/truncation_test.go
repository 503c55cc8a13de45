package tui

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// stepThrough presses s until a truncation has ended.
func (c *cockpit) stepThrough() *cockpit {
	c.t.Helper()
	for steps := 0; c.truncation().InProgress(); steps++ {
		if steps > 80 {
			c.t.Fatalf("the truncation does not end:\n%s", c.screen())
		}
		c.keys("s")
	}
	return c
}

func TestTruncationsEndOnOneScreen(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, cluster := range []string{"cluster seed=7", "cluster seed=7 disk-mode=pipelined"} {
		begin := func() *cockpit { return liveCockpit(t, cluster, 80, 24, "run until leader").keys("w", "enter", "f") }
		typed := begin()
		before := typed.run().Events()
		typed.keys(":", "truncate entries=3", "enter", "enter", "p")
		typed.shows("n1 removed its entries 4–6 and stored", "set demo 4   5 (t2)", "removes entries 4–6", "t3 no-op", "disk write")
		if write := typed.at().Newest(catalog.Append, "n1"); write.Open() {
			t.Errorf("%s: the new entry is not on disk:\n%s", cluster, typed.screen())
		}
		aboveKeys := func(c *cockpit) string { return strings.Replace(c.screen(), c.line(-1), "", 1) }
		want := aboveKeys(typed)
		for _, c := range []*cockpit{begin().keys("X", "3"), begin().keys("x", "X", "3")} {
			if got := aboveKeys(c.keys("f", "enter", "p")); got != want {
				t.Errorf("%s: f ends on\n%s\nand the command on\n%s", cluster, got, want)
			}
			events := c.run().Events()
			if c.keys("u").shows("undid truncate"); c.run().Events() != before {
				t.Errorf("%s: u leads to event %d, want %d", cluster, c.run().Events(), before)
			}
			if c.keys("U"); c.run().Events() != events {
				t.Errorf("%s: U leads to event %d, want %d", cluster, c.run().Events(), events)
			}
		}
	}
}

// A command of the user is no part of the plan before it, even if the plan has the same one.
func TestUndoAfterAPlan(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "truncate n2", "truncate plan", "advance 1ms", "cut n3 | n1 n2", "heal")
	for _, want := range []string{"undid heal", "undid cut n3 | n1 n2", "undid truncate", "nothing to undo"} {
		c.keys("u").shows(want)
	}
}

// However many entries go and come, the disk's delete and its write stay on a small screen.
func TestTruncationUnderLoad(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	begin := func() *cockpit {
		return liveCockpit(t, "cluster seed=7", 80, 24, "run until leader", "client rate=200", "advance 100ms")
	}
	begin().keys(":", "truncate", "enter").shows("removed its entries", "other writes", "removes entries", "└ disk write", "lost write")

	c := begin().keys("tab", "j", "X")
	c.says("What the background clients write meanwhile is lost too.")
	c.keys("3", "f").shows("1 live", "writes are lost")
}

func TestNotableSubjects(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, step := range []struct{ first, command, shows string }{
		{"crash n2 ; write leader set x 1 x20 wait ; snapshot leader wait", "restart n2", "n2 installed n1's snapshot"},
		{"run until idle", "transfer n2", "leadership transfer to n2"},
		{"run until idle", "remove n3", "remove n3"},
	} {
		c := liveCockpit(t, "cluster seed=7 TrailingLogs=2", 120, 36, "run until leader", step.first)
		c.command(step.command)
		for _, keys := range [][]string{{"e"}, {"[", "[", "e"}} {
			c.keys(keys...).shows(step.shows)
			if w := c.subject(); w.StateName() != catalog.Done || w.Since() != c.at().Now() {
				t.Errorf("%s, %s: the subject is %s %s:\n%s", step.command, keys, w.Name(), w.StateName(), c.screen())
			}
		}
	}
}

func TestOnlyEntriesThatLeftTheLogAreASnapshot(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for cluster, left := range map[string]bool{"cluster seed=7": false, "cluster seed=7 TrailingLogs=0": true} {
		c := liveCockpit(t, cluster, 120, 36, "run until leader", "write leader set x 1 x20 wait", "snapshot leader wait", "advance 100ms")
		if row := c.line(4); !strings.Contains(row, "leader") || strings.Contains(row, "snapshot") != left {
			t.Errorf("%s: the row is %q", cluster, row)
		}
	}
}

func TestCauseOfAChange(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=7", 120, 36, "run until leader", "write leader set x 1 wait", "crash n1", "run until leader n3",
		"write n3 set y 2 wait", "advance 300ms")
	for line, want := range map[string]string{
		"changed n2 term": "vote-rpc on n3", "changed n2 vote": "vote-rpc on n3", "changed n3 term": "election on n3", "changed n3 role": "election on n3",
		"changed n2 last": "append-rpc on n3", "changed n2 commit": "append-rpc on n3", "changed n3 last": "exec on n3", "changed n3 applied": "exec on n3",
		"changed n1 role": "node on n1", "run back until term n2 = 3": "vote-rpc on n3", "goto home ; run until term n2 = 3": "vote-rpc on n3",
		"goto home ; find node:n2 kind:node text:term=3": "vote-rpc on n3",
	} {
		c.keys("end").command("root exec@1")
		c.command(line)
		if w := c.subject(); !w.Known() || w.Kind().Name()+" on "+w.Node() != want {
			t.Errorf("%s: want %s:\n%s", line, want, c.screen())
		}
	}
}

// The text of a solved task is about the moment of its goal, however far the clock has run on.
func TestLessonShowsTheMomentOfTheGoal(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "one-write")), 120, 36)
	for c.stage().Task() == nil {
		c.played("}")
	}
	c.command("cut n1 | n2 n3 ; write n2 set x 2 ; advance 1s")
	for _, keys := range [][]string{nil, {"{", "}"}} {
		c.keys(keys...).shows("slide 8 of 9", "Solved")
		if v := c.at(); v.Node("n2").Commit != 4 || v.Node("n3").Commit != 3 {
			t.Errorf("after %q, not only the leader knows of the commit:\n%s", keys, c.screen())
		}
	}
	c.played("space").shows("slide 9 of 9")
	c.hides("PAST")
}

// The old leader can be rejected, and the new one can win, before a transfer ends.
func TestOneKeyToTheEndOfATransfer(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for seed := range tier.Size(16) {
		cluster := fmt.Sprintf("cluster seed=%d", seed+1)
		c := liveCockpit(t, cluster, 80, 24, "run until leader", fmt.Sprintf("advance %dms", 100+37*seed))
		c.command("transfer")
		c.keys("e")
		if w := c.subject(); !w.Known() || w.Kind().Model() != catalog.Transfer || w.Open() {
			t.Errorf("%s: e stops at\n%s", cluster, c.screen())
		}
	}
}

func TestUndoAtEveryStepOfATruncation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).keys("w", "enter", "f", "X", "1")
	for last := false; !last; c.keys("U", "s") {
		last = !c.truncation().InProgress()

		c.keys("u").says("undid truncate")
		if got := c.actions(); c.truncation().Stage != 0 || len(got) != 1 || !strings.Contains(got[0], "set x 1") {
			t.Fatalf("u leaves %q:\n%s", got, c.screen())
		}
	}
}

func TestUndoCountsATruncationOnce(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).types("set a 1 wait").types("set b 2 wait").keys("X", "1")
	c.types("undo 2").says("undid set b 2 wait and 1 later command")
}

func TestTruncationMenuOpensOnAPossibleChoice(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, load := range []string{"advance 1ms", "client rate=40 set=1"} {
		c := liveCockpit(t, "cluster nodes=5 leader=n1", 80, 24, "run until leader ; advance 200ms")
		c.command(load + " ; crash n5")
		c.clicksAt(c.placeOf("n5 ", new(c.layout()).region(regionCluster).Y))

		c.keys("X").hides("Not possible")
		c.keys("down").shows("n5 is not running")
		if c.keys("up", "enter"); !c.truncation().InProgress() {
			t.Errorf("enter has begun no truncation:\n%s", c.screen())
		}
	}
}
