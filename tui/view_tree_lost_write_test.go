package tui

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/states"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// treeRow returns the position and the text of the first row of the tree that contains a text.
func (c *cockpit) treeRow(text string) (y int, row string) {
	c.t.Helper()
	lines := strings.Split(c.screen(), "\n")
	for y := c.layout().subject.Y; y < len(lines); y++ {
		if strings.Contains(lines[y], text) {
			return y, lines[y]
		}
	}
	c.t.Fatalf("no row has %q:\n%s", text, c.screen())
	return 0, ""
}

func TestLostWriteHasItsWholeLife(t *testing.T) {
	atBothSizes(t, func(c *cockpit) {
		write := c.keys("w", "enter", "s", "s").subject().ID()
		c.keys("X", "enter", "f").shows("n1 was cut off", "meanwhile", "election of term 3")
		c.matches(`n2\s+became leader`) // the line can break there
		c.matches(`state +0 ms.*… +\d{3}`)
		removal := c.selected()
		if c.subject().ID() != write || !facts.IsKind(removal, catalog.Truncate) {
			t.Fatalf("the cursor is not on the write's removal:\n%s", c.screen())
		}

		c.keys("enter").shows("all › set x 1 › stores entry 3 › removes entry 3", "its client was told")
		if c.keys("backspace"); c.subject().ID() != write || c.selected().ID() != removal.ID() {
			t.Errorf("backspace has not returned:\n%s", c.screen())
		}
	})
}

// Once the axis is folded, the leader's disk write keeps its place in the pane until the entry is gone.
func TestRowsAndBarsStayWhileATruncationIsStepped(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][3]int{{80, 24, 3}, {100, 30, 3}, {120, 36, 3}, {120, 36, 7}, {200, 50, 7}} {
		c := liveCockpit(t, fmt.Sprint("cluster nodes=", size[2]), size[0], size[1], "run until leader", "advance 200ms")
		c.keys("w", "enter", "s", "s", "X", "enter", "s", "s")

		var rows []int
		var before, during []string // the bars may change their scale once, when the removal begins
		for ; c.truncation().InProgress(); c.keys("s") {
			y, row := c.treeRow("├ disk write")
			bar, _, _ := strings.Cut(row, "✓")
			rows = append(rows, y-c.layout().subject.Y)
			if strings.Contains(c.screen(), "└ removes entry") {
				during = append(during, bar)
			} else {
				before = append(before, bar)
			}
		}

		before = slices.Compact(before)
		during = slices.Compact(during)
		if rows = slices.Compact(rows); len(rows) != 1 || len(before) != 1 || len(during) > 1 {
			t.Errorf("%v: the row has moved, in the lines %v:\n%s", size, rows, strings.Join(append(before, during...), "\n"))
		}
	}
}

func TestOldWriteThatOrdinaryFaultsHaveLost(t *testing.T) {
	tier.Slow(t)
	labels := map[string]string{"cut n1 | n2 n3": "n1 cut off", "crash n1": "n1 crashes"}
	for fault, repair := range map[string]string{"cut n1 | n2 n3": "heal", "crash n1": "restart n1"} {
		runtest.Compare(t, func(s *runtest.Session) {
			c := liveCockpit(s.T, "cluster leader=n1", 120, 40, "run until leader", "advance 200ms", "delay fsm n3 by=1us",
				"write n1 set x 1 ; step 2", fault, "advance 5s", repair, "advance 5s", "client rate=100 for=5s", "advance 6s")
			c.types("root exec@1").shows("removes entry 3", "meanwhile", labels[fault], "election of term 3", "AppendEntries to n1")
			c.hides("delay fsm", "FSM.Apply on n3")
			s.Sees(c.underCursor())
		})
	}
}

