package tui

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"raftscope/internal/testing/oracle"
	"raftscope/internal/testing/tier"
)

// The matrix looks at three moments. These runs judge the table at each step, and at each of its widths.
func TestTableAtEveryStep(t *testing.T) {
	t.Parallel()
	setups := []matrixSetup{
		{Nodes: 3, Width: 120, Height: 36, Writes: 1},
		{Nodes: 5, Width: 200, Height: 50, Writes: 1},
		{Nodes: 3, Width: 80, Height: 24, Writes: 3},
		{Nodes: 5, Width: 80, Height: 24, Writes: 1},
	}
	faults := [][]string{
		{truncateByKeys},
		{"cut n2 > n1 ; cut n3 > n2"},
		{truncateByKeys, "fail truncate n2 count=1"},
		{truncateByKeys, "hold truncate n2"},
		{truncateByKeys, "crash truncate n2 before count=1"},
		{"disk n1 full ; hold append n3"},
		{"crash append n1 before count=1 ; fail fsm n2 count=1"},
		{"fail append n1 after count=1 ; hold append-rpc n2>n3"},
		{"freeze n1 ; crash n3"},
	}
	for i, setup := range setups {
		for k, lines := range faults {
			t.Run(fmt.Sprint(setup.Nodes, " nodes at ", setup.Width, " ", lines), func(t *testing.T) {
				tier.SlowAfterFirst(t)
				if i+k > 1 {
					tier.Slow(t)
				}
				t.Parallel()
				u := newMatrixUser(t, setup)
				u.enterKeys("s")
				for _, line := range lines {
					u.inject(line)
				}
				if u.refusal != "" {
					t.Fatal(u.refusal)
				}

				for range 30 {
					u.enterKeys("s")
					u.look()
				}
				for _, f := range oracle.JudgeTables(&u.seen) {
					t.Fatalf("%s: %s\n%s", f.Check, f.Detail, u.seen.Looks[f.Look].Screen)
				}
			})
		}
	}
}

var firstTitle = regexp.MustCompile(`(x=1 )?(arrived|stored|so far)`)

// tableColumn returns where the table of x=1 begins, or -1.
func (c *cockpit) tableColumn() int {
	c.frame()
	header := c.line(c.layout().cluster.Y)
	if at := firstTitle.FindStringIndex(header); at != nil {
		return utf8.RuneCountInString(header[:at[0]])
	}
	return -1
}

func TestTableStaysWhileAWriteIsSteppedAndLost(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][3]int{{3, 80, 24}, {3, 100, 30}, {3, 120, 36}, {7, 120, 36}, {7, 200, 50}} {
		c := liveCockpit(t, fmt.Sprint("cluster nodes=", size[0]), size[1], size[2], "run until leader", "advance 200ms")
		want := c.keys("w", "enter").tableColumn()
		c.keys("s", "s", "X", "enter")

		for step := 0; c.truncation().InProgress(); step++ {
			if got := c.keys("s").tableColumn(); got != want || got < 0 || step > 100 {
				t.Fatalf("%v, step %d: the table is in column %d, and was in %d:\n%s", size, step, got, want, c.screen())
			}
		}
	}
}

func TestEntriesThatDifferWinOverTheTable(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader", "advance 200ms")
	c.command("cut n1")
	for i, title := range []string{"stored", "so far", "so far", ""} {
		c.command(fmt.Sprint("write n1 set x ", i, " ; advance 10ms"))
		for k := range i + 1 {
			c.shows(fmt.Sprint("t2 x=", k))
		}
		if got := firstTitle.FindString(c.line(c.layout().cluster.Y)); strings.TrimPrefix(got, "x=1 ") != title {
			t.Errorf("with %d entries that differ, the table has the title %q, want %q:\n%s", i+1, got, title, c.screen())
		}
	}
}

func TestRemovedRowsAreAllOrNone(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for height, want := range map[int]int{24: 0, 36: 0, 50: 2} {
		c := liveCockpit(t, "cluster nodes=5", 120, height, "run until leader", "advance 200ms")
		c.keys("X", "down", "enter", "down", "down", "down", "enter", "f")
		c.matches(`n2 .*✓ 3.88 ms +× \d+ ms`)
		c.matches(`n4 .*✓ 9.64 ms +× \d+ ms`)
		if got := strings.Count(c.screen(), "×t2 demo=2"); got != want {
			t.Errorf("%d rows have the removed entry, want %d:\n%s", got, want, c.screen())
		}
	}
}

func TestTableFollowsTheAttemptAtTheCursor(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 50, "run until leader", "advance 200ms")
	c.command("cut n1 for=3s ; write n1 set x 1 retry ; advance 6s")
	c.matches(`attempt \d+ stored +committed +applied`)

	c.keys("down", "down")
	c.matches(`attempt 1 stored +removed`)
}

func TestSevenCopiesFitASmallScreen(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=7", 80, 24, "run until leader", "advance 200ms")
	c.keys("w", "enter", "X", "down", "enter", "enter", "f")
	for _, node := range c.at().Roster() {
		c.matches(node + ` .*(✗ never|× \d+ ms)`)
	}
}

// copiesText returns all cells of the table, whatever the logs leave room for.
func (c *cockpit) copiesText() (text string) {
	if c.view() != viewTree {
		return ""
	}

	table := c.scene().Copies()
	for _, row := range table.Rows {
		text += "\n" + row.Node
		for _, cell := range row.Cells {
			text += fmt.Sprint(" ", cell.Status, table.Words(cell))
		}
	}
	return text
}
