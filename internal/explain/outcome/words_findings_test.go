package outcome_test

import (
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/health"
	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
	"raftscope/replay"
)

const (
	emptiedLog = "crash n3; write n1 add n 1 x5 wait; snapshot n1 wait; duplicate install-rpc n1>n3 by=1s count=1; restart n3; " +
		"run until applied n3 >= 7; cut n2; write n1 set a 1 wait; advance 1500ms"
	written = "; write n1 set x 1; advance 5s"
)

func TestLeadSaysEachFactOnce(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct{ options, commands, want string }{
		{"", "corrupt raft n1 startIndex=100" + written, "startIndex|a majority has entry 100"},
		{"", "corrupt raft n2 commitIndex=100" + written, "commitIndex|n2's FSM is 1 entry behind|entry 101"},
		{"inflight=1", "corrupt raft n1 nextIndex[n2]=10" + written + "; advance 15s", "nextIndex|in vain for entry 9"},
		{"", "corrupt raft n2 lastLogTerm=7; advance 1ms", "lastLogTerm"},
		{"", "fail fsm followers" + written, "n2 and n3 has diverged|made n2 fail|made n3 fail"},
		{"", "fail fsm n2; cut n2 n3 > n1" + written, "n2's data has diverged|set x 1 failed|cut n2 n3"},
		{"TrailingLogs=1 log-store=monotonic", emptiedLog, "entry 8 (term 2) was acknowledged, but n3"},
	} {
		run := scenariotest.Breaking(t, "cluster leader=n1 "+c.options+"\nrun until leader; advance 200ms; "+c.commands)
		for _, end := range []replay.View{run.View(), windowtest.Roll(t, run, run.Events()/3, nil).Newest().View()} {
			lead := outcomeOf(t, end).Lead()
			for fact := range strings.SplitSeq(c.want, "|") {
				if strings.Count(lead, fact) != 1 {
					t.Errorf("after %s, want %q once in %q", c.commands, fact, lead)
				}
			}
		}
	}
}

func TestFindingsOnlyCiteTheirOwnRules(t *testing.T) {
	v := runOf(t, "", "delay fsm n1 by=200us; hold append n2; fail fsm n3"+written).View()
	if got := health.StateAt(v).Wrong(v).Rules(v); !slices.Equal(got, latency.RuleLegend{2, 3}) {
		t.Errorf("got the rules %v, want 2 and 3", got)
	}
}
