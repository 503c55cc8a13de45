package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/testing/oracle"
	"raftscope/internal/testing/tier"
)

// The lies change the last screen of a lost write. Its reason is:
//
//	Only n2 stored entry 3. n2 was cut off. n2 stepped down, because its lease (LeaderLeaseTimeout=500ms) expired.
//	n3 became leader and stored another entry 3. When n2 heard from n3, it removed entry 3.
var plantedLies = []struct{ name, truth, lie string }{
	{"a lost entry is committed", "and stored another entry 3", "and committed entry 3"},
	{"a freeze that never was", "n2 was cut off.", "n2 was cut off. n3 was frozen."},
	{"a disk that never was full", "it removed entry 3.", "it removed entry 3. The disk became full on n1."},
	{"a copy that ends up elsewhere", "Only n2 stored entry 3.", "Entry 3 still ended up on n1."},
	{"an entry that misses its own leader", "n2 was cut off.", "n2 was cut off, so entry 3 did not reach n2."},
	{"another index", "n2 stored entry 3", "n2 stored entry 9"},
	{"a node that hears from itself", "When n2 heard", "When n3 heard"},
	{"another holder", "Only n2 stored", "Only n1 stored"},
	{"the other side of the partition", "n2 was cut off", "n1 was cut off"},
	{"another winner", "n3 became leader", "n1 became leader"},
	{"a crash that never was", "n2 was cut off.", "n2 was cut off. n1 crashed."},
	{"another cause of the step-down", "its lease (LeaderLeaseTimeout=500ms) expired", "it got a TimeoutNow request"},
}

func TestMatrixOracleRejectsLies(t *testing.T) {
	t.Parallel()
	cell := matrixCell{matrixSetup: baseSetup, Steps: 2, Faults: []string{"cut n2 | n1 n3"}}
	trial := trialOf(t, cell, playCell(t, cell).seen)
	last := len(trial.Looks) - 1
	if found := oracle.Judge(trial).Findings; len(found) > 0 {
		t.Fatalf("the true screen has %v:\n%s", found, trial.Looks[last].Screen)
	}

	for _, c := range plantedLies {
		t.Run(c.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			wrapped := regexp.MustCompile(strings.ReplaceAll(regexp.QuoteMeta(c.truth), " ", `\s+`))
			screen := wrapped.ReplaceAllLiteralString(trial.Looks[last].Screen, c.lie)
			if screen == trial.Looks[last].Screen {
				t.Fatalf("the screen lacks %q:\n%s", c.truth, screen)
			}

			forged := *trial
			forged.Looks = slices.Clone(trial.Looks)
			forged.Looks[last].Screen = screen
			isAboutReason := func(f oracle.Finding) bool { return strings.HasPrefix(f.Check, "reason has") }
			if !slices.ContainsFunc(oracle.Judge(&forged).Findings, isAboutReason) {
				t.Errorf("the oracle accepts:\n%s", screen)
			}
		})
	}
}
