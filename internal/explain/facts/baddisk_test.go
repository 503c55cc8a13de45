package facts_test

import (
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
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
	} {
		v := scenariotest.Lines(t, "cluster nodes=1\nrun until leader; advance 100ms; "+c.lines+"; advance 20ms").View()
		if full, unreadable := facts.BadDisk(v, "n1"); full != c.full || unreadable != c.unreadable {
			t.Errorf("%s: got %v, %q", c.lines, full, unreadable)
		}
	}
}
