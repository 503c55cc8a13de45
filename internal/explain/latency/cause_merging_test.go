package latency_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/replay"
)

func TestWaitRowOnlyNamesItsOnlyOperation(t *testing.T) {
	for _, c := range []struct {
		name, before, sentence string
		isNamed                bool
	}{
		{"one batch", "write n1 set a 1; advance 1ms", "writing entry 3 to a slow disk", true},
		{"two batches", "write n1 set a 1 x3; advance 1ms", "writing several batches to a slow disk", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			v := scenariotest.Lines(t, "cluster nodes=1 MaxAppendEntries=1\nrun until leader; advance 200ms; delay append n1 by=50ms; "+
				c.before+"; write n1 set y 1 wait").View()
			exec := v.LastExec().Machine
			waits := latency.TreeWaits(v, exec)
			if len(waits) != 1 || !strings.Contains(waits[0].Text, c.sentence) {
				t.Fatalf("the waits are %+v, want one with %q", waits, c.sentence)
			}

			var text strings.Builder
			if err := v.Tree(exec, replay.Options{Story: true, Waits: waits}).Text(&text, replay.TreeStyle{}); err != nil {
				t.Fatal(err)
			}
			if isNamed := strings.Contains(text.String(), waits[0].On.Name()); isNamed != c.isNamed {
				t.Errorf("the tree names %s: %t, want %t\n%s", waits[0].On.Name(), isNamed, c.isNamed, &text)
			}
		})
	}
}

func TestCulpritsHaveEachNameOnce(t *testing.T) {
	c := latency.Culprits{Causes: []latency.Cause{
		{Resource: latency.OnCommitTimeout, Node: "n2"}, {Resource: latency.OnDisk, Node: "n2"},
		{Resource: latency.OnCommitTimeout, Node: "n3"}, {Resource: latency.OnDisk, Node: "n3"},
	}}
	if got, want := c.Name(), "CommitTimeout, n2's disk and n3's disk"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
