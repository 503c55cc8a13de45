package tui

import "testing"

func TestSearchAndStepsOnTheWallClock(t *testing.T) {
	c := replayCockpit(t, "../testdata/recordings/steps/wall-write.rsc", 200, 50)
	const now = "now       "

	c.keys("home").types(`find "appends set x"`)
	c.until(func() bool { return !c.m.hits.seeking }) // on the wall clock, keys do not wait for background work
	c.shows(now + "n1 appends set x=1")
	c.keys("]").shows(now + "Entry 3 is on n1's disk")
	c.keys("]").shows(now + "n3's log matches n1's up to entry 2")
	c.keys("[", "[").shows(now + "n1 appends set x=1")
}
