package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// afterLoad returns a paused cockpit after a second of load.
func afterLoad(t *testing.T, w, h int) *cockpit {
	t.Helper()
	return liveCockpit(t, "cluster seed=7", w, h, "run until leader ; advance 200ms").types("client rate=100 set=1").types("advance 1s")
}

// rowWith returns the first row of the screen that contains a text.
func (c *cockpit) rowWith(text string) int {
	c.t.Helper()
	for y, line := range strings.Split(c.screen(), "\n") {
		if strings.Contains(line, text) {
			return y
		}
	}
	c.t.Fatalf("no row has %q:\n%s", text, c.screen())
	return 0
}

func TestSearchUnderLoadOpensEachHit(t *testing.T) {
	tier.Slow(t)
	c := afterLoad(t, 80, 24).keys("/", "k7", "enter")
	for _, key := range []string{"n", "n", "N", "N", "n"} {
		c.keys(key).shows("1 tree")
		c.matches(`›n\d +set k7 `)
	}
}

func TestLogsOpenAtTheSelectedTruncation(t *testing.T) {
	tier.Slow(t)
	for _, viewAtHit := range []string{"1", "2"} {
		c := afterLoad(t, 80, 24).keys(viewAtHit).types("break truncation").types("isolate leader").types("advance 2s")
		c.types("heal").types("advance 5s")
		if viewAtHit != "2" {
			c.keys("2")
		}

		removal := c.at().Newest(catalog.Truncate, "")
		first, _, _ := removal.Range()
		c.shows("removed its entries")
		if row := strings.Fields(c.line(c.rowWith("›"))); row[1] != (catalog.Range{First: first, Last: first}).Text() {
			t.Errorf("from view %s, the cursor is not on entry %d:\n%s", viewAtHit, first, c.screen())
		}
	}
}

func TestClickBesideTheNodesSelectsTheMarkedOne(t *testing.T) {
	c := liveCockpit(t, "cluster leader=n2", 120, 36, "run until leader ; advance 200ms").keys("w", "enter", "f")
	c.shows("›n2")
	c.tell(tea.MouseClickMsg{X: 2, Y: c.layout().cluster.Y, Button: tea.MouseLeft})
	c.shows("›n1")
	c.keys("d").shows("disk operations of n1")
}

func TestClickOnRemovedRowSelectsItsNode(t *testing.T) {
	c := settled(t).keys("w", "enter", "s", "s", "X", "enter", "f")
	node := c.at().Newest(catalog.Truncate, "").Node()
	c.tell(tea.MouseClickMsg{X: 2, Y: c.rowWith("  removed  "), Button: tea.MouseLeft})
	c.shows("›" + node)
	if got := c.scene().Node; got != node {
		t.Errorf("the click selects %q, want %s", got, node)
	}
}

func TestHoldOnFinishedWriteSaysWhatToSelect(t *testing.T) {
	settled(t).keys("w", "enter", "f", "H").says("nothing to hold on the selected row. Select a message")
}

func TestCheckMarkFollowsTheCursorUntilSpace(t *testing.T) {
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader ; advance 200ms")
	c.keys("x", "tab").shows("[ ] n1", "›[x] n2", "tab move", "space keep, add more", "letter do it")
	c.keys("space", "tab").shows("[ ] n1", "[x] n2", "›[ ] n3", "tab move cursor", "space add/remove")
	c.keys("space").shows("[ ] n1", "[x] n2", "›[x] n3")
}

func TestUndoAtAForkNamesTheBranchThatWasLeft(t *testing.T) {
	tier.Slow(t)
	c := afterLoad(t, 80, 24).keys("/", "k7", "enter").types("crash n1").types("advance 10ms").types("crash n2")
	c.keys("u").hides("to return to branch")

	c = afterLoad(t, 80, 24).keys("/", "k7", "enter").types("crash n1")
	c.keys("u").says("or | to return to branch 1, which you left here")
	c.keys("u").hides("to return to branch")
}

func TestUndoSaysHowFarTheClockWentBack(t *testing.T) {
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader ; advance 200ms")
	c.types("crash n2").types("advance 10ms").keys("u").shows("undid crash n2. Press U to redo")
	c.types("crash n2").types("advance 2s").keys("u")
	c.shows(fmt.Sprintf("undid crash n2, back at %.2f s. Press U to redo", time.Duration(c.at().Now()).Seconds()))
}

func TestListSaysHowManyRowsAreAbove(t *testing.T) {
	c := afterLoad(t, 80, 24).keys("d", "G")
	c.matches(`took \(ms\) +\d+ above`)
	c.keys("g").hides(" above")
}
