package winners_test

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/explain/inspect"
	"raftscope/internal/explain/winners"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// forged returns the commands for a cluster that has not started. Each text has the options of one node's forge.
func forged(options string, logs ...string) string {
	text := fmt.Sprintf("cluster nodes=%d start=off %s\n", len(logs), options)
	for i, log := range logs {
		if log != "" {
			text += fmt.Sprintf("forge n%d %s\n", i+1, log)
		}
	}
	return text
}

var exercise = forged("", "terms=1,3,3,3,6", "terms=1,3,3 term=6", "terms=1,3,3,3 term=6", "terms=1,5 term=6", "terms=1 term=6")

// answer returns all that the package says about a moment, with single spaces.
func answer(t *testing.T, v replay.View) string {
	var b strings.Builder
	o := winners.At(v)
	if err := o.Print(&b); err != nil {
		t.Fatal(err)
	}
	for _, c := range o.Candidates {
		fmt.Fprintln(&b, o.Explain(c))
	}
	return squeezed(b.String())
}

func squeezed(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestAnswers(t *testing.T) {
	const led = "cluster nodes=3 leader=n1\nrun until leader ; advance 200ms\n"
	for name, c := range map[string]struct{ lines, holds, says string }{
		"an exercise": {
			exercise, "can-win n4 and not can-win n2 and safe n5:1/1 and not safe n1:3/2 and not safe n5:1/2",
			"n1, n3 or n4 can win the next election. Only entry 1 is safe.|n3 n2 n3 n5 3 can win, and removes entry 5 on n1; entry 2 on n4|" +
				"n2 n2 n5 3 cannot win: its log is too old|entries 2–3 of term 3 are lost, although 3 of 5 nodes have them",
		},
		"safe through a later entry": {
			forged("", "terms=1,2,4,5", "terms=1,2,4", "terms=1,3"), "safe n1:2/2 and safe n1:4/3 and not safe n1:5/4", "Only entries 1–3 are safe",
		},
		"against log matching": {
			forged("", "terms=1,2,4", "terms=1,3,4", "terms=1 term=4"), "can-win n1 and not safe n1:4/3",
			"No entry is known to be safe: the forged logs of n1 and n2 break log matching at entry 3.|2 can win n2|the logs may still differ",
		},
		"one node":      {forged("", "terms=1,2"), "can-win n1 and safe n1:2/2", "n1 is the only voter"},
		"new and empty": {forged("", "terms=1", "", "empty"), "can-win n2 and not can-win n3", "n3 - - cannot win: it has no configuration"},
		"a nonvoter": {
			forged("voters=2 nonvoters=1", "terms=1", "terms=1", "terms=1,2"), "not can-win n3", "removes entry 2 on n3|it is not a voter",
		},
		"an unknown log": {
			exercise + "forge n2 log=none", "not can-win n1 and not safe n1:1/1", "It is not known who can win",
		},
		"hidden by a snapshot": {
			forged("", "terms=1,2,4 snapshot=3 from-index=4", "terms=1,2,4 snapshot=3 from-index=4", "terms=1,3") + "start all ; advance 100ms",
			"not can-win n3", "removes perhaps some entries on n3",
		},
		"all down": {led + "crash all", "can-win n1", "Nobody can win now. n1, n2 or n3 could if nodes return. Entries 1–2 are safe.|n3 could win if n1 and n3 return."},
		"a dead voter": {
			"cluster nodes=5 leader=n1\nrun until leader ; advance 1s ; cut n1 | n3 n4 n5 ; set x 1 ; advance 20ms ; crash n1 n5", "can-win n3 and not safe exec@1",
			"n2 can win now.|n3 n3 n4 (n5) 3 could win if n5 returns, and would remove entry 3|n1 could win if it returns and the link to n3 heals.",
		},
		"dropped votes":   {led + "drop vote-rpc n2>all ; crash n1", "can-win n2", "can win now, unless your faults stop the votes. n1 could"},
		"harmless faults": {led + "drop vote-rpc n2>all ; clear all ; hold append n2 ; disk n3 nosync ; crash n1", "can-win n2", "can win now. n1 could"},
		"a moved voter":   {led + "crash n3 ; address n3 10.0.0.3 ; restart n3 ; advance 50ms ; freeze n1", "can-win n2", "n3 can win|n2 (n1) n2 (n3) 2 could win"},
		"all have moved":  {led + "crash all ; address n2 10.0.0.2 ; address n3 10.0.0.3", "can-win n1", "if nodes return, unless your faults stop the votes."},
		"a disk at rest":  {led + "crash n1 n2 ; disk n2 unreadable 2", "can-win n2", "if nodes return, unless your faults stop the votes."},
		"a held disk":     {led + "hold append n2 ; set x 1 wait ; crash n1", "can-win n3", "Nobody can win now.|n3 (n1) (n2) n3 2|n2 could win if it gets its disk back."},
		"a vote from memory": {
			forged("", "terms=1,2,2,2 term=3", "terms=1,3", "terms=1,3") + "start all ; corrupt raft n1 lastLogTerm=3 ; cut n2 | n3",
			"can-win n2 and violation", "n1 can win now. n2 or n3 could if n1 crashes and restarts.|n2 (n1) n2 (n3) 2",
		},
		"a restart": {
			led + "cut n3 ; write n1 set x 1 wait ; crash n2 ; restart n2 ; run until can-win n3 or leader n2 or commit n2 >= 3",
			"commit n2 >= 3", "n3 n3 2 cannot win",
		},
		"before the commit": {
			led + "write n1 set x 1 ; expect not safe exec@1 ; run until safe exec@1", "fate exec@1 undecided", "n1 leads.|Entries 1–3 are safe",
		},
		"left over from a failed write": {
			led + "fail append n1 after count=1 ; write n1 set x 1 ; advance 20ms",
			"violation cached-last-entry and not safe exec@1", "n1 n1 n2 n3 2 can win, and removes entry 3 on n1",
		},
		"committed against the rules": {
			led + "cut n1 ; set x 1 ; advance 20ms ; corrupt raft n1 commitment.matchIndexes[n2]=3 ; set x 2 ; advance 20ms",
			"told exec@1 ok and not safe exec@1", "Only entries 1–2 are safe",
		},
		"two configurations": {
			"cluster nodes=4 leader=n1\nrun until leader ; advance 200ms ; cut n1 ; remove n4 ; advance 1s",
			"can-win n4", "n1 n1 (n2) (n3) 2 could win if the link to n2 heals, and would remove nothing|n4 n2 n3 n4 3 can win, and removes entry 3 on n1",
		},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			got := answer(t, scenariotest.Lines(t, c.lines+"\nwhy who can win?\nexpect "+c.holds).View())
			for want := range strings.SplitSeq(c.says, "|") {
				if !strings.Contains(got, want) {
					t.Errorf("%q is not in: %s", want, got)
				}
			}
		})
	}
}