// The election and the removal come by while the user plays a run that is over.
func TestPlaybackStaysOnTheLostWrite(t *testing.T) {
	tier.Slow(t)
	runtest.Compare(t, func(s *runtest.Session) {
		live := liveCockpit(s.T, "cluster leader=n1", 120, 40, "run until leader", "advance 200ms",
			"write n1 set x 1 ; step 2", "cut n1 | n2 n3 for=3s", "advance 8s", "client rate=100 for=2s", "advance 3s")
		file := filepath.Join(s.TempDir(), "lost.rsc")
		live.command("save " + strconv.Quote(file))

		for _, c := range []*cockpit{live, replayCockpit(s.T, file, 120, 40)} {
			first := c.types("goto end").types("root exec@1").subject()
			write := first.ID()
			c.jump(first.BornEvent() + 1)
			c.hides("removes entry 3")
			for range 16 {
				if c.types("advance 500ms"); c.subject().ID() != write {
					s.Fatalf("the screen has left the write:\n%s", c.screen())
				}
			}
			c.shows("removes entry 3", "election of term 3")
		}
	})
}

func TestOverlappingWritesShareTheScreen(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, nodes := range []string{"3", "5", "7"} {
		c := liveCockpit(t, "cluster seed=1 nodes="+nodes, 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "w", "enter", "w", "enter", "f")
		c.matches(`(?s)set x 1 made set x 3 queue.*set x 2 in one batch with set x 3.*disk write shared with set x 2`)
		c.keys("k", "k", "enter").matches(`(?s)entry 3 x=1.*set x 2 queued behind set x 1.*set x 3 queued behind set x 1`)
	}
}

func TestBackspaceRestoresFoldsAndScrolling(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, keys := range []string{"j j h", "j j l j j l G l G k"} {
		c := liveCockpit(t, "cluster seed=1 nodes=7", 80, 24, "run until leader", "advance 200ms").keys("w", "enter", "f")
		before := c.keys(strings.Fields(keys)...).screen()
		if after := c.keys("enter", "backspace").screen(); after != before {
			t.Errorf("after %s, backspace shows\n%s\nwant\n%s", keys, after, before)
		}
	}
}

func TestRetriedWriteKeepsItsEarlierCopies(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 40, "run until leader", "advance 200ms")
	c.types("write n1 set x 1 retry ; step 2 ; isolate n1 ; run until told exec@2 error ; root exec@last").shows("attempt 1  ✓ n1's disk", "retrying")
	c.types("run until answered").matches(`(?s)is committed.*set x 1 \d attempts.*attempt 1 leadership lost.*attempts 2–\d.*✓ committed`)
}

func TestStripSaysWhenAnEntryWasStoredAndCommitted(t *testing.T) {
	atBothSizes(t, func(c *cockpit) {
		c.keys("w", "enter", "f", "j", "j")

		entry := c.at().Newest(catalog.Entry, "n1")
		since := map[string]string{}
		for _, move := range entry.Moves() {
			since[states.Name(entry.Kind(), move.State)] = human.Duration(move.At - c.subject().Born())
		}
		c.shows("stored at "+since["stored"]+" ", "committed at "+since["committed"]+" ")
		c.keys("i").matches(`✓ stored +` + strings.TrimSuffix(since["stored"], " ms"))
	})
}

func TestResendsGiveWayToTheStory(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader", "advance 200ms")
	c.keys("w", "enter", "f", "w", "enter", "s", "s", "X", "enter", "f")
	c.matches(`(?s)entry 4 x=2 \[\+2\].*removes entry 4.*meanwhile.*n2 cut off.*election of term 3`)
}

func TestOvertakenWriteIsCalledThat(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=3", 120, 36, "run until leader", "advance 200ms").keys("w", "enter", "w", "enter", "w", "enter", "f")
	c.shows("entry 3 x=3", "set x 1 overtaken by set x 3")
	c.keys("G", "enter").shows("set x 3 overtook set x ")
}

func TestSmallScreenHasEachTruncationAndTheCut(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster seed=1 nodes=5", 80, 24, "run until leader", "advance 200ms")
	c.keys("w", "enter").keys(slices.Repeat([]string{"s"}, 9)...).keys("X", "enter", "f")
	c.matches(`n5 .*removes entry 3.*\n›n2 .*removes entry 3.*\n +meanwhile`)
	c.shows("n2 and n5 were cut off from n1, n3 and n4.")
}
