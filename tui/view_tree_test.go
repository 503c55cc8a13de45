package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// You can read the whole explanation without a mouse, whether it is next to the tree or in its place.
func TestExplanationScrolls(t *testing.T) {
	tier.Slow(t)
	for _, screen := range []struct {
		w, h int
		keys []string
	}{{200, 36, []string{"i"}}, {80, 24, []string{"i"}}} {
		c := newCockpit(t, recordingSource(t, "internal/pane/testdata/truncation.rsc"), screen.w, screen.h)
		c.keys("end")
		c.keys(screen.keys...)
		c.shows("exec#88")
		c.keys("pgdown")
		if strings.Contains(c.screen(), "exec#88") {
			t.Errorf("%dx%d: the first line is still there:\n%s", screen.w, screen.h, c.screen())
		}
		c.keys("pgup")
		c.shows("exec#88")
	}
}

// The list of subjects marks what is selected, and enter opens it.
func TestListOfSubjects(t *testing.T) {
	c := newCockpit(t, recordingSource(t, "internal/pane/testdata/truncation.rsc"), 120, 36)
	c.keys("end", "p")
	c.shows("What happened, newest first.", "›n1  set x 20")
	c.keys("g")
	c.shows("›n3  removes entries 4–6")
	c.keys("enter")
	c.shows("n3 removed its entries 4–6.", "›n3  removes entries 4–6")
	c.keys("backspace")
	c.shows("What happened, newest first.", "›n3  removes entries 4–6")
}
