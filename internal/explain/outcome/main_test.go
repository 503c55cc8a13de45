package outcome_test

import (
	"os"
	"slices"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/explain/periods"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/window"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	tier.RelaxGC()
	os.Exit(m.Run())
}

const load = "client rate=10 set=1; advance 1s; "

// runOf runs commands on a cluster that n1 leads.
func runOf(t *testing.T, options, commands string) *replay.Timeline {
	t.Helper()
	return scenariotest.Lines(t, "cluster leader=n1 "+options+"\nrun until leader; advance 200ms; "+commands)
}

func outcomeOf(t *testing.T, end replay.View) *outcome.Outcome {
	t.Helper()
	var s health.Survey
	if err := window.Scan(t.Context(), end, func(p window.Part) error { return s.Add(t.Context(), p) }); err != nil {
		t.Fatal(err)
	}
	return &s.Outcome
}

// faultsOf returns the commands, crashes and shutdowns that an item quotes.
func faultsOf(x outcome.Item) (all []string) {
	for _, e := range slices.Concat(x.After, x.During) {
		switch {
		case e.IsPlanned:
			all = append(all, "truncate")
		case e.Kind == periods.Command:
			all = append(all, e.Text)
		case e.Kind == periods.Crash, e.Kind == periods.Stop:
			all = append(all, string(e.Kind)+" "+e.Node)
		}
	}
	return slices.Compact(all)
}
