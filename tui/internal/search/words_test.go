package search

import (
	"regexp"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

func TestTimesHaveUnitsAndRealOnesAreLeftOut(t *testing.T) {
	run := scenariotest.Lines(t, "cluster leader=n1 bandwidth=10Mbit\nrun until leader; write n1 set x 1 size=100KB wait")
	want := map[string]*regexp.Regexp{
		catalog.AttrReal: regexp.MustCompile(`: [a-z]+$`),
		catalog.AttrWire: regexp.MustCompile(`: wire is [0-9.]+ (ns|µs|ms)$`),
	}

	seen := map[string]bool{}
	for i := range run.Events() {
		e := run.Event(i)
		if e.Type != sm.Attributed || want[e.Key] == nil {
			continue
		}

		seen[e.Key] = true
		if got := EventWords(run, i); !want[e.Key].MatchString(got) {
			t.Errorf("got %q, want %v", got, want[e.Key])
		}
	}
	if len(seen) < len(want) {
		t.Errorf("the run only has %v", seen)
	}
}
