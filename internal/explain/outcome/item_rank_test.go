package outcome_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/outcome"
	"raftscope/internal/testing/tier"
)

func TestOrderOfKinds(t *testing.T) {
	type kinds = []outcome.ItemKind
	for name, c := range map[string]struct {
		commands string
		want     kinds
	}{
		"healthy":                     {load, nil},
		"outage and a stuck follower": {load + "disk n3 full; advance 2s; freeze n2 for=1s; advance 3s", kinds{outcome.Stall, outcome.Stuck}},
		"one refusal and a slow disk": {load + "write n2 set x 1; advance 1s; delay append n1 by=150ms; advance 3s", kinds{outcome.Slow, outcome.Failed}},
		"many refusals and a hiccup":  {load + "delay append n1 by=60ms for=1s; advance 2s; client rate=10 set=1 node=n2; advance 2s", kinds{outcome.Failed, outcome.Slow}},
		"errors of an outage":         {load + "crash n1; advance 5s", kinds{outcome.Stall}},
		"writes that still wait":      {load + "hold fsm n1; advance 2s", kinds{outcome.Stuck, outcome.Stall}},
		"lost data and an outage":     {load + "snapshot n1 wait; hold fsm n1 for=1s; advance 2s; restore from=n1 wait", kinds{outcome.Lost, outcome.Stall}},
		"end in a truncation":         {"cut n1; write n1 set x 1; advance 5s; heal; run until logs equal", kinds{outcome.Failed}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			o := outcomeOf(t, runOf(t, "", c.commands).View())
			var got kinds
			for _, x := range o.Items {
				got = append(got, x.Kind)
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("got %v, want %v: %q", got, c.want, o.Texts())
			}
		})
	}
}

func TestLongestStallIsFirst(t *testing.T) {
	tier.Slow(t)
	o := outcomeOf(t, runOf(t, "", load+"hold fsm n1 for=1s; advance 2s; hold fsm n1 for=3s; advance 4s; hold fsm n1 for=2s; advance 3s").View())
	var got []time.Duration
	for _, x := range o.Items {
		got = append(got, time.Duration(x.To-x.From).Round(time.Second))
	}
	if want := []time.Duration{3 * time.Second, 2 * time.Second, time.Second}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

// The writes get the same error in the same instant.
func TestEachFateHasItsItem(t *testing.T) {
	o := outcomeOf(t, runOf(t, "", "cut n2 n3 > n1; write n1 set a 1; advance 20ms; cut n1; write n1 set b 1; write n1 set c 1; advance 5s").View())
	var got [][]facts.WriteFate
	for _, x := range o.Items {
		var fates []facts.WriteFate
		for _, w := range x.Writes {
			fates = append(fates, w.Fate)
		}
		if x.Kind == outcome.Failed {
			got = append(got, fates)
		}
	}
	if want := [][]facts.WriteFate{{facts.AppliedAnyway}, {facts.Lost, facts.Lost}}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v: %q", got, want, o.Texts())
	}
}
