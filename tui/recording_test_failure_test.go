package tui

import (
	"testing"
	"time"

	"raftscope/engine/record/calls"
	"raftscope/internal/testing/servertest"
)

func TestFailedTestLeadsTheScreen(t *testing.T) {
	run := servertest.Join(t, servertest.Record(t, servertest.Options{InTest: true, Tell: true}, func(c *servertest.Cluster) {
		c.Write(1, 2)
		c.Sleep(time.Second)
		c.Fail(calls.Fail{Test: "TestA", Line: "a_test.go:7", Message: "got 2"}, time.Time{})
		c.Write(1, 1)
	})...)

	const failure = `TestA failed at a_test.go:7: "got 2"`
	c := newCockpit(t, runSource(run), 100, 30)
	c.matches(`›.*` + failure)
	c.keys("enter").shows(failure, "At the failure, n1 led.", "write 2", "The test has failed.")
	c.hides("write 2 is committed", "It took", "✓ committed", "It was safe", "clocks ±")
	c.keys("[").hides(failure)
	c.shows("It was safe")
}
