package tui

import (
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/tui/internal/pane"
)

// leaveTree goes up to the lists of view 1.
func (c *cockpit) leaveTree() *cockpit {
	for range 3 {
		if c.scene().Subject != 0 {
			c.keys("p")
		}
	}
	return c
}

func TestLongRunSaysWhatItLeavesOut(t *testing.T) {
	tier.Slow(t)
	whole := startSession(t, "cluster leader=n1 TrailingLogs=1", "run until leader", "client rate=30 set=1 for=12s", "advance 13s",
		"snapshot n1 wait", "advance 100ms").Timeline()
	c := longCockpit(t, whole).keys("end")

	const lateHit = "state:compacted attr:exec = 5"
	c.keys("/", lateHit, "enter").says("about old entries. No other event matches")
	c.keys("esc").keys(":", "filter "+lateHit, "enter", "5").says("Not decided for")
	c.keys("1").leaveTree().keys("l", "l").says("Not decided for old entries")
	c.keys("esc")

	c.command("zoom 2s 3s")
	c.act(pane.ListFailed{})
	c.settle()
	c.says("No write failed from 2.000 to 3.000 s.")
}

func TestMainListOfALongRunSaysWhichTimeItCovers(t *testing.T) {
	tier.Slow(t)
	whole := startSession(t, "cluster leader=n1", "run until leader", "write n1 incr c x300 wait", "advance 5s", "write n1 incr c x300 wait",
		"advance 5s", "write n1 incr c x300 wait", "advance 40s").Timeline()
	src := runSource(windowtest.Roll(t, whole, tinyWindow, nil).Newest())
	src.OpenAt = new(whole.Now())
	c := newCockpit(t, src, 140, 40)
	c.keys("end", "backspace").says("The list is only complete from")
	c.keys("p").says("The list covers the whole recording.")
}

func TestCutTreeSaysSo(t *testing.T) {
	tier.Slow(t)
	c := longCockpit(t, slowRun(t)).keys("end")
	c.act(pane.VisitSubject{Machine: slowRun(t).View().Exec(5).ID()})
	c.settle()
	c.keys("end")
	c.hides("operations of this tree are loaded")

	loaded := c.at().Timeline()
	place := loaded.Place()
	place.HasCutTrees = true
	loaded.SetPlace(place)
	c.keys("2", "1").says("Only the first 100,000 operations of this tree are loaded.")
}

func TestFollowingSaysThatTimesAreLate(t *testing.T) {
	tier.Slow(t)
	f := followServers(t)
	f.hides(" late")
	f.late = 3 * time.Second
	f.growTo(f.written(2))
	f.shows("times up to 3.00 s late")
}