func TestPrintLogs(t *testing.T) {
	for _, c := range []struct {
		lines, row string
		lists      bool
	}{
		{"", "n4 ✗ t6 1 5 - -", true},
		{"forge n4 term=8", "n4 ✗ t8 1 5 - -", true},
		{"start all ; expect term n4 = 6", "n4 t6 1 5 0 0", true},
		{"start n2 n4 n5 ; run until leader ; advance 100ms", "n3 ✗ t6 1 3! 3! 3! - -", false},
		{"forge n1 n2 n3 n4 n5 terms=1,2", "n4 ✗ t2 1 2 - -", false},
	} {
		var b strings.Builder
		err := inspect.PrintLogs(&b, scenariotest.Lines(t, exercise+c.lines).View(), false)
		if got := squeezed(b.String()); err != nil || !strings.Contains(got, c.row) || strings.Contains(got, "can win") != c.lists {
			t.Errorf("after %q: %v\n%s", c.lines, err, &b)
		}
	}
}

func TestStartingChangesNothing(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Lines(t, exercise+"start all ; advance 100ms")
	table := func(v replay.View) (text string) {
		o := winners.At(v)
		for _, c := range o.Candidates {
			text += fmt.Sprintln(c.Candidate, c.Removals, o.Safe)
		}
		return text
	}

	want := table(run.View())
	for events := scenariotest.Lines(t, exercise).Events(); events < run.Events(); events++ {
		if got := table(run.At(events)); got != want {
			t.Fatalf("after %d events:\n%swant:\n%s", events, got, want)
		}
	}
}

func TestTornVote(t *testing.T) {
	tier.Slow(t)
	run := scenariotest.Run(t, "lessons/torn-vote")
	election := run.View().Newest(catalog.Election, "n3")
	got := answer(t, run.At(election.BornEvent()))
	if !strings.Contains(got, "A torn vote can also elect n3.") || strings.Contains(got, "safe") {
		t.Error(got)
	}

	v := run.At(election.BornEvent())
	first := cond.Safe{Machine: cond.Ref{Form: cond.EntryAt, Node: "n1", Term: 1, Index: 1}}
	if !v.Holds(cond.CanWin{Node: "n3"}) || v.Holds(first) || !strings.Contains(v.DescribeActual(first), "torn vote") {
		t.Errorf("the conditions disagree: %s; %s", v.DescribeActual(cond.CanWin{Node: "n3"}), v.DescribeActual(first))
	}
}
