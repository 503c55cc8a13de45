//go:build slow

package cli

import (
	"strings"
	"testing"

	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/internal/testing/windowtest"
)

func TestSlowKnowsTheFollowerOrSaysThatItDoesNot(t *testing.T) {
	tier.Slow(t)
	path := windowtest.Save(t, scenariotest.Lines(t, `cluster leader=n1
run until leader
client rate=50 set=1
advance 5s
delay disk n2 by=900ms for=3s
delay message n1>n3 by=300ms for=3s
advance 4s`))

	lines := []string{"slow --to 6.7s", "slow --json --to 6.7s", "slow --at 6.7s", "slow --at 5s"}
	whole := printed(t, lines, path)
	windowtest.Tiny(t, 3000)
	for i, inParts := range printed(t, lines, path) {
		sameLines(t, lines[i], whole[i], inParts)
		if says := strings.Contains(inParts, "not decided which follower"); says != (lines[i] == "slow --at 6.7s") {
			t.Errorf("%s:\n%s", lines[i], inParts)
		}
	}
}

func TestDiffCountsOldWritesThatARestoreLoses(t *testing.T) {
	tier.Slow(t)
	const start = "cluster leader=n1\nrun until leader\nclient rate=20 set=1\nadvance 2s\nsnapshot n2 wait\nadvance 12s\n"
	kept := windowtest.Save(t, scenariotest.Lines(t, start+"advance 1s"))
	restored := windowtest.Save(t, scenariotest.Lines(t, start+"restore from=n2 wait\nadvance 1s"))
	diff := func() (all, writes string) {
		all = printed(t, []string{"diff"}, kept, restored)[0]
		_, writes, _ = strings.Cut(all, "\nwrites  ")
		writes, _, _ = strings.Cut(writes, "\n")
		return strings.Join(strings.Fields(all), " "), strings.Join(strings.Fields(writes), " ")
	}

	whole, want := diff()
	windowtest.Tiny(t, 3000)
	inParts, got := diff()
	if got != want || !strings.Contains(want, " lost)") {
		t.Errorf("got %q in windows, and %q as a whole", got, want)
	}
	if limit := "can show their earlier fate"; !strings.Contains(inParts, limit) || strings.Contains(whole, limit) {
		t.Errorf("only the lists of a long run are outdated:\n%s\n%s", inParts, whole)
	}
}

func TestCheckSaysIfALagMayBeOlder(t *testing.T) {
	tier.Slow(t)
	path := windowtest.Save(t, scenariotest.Lines(t, `cluster leader=n1 MaxAppendEntries=1
run until leader
client rate=50 set=1
delay disk n3 by=200ms
advance 20s`))

	const field = `"since_at_latest": true`
	if out := printed(t, []string{"check --json"}, path)[0]; !strings.Contains(out, `"lag"`) || strings.Contains(out, field) {
		t.Errorf("as a whole:\n%s", out)
	}
	windowtest.Tiny(t, 3000)
	if out := printed(t, []string{"check --json", "slow --json"}, path); !strings.Contains(out[0], field) || strings.Contains(out[1], field) {
		t.Errorf("in windows, only check forgets the start of the lag:\n%s", out[0])
	}
}

func TestWithWarnsOfAMisfitInAnySeed(t *testing.T) {
	tier.Slow(t)
	// Without the option, each node leads with some seeds. With one of these options, the first seed fits.
	later := 0
	for _, leader := range []string{"n1", "n2", "n3"} {
		_, _, errs := call(t.Context(), "run until leader\ncrash "+leader, "run", "-", "--seeds", "8", "--with", "leader="+leader)
		if strings.Count(errs, "warning") != 1 {
			t.Errorf("leader=%s: want one warning in %q", leader, errs)
		}
		if strings.Contains(errs, ": with seed ") {
			later++
		}
	}
	if later != 1 {
		t.Errorf("%d warnings name a later seed, want 1", later)
	}
}
