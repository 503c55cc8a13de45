package tui

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestSearchAndStepsOnTheWallClock(t *testing.T) {
	// The reader is ahead of the cockpit, which thus knows of the wall clock before it hears that the file is read.
	src := readSource(t, "../testdata/recordings/steps/wall-write.rsc")
	src.Load = func(context.Context) error { return nil }
	c := newCockpit(t, src, 200, 50)
	const now = "now       "

	c.keys("home").types(`find "appends set x"`)
	c.shows(now + "n1 appends set x=1")
	c.keys("]").shows(now + "Entry 3 is on n1's disk")
	c.keys("]").shows(now + "n3's log matches n1's up to entry 2")
	c.keys("[", "[").shows(now + "n1 appends set x=1")
}

func TestStepsStayOnAWriteOnARealClock(t *testing.T) {
	const stored = "../testdata/recordings/steps/"
	servers, err := filepath.Glob(stored + "servers-load/*.rsc")
	must(t, err)

	for name, src := range map[string]Source{"wall": readSource(t, stored+"wall-load.rsc"), "servers": runSource(servertest.Join(t, servers...))} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			c := newCockpit(t, src, 140, 50)
			for _, write := range c.run().View().ByKind(catalog.Exec)[5:15] {
				c.jump(narrate.EndOfStep(c.run(), write.BornEvent()))
				c.command("view tree ; root " + write.Name())
				c.shows("steps stay on")

				steps := c.stepsToAnswer("]")
				c.keys(strings.Repeat("[", steps))
				if c.at().Events() != narrate.EndOfStep(c.run(), write.BornEvent()) {
					t.Fatalf("%d steps back do not lead to the request of %s:\n%s", steps, write.Name(), c.screen())
				}
				c.retracesWrite(c.stepUntilSettled())
			}
		})
	}
}
