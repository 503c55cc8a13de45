package logdiff_test

import (
	"os"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func TestLogWithoutItsSnapshotHasAHole(t *testing.T) {
	const stopped = "cluster nodes=1 TrailingLogs=2\nrun until leader; write n1 set x 1 x8 wait; snapshot n1 wait; advance 1s; stop n1; advance 1s; "
	for lines, want := range map[string]catalog.Range{
		stopped + "forge n1 snapshots=none; restart n1; advance 1s":                       {First: 1, Last: 8},
		stopped + "forge n1 term=5; restart n1; advance 1s":                               {},
		stopped + "forge n1 terms=1x20 snapshot=18 from-index=19; restart n1; advance 1s": {},
		stopped + "restart n1; crash n1 power; restart n1; advance 1s":                    {},
	} {
		run := scenariotest.Lines(t, lines)
		var logs logdiff.Logs
		for n := 0; n < run.Events(); {
			n = run.EndOfInstant(n)
			logs.Read(run.At(n), func(node string) string { return node })
			if len(logs.Nodes) > 0 && logs.Nodes[0].Hole.First > 0 && logs.Nodes[0].Hole != want {
				t.Fatalf("%s: the hole after %d events is %v, want %v", lines, n, logs.Nodes[0].Hole, want)
			}
		}

		if text, _ := logs.Nodes[0].Before(9); (text == "has a hole") != (want.First > 0) {
			t.Errorf("%s: entries 1–9 read %q", lines, text)
		}
	}
}
