package paper_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/paper"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func notes(t *testing.T, lines string) []string {
	run := scenariotest.Lines(t, lines)
	var seen paper.SeenDifferences
	for from, to := 0, 0; from < run.Events(); from = to {
		_, to = narrate.StepBounds(run, from)
		seen.Add(run, from, to)
	}
	return seen.Lines()
}

func TestNotes(t *testing.T) {
	tier.Slow(t)
	const (
		led   = " leader=n1\nrun until leader ; advance 1s\n"
		plain = "cluster PreVoteDisabled=true"
		late  = "crash n1 ; advance 1050ms ; timeout n2 ; advance 30ms"
	)
	for name, c := range map[string]struct{ lines, want string }{
		"a transfer":        {"cluster" + led + "transfer n2 wait", ""},
		"a deaf leader":     {"cluster" + led + "cut n2 n3 > n1 ; advance 5s", "n1 stepped down because its lease"},
		"a removed node":    {plain + " nodes=4" + led + "cut n4 ; remove n4 wait ; advance 2s ; heal ; advance 3s", "refused n4, which is not in"},
		"a deposed leader":  {plain + led + "timeout n2 ; advance 500ms", "term 3 in n2's response, but kept"},
		"only heartbeats":   {plain + " quiet=off CommitTimeout=10s" + led + "timeout n2 ; advance 300ms", "n1 ignored term 3 in n2's response"},
		"a late refusal":    {plain + led + late, "n3 refused n2 because of a leader"},
		"a paused leader":   {plain + led + "freeze n1 fully ; advance 1050ms ; timeout n2 ; advance 30ms", "n3 refused n2 because of a leader"},
		"of an old log":     {plain + led + "cut n1 | n2 ; set x 1 wait ; " + late, ""},
		"of the winner":     {plain + led + "crash n1 ; advance 500ms ; restart n1 ; advance 550ms ; timeout n2 ; advance 30ms ; expect leader n2", ""},
		"no majority":       {"cluster nodes=5" + led + "crash n1 n2 n3 ; advance 6s", "stayed in term 2, because no majority granted its pre-vote"},
		"rising terms":      {plain + " nodes=5" + led + "crash n1 n2 n3 ; advance 6s", ""},
		"a forced timeout":  {"cluster ElectionTimeout=10s\ntimeout n1 ; run until leader", ""},
		"a low nextIndex":   {"cluster inflight=1" + led + "corrupt raft n1 nextIndex[n2]=1 ; advance 200ms", ""},
		"a pipeline's next": {"cluster" + led + "corrupt raft n1 nextIndex[n2]=10 ; advance 200ms", ""},
	} {
		got := notes(t, c.lines)
		if len(got) != min(len(c.want), 1) || !strings.Contains(strings.Join(got, ""), c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestCommandsShowTheirDifference(t *testing.T) {
	for _, d := range paper.Differences {
		if d.Commands == "" {
			continue
		}
		if got := notes(t, d.Commands); len(got) != 1 || !strings.Contains(got[0], `"`+d.Subject+`"`) {
			t.Errorf("%s: got %q", d.Subject, got)
		}
	}
}
