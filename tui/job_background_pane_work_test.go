//go:build slow

package tui

import (
	"testing"

	"raftscope/internal/testing/recordertest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
)

// A filter over a long run finishes in the background when the events are on the screen.
// Then nothing is running.
func TestPaneWork(t *testing.T) {
	tier.FullOnly(t)
	tl := timelinetest.Of(t, recordertest.Workload(1<<17))
	c := newCockpit(t, runSource(tl), 120, 36).slowDown()
	c.command("filter key7 kind:exec type:born")
	if !c.idle() {
		t.Fatal("something is running although no events are shown")
	}
	c.keys("5")
	c.shows("29 of 131,145")
	c.hides("so far.")
	if !c.idle() {
		t.Error("something is still running")
	}
}
