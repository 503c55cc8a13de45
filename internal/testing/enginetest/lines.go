// Package enginetest lets the tests of the engine use the scenario language.
package enginetest

import (
	"strings"
	"testing"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// Cluster returns the cluster of a line like "cluster nodes=3". The line may end with compat=on, which only old share tokens set.
func Cluster(t testing.TB, line string) grammar.Cluster {
	t.Helper()
	line, compat := strings.CutSuffix(line, " compat=on")
	c := Commands(t, line)[0].(grammar.Cluster)
	c.Compat = compat
	return c
}

// Commands returns the commands of a line.
func Commands(t testing.TB, line string) []grammar.Command {
	t.Helper()
	cmds, err := grammar.ParseLine(1, line)
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return cmds
}

// Expect reports the conditions that do not hold at the end of a run.
func Expect(t testing.TB, run *replay.Timeline, conds ...string) {
	t.Helper()
	for _, text := range conds {
		c, err := cond.Parse(1, text, cond.Scope{})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if !run.View().Holds(c) {
			t.Errorf("expected %s, saw %s", text, run.View().DescribeActual(c))
		}
	}
}
