package latency_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/latency"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

func TestWaitNamesTheDelayThatMadeIt(t *testing.T) {
	for faults, want := range map[string]string{
		"delay append n1 by=120ms; delay disk n1 by=200us":                           "on n1's disk, delayed by rule 1",
		"delay append n1 by=60ms; delay disk n1 by=60ms":                             "on n1's disk, delayed by several faults",
		"crash n3; delay append-rpc n1>n2 by=100ms; delay append-rpc n1>n2 by=200us": "delayed by rule 1",
		"crash n3; delay append-rpc n1>n2 by=100ms; duplicate append-rpc n1>n2":      "delayed by rule 1",
	} {
		v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; "+faults+"; write n1 set x 1 wait").View()
		got := latency.MainCause(latency.CallPath(v, v.Newest(catalog.Exec, "").Machine)).Sentence()
		if !strings.HasSuffix(got, want) {
			t.Errorf("%s: got %q, want it to end with %q", faults, got, want)
		}
	}
}

func TestHeldBarNamesItsHold(t *testing.T) {
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; hold append n1; delay disk n1 by=200us; write n1 set x 1; advance 10ms").View()
	if ending, why := latency.EndingOf(v, v.Newest(catalog.Append, "n1")); ending != latency.BarHeld || why != "held by rule 1" {
		t.Errorf("got %v and %q, want held by rule 1", ending, why)
	}
}
