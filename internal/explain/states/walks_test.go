package states_test

import (
	"slices"
	"testing"

	"raftscope/internal/explain/states"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/timelinetest"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// eachMoment calls check after each event of random walks through all kinds, with the steps so far.
func eachMoment(t *testing.T, check func(sm.KindSpec, []timelinetest.Step, replay.View)) {
	for _, kind := range timelinetest.AllKinds() {
		for seed := range uint64(40) {
			walk := timelinetest.RandomWalk(kind, seed)
			tl := timelinetest.Walked(t, kind, walk)
			for events := 1; events <= tl.Events(); events++ {
				check(kind, walk[:min(events, len(walk))], tl.At(events))
			}
		}
	}
}

func TestVisitsAreTheWalk(t *testing.T) {
	tier.Slow(t)
	eachMoment(t, func(kind sm.KindSpec, walk []timelinetest.Step, v replay.View) {
		var want []states.Visit
		for i, step := range walk {
			flags := kind.States[step.State].Flags
			visit := states.Visit{
				State: step.State, From: step.At, To: v.Now(),
				Failed: i > 0 && flags&sm.Failure != 0, Rests: flags&sm.Final != 0, Last: i == len(walk)-1,
			}
			if !visit.Last {
				visit.To = walk[i+1].At
				visit.Rests = visit.Rests && kind.States[walk[i+1].State].Flags&sm.Final != 0
			} else if visit.Rests {
				visit.To = step.At
			}
			want = append(want, visit)
		}

		if got := slices.Collect(states.Visits(v, v.Machine(timelinetest.Walker))); !slices.Equal(got, want) {
			t.Fatalf("%s has the visits\n%+v, expected\n%+v", kind.Name, got, want)
		}
	})
}

func TestOnwardHasOnlyAllowedMoves(t *testing.T) {
	tier.Slow(t)
	eachMoment(t, func(kind sm.KindSpec, walk []timelinetest.Step, v replay.View) {
		from := kind.States[walk[len(walk)-1].State]
		for _, state := range states.Onward(v.Machine(timelinetest.Walker)) {
			to := kind.States[state]
			if !slices.Contains(from.Next, to.Name) || from.Flags&to.Flags&sm.Final != 0 || to.Flags&sm.Failure != 0 {
				t.Fatalf("%s goes on from %s to %s", kind.Name, from.Name, to.Name)
			}
			from = to
		}
	})
}

func TestOnwardFromBirth(t *testing.T) {
	for kind, want := range map[*sm.Kind][]string{
		catalog.Entry: {"stored", "committed", "applying", "applied"},
		catalog.Apply: {"appending", "replicating", "committed", "done"},
		catalog.Node:  nil,
	} {
		m := timelinetest.Walked(t, kind.Spec(), []timelinetest.Step{{}}).View().Machine(timelinetest.Walker)
		var got []string
		for _, state := range states.Onward(m) {
			got = append(got, states.Name(m.Kind(), state))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s goes on to %v, expected %v", kind.Name(), got, want)
		}
	}
}
