package inspector_test

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"raftscope/engine"
	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/tui/internal/pane/inspector"
)

func TestMain(m *testing.M) {
	engine.MaybeDebuggee()
	os.Exit(m.Run())
}

func TestPartsOfARetriedWriteCoverAllAttempts(t *testing.T) {
	tier.Slow(t)
	v := scenariotest.Lines(t, "cluster leader=n1\nrun until leader; advance 200ms; crash n1; write n2 set x 1 retry; advance 8s").View()
	call := facts.CallOf(v, v.Exec(1).Machine)
	sum := regexp.MustCompile(`(?s)waiting for a leader.*\n` + strconv.Itoa(len(call.Attempts)) + ` attempts +\d{4} ms`)
	for _, attempt := range call.Attempts {
		s := scene(v)
		s.Selected = attempt.ID()
		if got := draw(new(inspector.Explain), s, 61, 60); !sum.MatchString(got) {
			t.Errorf("%s lacks the time of the other attempts:\n%s", attempt.Name(), got)
		}
	}
}
