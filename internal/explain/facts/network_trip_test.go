//go:build slow

package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

func TestTripHasTheFateOfEachLeg(t *testing.T) {
	tier.Slow(t)
	const send = "write n1 set x 1 ; run until kind:append-rpc state:sent ; advance 100us"
	for _, c := range []struct {
		commands        string
		request, answer facts.LegFate
	}{
		{send, facts.LegInFlight, facts.LegNotLeft},
		{send + " ; advance 20ms", facts.LegArrived, facts.LegArrived},
		{"cut n1 > n3 ; " + send, facts.LegDropped, facts.LegNotLeft},
		{"cut n1 > n3 ; " + send + " ; advance 600ms", facts.LegDropped, facts.LegNotLeft},
		{send + " ; cut n3 ; advance 20ms", facts.LegDropped, facts.LegNotLeft},
		{"cut n3 > n1 ; " + send + " ; advance 20ms", facts.LegArrived, facts.LegDropped},
		{"drop append-rpc n1>n3 answers ; " + send + " ; advance 600ms", facts.LegArrived, facts.LegDropped},
		{"hold append-rpc n1>n3 ; " + send + " ; advance 600ms", facts.LegHeld, facts.LegNotLeft},
		{send + " ; crash n3 ; advance 20ms", facts.ReceiverDown, facts.LegNotLeft},
		{"crash append n3 before ; " + send + " ; advance 20ms", facts.LegArrived, facts.ReceiverCrashed},
		{send + " ; crash n1", facts.LegInFlight, facts.LegNotLeft},
		{send + " ; crash n1 ; advance 20ms", facts.LegArrived, facts.LegNotLeft},
		{"delay append-rpc n1>n3 by=700ms ; " + send + " ; advance 600ms", facts.LegInFlight, facts.LegNotLeft},
		{"delay append-rpc n1>n3 by=700ms ; " + send + " ; advance 800ms", facts.LegArrived, facts.LegNotLeft},
	} {
		v := scenariotest.Lines(t, "cluster leader=n1 retransmit=off\nrun until leader ; advance 200ms ; run until idle\n"+c.commands).View()
		request := facts.BornSince(v.Requests("n1", "n3"), v.LastExec().Born())[0]
		if got := facts.TripOf(v, v.Of(request)); got.Request.Fate != c.request || got.Answer.Fate != c.answer {
			t.Errorf("%s: got %+v, want the fates %d and %d", c.commands, got, c.request, c.answer)
		}
	}
}

// The rest of the run is the judge: what is lost stays lost, and what has arrived keeps its time.
func TestNoFateIsTakenBack(t *testing.T) {
	tier.Slow(t)
	for seed := range len(scenariotest.Mishaps) {
		seed += seed % 3 * len(scenariotest.Mishaps)
		run := scenariotest.Lines(t, scenariotest.Mishap(seed))
		for _, m := range run.View().Machines() {
			if !catalog.IsMessage(m.Kind().Model()) {
				continue
			}

			last := facts.TripOf(run.View(), run.View().Of(m))
			for at, step := m.BornEvent(), 0; at < run.Events() && step < 40; step++ {
				at = run.EndOfInstant(at)
				then := facts.TripOf(run.At(at), run.At(at).Of(m))
				if isTakenBack(then.Request, last.Request) || isTakenBack(then.Answer, last.Answer) {
					t.Errorf("seed %d: %s has %+v at event %d, but ends with %+v", seed, m.Name(), then, at, last)
					break
				}
			}
		}
	}
}

func isTakenBack(then, last facts.TripLeg) bool {
	return then.Fate.IsLost() && !last.Fate.IsLost() || then.Fate == facts.LegArrived && last != then
}
