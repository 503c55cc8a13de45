package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
)

func TestBadDiskOfANodeThatIsDown(t *testing.T) {
	for _, c := range []struct {
		lines      string
		full       bool
		unreadable string
	}{
		{"disk n1 full for=10ms; crash n1", false, ""},
		{"disk n1 full; disk n1 unreadable 1 for=10ms; disk n1 unreadable 2; crash n1", true, "2"},
		{"crash n1; disk n1 full", true, ""},
		{"disk n1 nosync for=10ms; disk n1 full; crash n1", true, ""},
	} {
		v := scenariotest.Lines(t, "cluster nodes=1\nrun until leader; advance 100ms; "+c.lines+"; advance 20ms").View()
		if full, unreadable := facts.BadDisk(v, "n1"); full != c.full || unreadable != c.unreadable {
			t.Errorf("%s: got %v, %q", c.lines, full, unreadable)
		}
	}
}

func TestFailsOnlyGrowth(t *testing.T) {
	tier.Slow(t)
	for lines, want := range map[string]bool{
		"disk n1 full":                                              false,
		"disk n1 full only=growth":                                  true,
		"disk n1 full only=growth for=10ms":                         false,
		"crash n1; disk n1 full only=growth":                        true,
		"disk n1 full only=growth; restart n1":                      true,
		"disk n1 full only=growth; disk n1 heal; disk n1 full":      false,
		"disk n1 full; disk n1 heal full; disk n1 full only=growth": true,
	} {
		v := scenariotest.Lines(t, "cluster nodes=1\nrun until leader; advance 100ms; "+lines+"; advance 20ms").View()
		if got := facts.FailsOnlyGrowth(v, "n1"); got != want {
			t.Errorf("%s: got %v", lines, got)
		}
	}
}
