package tui

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/tier"
)

func TestDragEndsAtRelease(t *testing.T) {
	c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
	drag := func(from, to int) int {
		c.screen()
		c.tell(tea.MouseClickMsg{X: from, Y: 1, Button: tea.MouseLeft})
		c.tell(tea.MouseReleaseMsg{X: to, Y: 1, Button: tea.MouseLeft})
		return c.at().Events()
	}
	want := drag(100, 100)
	if got := drag(20, 100); got != want {
		t.Errorf("the drag ends at event %d, want %d", got, want)
	}

	c.tell(tea.MouseReleaseMsg{X: 20, Y: 1, Button: tea.MouseLeft})
	if got := c.at().Events(); got != want {
		t.Errorf("a release without a drag leads to event %d", got)
	}
}

// Dragging from the timeline moves through the run, also below its row.
func TestDrag(t *testing.T) {
	c := replayCockpit(t, "internal/pane/testdata/truncation.rsc", 120, 36)
	c.shows("5 events") // clicks need a drawn screen
	mouse := func(x, y int) tea.Mouse { return tea.Mouse{X: x, Y: y, Button: tea.MouseLeft} }
	c.tell(tea.MouseClickMsg(mouse(60, 1)))
	clicked := c.at().Events()
	c.tell(tea.MouseMotionMsg(mouse(50, 4)))
	dragged := c.at().Events()
	if dragged >= clicked || dragged == 0 {
		t.Errorf("dragging to the left leads from event %d to %d", clicked, dragged)
	}
	c.tell(tea.MouseClickMsg(mouse(50, 15)))
	c.tell(tea.MouseMotionMsg(mouse(80, 1)))
	if got := c.at().Events(); got != dragged {
		t.Errorf("dragging from the subject leads from event %d to %d", dragged, got)
	}
}

func TestClickOnATabOpensItsList(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, c := range []*cockpit{underLoad(t, 80, 24), written(t, 120, 36)} {
		c.keys("d").shows("h l other lists")
		_, y := c.placeOf("requests  entries", 0)
		c.clicksAt(c.placeOf("requests", y)).shows("All requests")
		c.doubleClicksAt(c.placeOf("elections", y)).shows("All elections")
	}
}

func TestClickOnAScopeOpensItsPage(t *testing.T) {
	t.Parallel()
	c := sending(t).keys("x")
	c.clicksAt(c.placeOf("every one from", 0)).shows("Each one waits")
	c.clicksAt(c.placeOf("this one", 0)).shows("It waits")
}
