package experiments

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/rundiff"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// TestSaysNoMoreThanHappened has runs in which the usual sentence would be false.
func TestSaysNoMoreThanHappened(t *testing.T) {
	const (
		load    = "client rate=15 set=1; "
		retries = "client rate=15 set=1 retry=on; "
		slowN3  = load + "advance 1s; delay append n3 by=400ms; advance 2s; transfer n3; "
	)
	for _, c := range []struct{ name, options, commands, want string }{
		{"single node", "nodes=1", "advance 1s; hold append n1; set x 1; advance 2s", `without its vote`},
		{"frozen one of two", "nodes=2", "advance 1s; hold append n1; set x 1; advance 1ms; freeze n1; advance 2s", `without its vote`},
		{
			"lossy link", "MaxAppendEntries=1 rpc-timeout=500ms", "client rate=40 set=1; drop append-rpc n1>n3 p=0.2; advance 5s",
			`falls further behind: \d+ requests to it have failed`,
		},
		{"errors at once", "", load + "cut n1 | n2 n3; advance 1s", `committing log" at [\d.]+ s`},
		{"most are pending", "", "set x 1 wait; hold append n1; set y 1 x5; advance 2s", `A successful write takes`},
		{"lost on a frozen disk", "", "advance 1s; freeze n1; set x 1; advance 5s", `accepted by a leader, and then lost`},
		{"panic at the start", "", "set x 1 wait; crash n1; disk n1 unreadable 2; advance 1s; restart n1; advance 1s", `restarted at`},
		{"called node is down", "", "crash n1 n2; write n1 set x 1; advance 1s", `n1 and n2 are down`},
		{"retries", "", retries + "crash n1; advance 6s", `diff: \d+ ok, \d+ retried attempts`},
		{"failing reads", "nodes=2", "client rate=15 get=1; crash n2; advance 3s", `reads: 0`},
		{"transfer waits", "", slowN3 + "advance 585ms", `n3 is \d+ entries behind because of its disk\.`},
		{"lag shrinks", "", slowN3 + "advance 1s", `It had not caught up by then`},
		{"removed while behind", "", load + "cut n3 | n1 n2; advance 3s; remove n3; advance 1s", `It had not caught up by then`},
		{
			"caught up with a batch", "PreVoteDisabled=true", retries + "advance 1s; cut n3 | n1 n2; advance 4s; heal; advance 3s",
			`(?m)entries behind \([\d.–]+ s\)\.$`,
		},
		{"own and later entries", "", slowN3 + "advance 5s", `wait for n3's write of entries`},
		{
			"failing restores", "TrailingLogs=1",
			"stop n3; set x 1 x9 wait; snapshot n1 wait; fail restore n3; restart n3; advance 1s; crash n2; set y 1; advance 4s",
			`No write has succeeded .* n3's disk`,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			text := allSaid(t, runScenario(t, "cluster leader=n1 "+c.options+"\nrun until leader\n"+c.commands))
			if !regexp.MustCompile(c.want).MatchString(text) {
				t.Errorf("want %s in:\n%s", c.want, text)
			}
		})
	}
}

// allSaid returns what several views say at the end of a run.
func allSaid(t *testing.T, v replay.View) string {
	r, live := readRun(t, v), new(health.TrafficWindow).At(v)
	lines := append(r.Findings.Texts(), live.Findings...)
	lines = append(lines, r.Writes.Headline(), "diff: "+rundiff.Writes(v), fmt.Sprint("reads: ", live.Reads))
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
	v := runScenario(t, "cluster leader=n1\nrun until leader\nclient rate=15 set=1 retry=on; advance 1s; crash n1 n2 for=2s; advance 8s")
	r := readRun(t, v)
	slow := r.Writes.Slow[0]
	within(t, "start of the slowest write", v.Machine(r.Slowest[0].ID).Born(), slow.From, slow.To)
}
