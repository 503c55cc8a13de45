package experiments

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/rundiff"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TestSaysNoMoreThanHappened has runs in which the usual sentence would be false.
func TestSaysNoMoreThanHappened(t *testing.T) {
	for _, c := range []struct{ name, options, commands, want string }{
		{"single node", "nodes=1", "advance 1s; hold append n1; set x 1; advance 2s", `without its vote`},
		{"frozen one of two", "nodes=2", "advance 1s; hold append n1; set x 1; advance 1ms; freeze n1; advance 2s", `without its vote`},
		{"lost on a frozen disk", "", "advance 1s; freeze n1; set x 1; advance 5s", `diff: 1 pending \(1 lost\)`},
		{"panic at the start", "", "set x 1 wait; crash n1; disk n1 unreadable 2; advance 1s; restart n1; advance 1s", `restarted at`},
		{"called node is down", "", "crash n1 n2; write n1 set x 1; advance 1s", `n1 and n2 are down`},
		{"retries", "", "client rate=15 set=1 retry=on; crash n1; advance 6s", `diff: \d+ ok, \d+ retried attempts`},
		{
			"failing restores", "TrailingLogs=1",
			"stop n3; set x 1 x9 wait; snapshot n1 wait; fail restore n3; restart n3; advance 1s; crash n2; set y 1; advance 4s",
			`No write succeeded .* waited for`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			text := allSaid(t, runScenario(t, "cluster leader=n1 "+c.options+"\nrun until leader\n"+c.commands))
			if !regexp.MustCompile(c.want).MatchString(text) {
				t.Errorf("want %s in:\n%s", c.want, text)
			}
		})
	}
}

// allSaid returns what several views say at the end of a run.
func allSaid(t *testing.T, v replay.View) string {
	r := readRun(t, v)
	lines := slices.Concat(r.Findings.Texts(), r.Outcome.Texts(), []string{"diff: " + rundiff.Writes(v, 0)})
	for _, x := range r.Incidents {
		lines = append(lines, health.TextOf(v, x))
	}
	if hung := v.Hung("n1"); hung.Known() {
		lines = append(lines, v.HungLeader(hung.Machine))
	}
	if write := v.Newest(catalog.Exec, ""); write.Known() {
		lines = append(lines, narrate.Absent(v, write.Node()))
	}
	return strings.Join(lines, "\n")
}

// With retries, the write that begins first need not end first.
func TestSlowWritesAreWithinTheirTime(t *testing.T) {
	tier.Slow(t)
	v := runScenario(t, "cluster leader=n1\nrun until leader\nclient rate=15 set=1 retry=on; advance 1s; crash n1 n2 for=2s; advance 8s")
	r := readRun(t, v)
	slow := r.Writes.Slow[0]
	within(t, "start of the slowest write", v.Machine(r.Slowest[0].ID).Born(), slow.From, slow.To)
}
