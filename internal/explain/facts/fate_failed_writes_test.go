package facts_test

import (
	"reflect"
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
)

func TestFailedWrites(t *testing.T) {
	run := scenariotest.Lines(t, `cluster leader=n1
run until leader; write n1 set ok 1 wait; write n2 set refused 1 wait
cut n2 n3 > n1; write n1 set applied 1; advance 20ms
cut n1 | n2 n3; write n1 set lost 1; write n1 set retried 1 retry
advance 10s`)
	var kept facts.FailureTracker
	end := kept.Since(run.View(), 0)
	for fate, want := range map[facts.WriteFate]string{facts.AppliedAnyway: "set applied 1", facts.Lost: "set lost 1", facts.NeverStored: "set refused 1"} {
		if len(end[fate]) != 1 || end[fate][0].Command() != want {
			t.Fatalf("fate %d has %v, want %s", fate, end[fate], want)
		}
	}
	if later := kept.Since(run.View(), end[facts.NeverStored][0].Event+1); len(slices.Concat(later[:]...)) != 2 {
		t.Errorf("%d writes failed after the first one, want 2", len(slices.Concat(later[:]...)))
	}
	undecided := 0
	for n := end[facts.Lost][0].Event; n < run.Events(); n++ {
		got, want := kept.Since(run.At(n), 0), new(facts.FailureTracker).Since(run.At(n), 0)
		if undecided = max(undecided, len(got[facts.Undecided])); !reflect.DeepEqual(got, want) {
			t.Fatalf("after %d events: got %v, want %v", n, got, want)
		}
	}
	if undecided != 2 {
		t.Errorf("%d writes were undecided at once, want 2", undecided)
	}
}
