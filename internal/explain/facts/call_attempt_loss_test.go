package facts_test

import (
	"slices"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// courseOf returns the verdicts about a call, and the extents of its first attempt, each without repetitions.
func courseOf(end replay.View, write *replay.Machine) (verdicts []facts.LossVerdict, extents []facts.LossExtent) {
	run := end.Timeline()
	for n := write.BornEvent(); n < run.Events(); {
		n = run.EndOfInstant(n)
		v := run.At(n)
		call := facts.CallOf(v, write)
		p, _, _ := facts.ProgressOfCall(v, call)
		verdicts = append(verdicts, facts.VerdictOf(v, call, &p))
		extents = append(extents, facts.ExtentOf(v, v.Of(write)))
	}
	return slices.Compact(verdicts), slices.Compact(extents)
}

func TestAnAttemptIsNotTheWrite(t *testing.T) {
	tier.Slow(t)
	succeeds := []facts.LossVerdict{facts.VerdictAtRisk, facts.VerdictSafe, facts.VerdictCommitted}
	isLost := []facts.LossVerdict{facts.VerdictAtRisk, facts.VerdictNoEffect, facts.VerdictLost}
	const other = "client rate=1 set=0 get=1 calls=1 retry="

	for _, c := range []struct {
		commands string
		verdicts []facts.LossVerdict
		extent   facts.LossExtent
	}{
		{"freeze n1 for=4s; write n1 set x 1 retry", succeeds, facts.AttemptLost},
		{"freeze n1 for=4s; write n1 set x 1", isLost, facts.WriteLost},
		{"write n1 set x 1 retry; cut n1 for=4s", succeeds, facts.AttemptLost},
		{other + "off; freeze n1 for=4s; client rate=100 set=1 calls=1 retry=on", succeeds, facts.AttemptLost},
		{other + "on; freeze n1 for=4s; client rate=100 set=1 calls=1 retry=off", isLost, facts.WriteLost},
	} {
		end := after(t, "", c.commands+"; advance 6s")
		verdicts, extents := courseOf(end, end.Nth(catalog.Exec, 1).Machine)
		if want := []facts.LossExtent{facts.NothingLost, c.extent}; !slices.Equal(verdicts, c.verdicts) || !slices.Equal(extents, want) {
			t.Errorf("%s: verdicts %v and extents %v, want %v and %v", c.commands, verdicts, extents, c.verdicts, want)
		}
	}
}

func TestTheLastAttemptLosesTheWrite(t *testing.T) {
	end := after(t, "", "crash n1; crash n2; crash n3; write n1 set x 1 retry; advance 12s")
	call := facts.CallOf(end, end.LastExec().Machine)
	verdicts, _ := courseOf(end, call.Attempts[0].Machine)
	if want := []facts.LossVerdict{facts.VerdictAtRisk, facts.VerdictNeverStored}; !slices.Equal(verdicts, want) {
		t.Errorf("verdicts %v, want %v", verdicts, want)
	}

	var got []facts.LossExtent
	for _, attempt := range call.Attempts {
		got = append(got, facts.ExtentOf(end, attempt))
	}
	if want := append(slices.Repeat([]facts.LossExtent{facts.AttemptLost}, 9), facts.WriteLost); !slices.Equal(got, want) {
		t.Errorf("extents %v, want %v", got, want)
	}
}
