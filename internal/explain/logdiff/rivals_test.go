package logdiff_test

import (
	"testing"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/testing/scenariotest"
)

func logsAfter(t *testing.T, lines string) *logdiff.Logs {
	var logs logdiff.Logs
	logs.Read(scenariotest.Lines(t, lines).View(), func(node string) string { return node })
	return &logs
}

func TestOnlyTwoRivalLogsAreCompared(t *testing.T) {
	const two = "cluster nodes=3 start=off\nforge n1 terms=1,1,4; forge n2 terms=1,2,2; "
	for third, want := range map[string]string{
		"forge n3 terms=1,1,3": "The logs differ from entry 2 on.",
		"forge n3 terms=1,2":   "n2's entries 2–3 differ from n1's.",
		"forge n3 terms=1,1":   "n2's entries 2–3 differ from n1's.",
	} {
		if got := logsAfter(t, two+third+"; start all; advance 100ms").Headline().Text; got != want {
			t.Errorf("after %s: got %q, want %q", third, got, want)
		}
	}
}

func TestNodeJoinsWhileItsChangeIsUncommitted(t *testing.T) {
	const (
		led   = "cluster nodes=4 voters=3 leader=n1\nrun until commit n1 = 2; run until idle; "
		asked = led + "cut n1 | n2 n3 n4; add voter n4; run until config-change@last appended; "
		other = asked + "run until commit n2 = 3 and commit n3 = 3; "
	)
	for _, c := range []struct{ lines, want string }{
		{led, "nonmember"},
		{asked, "joining"},
		{other, "joining"},
		{other + "heal; run until truncate@n1 DONE; run until commit n1 = 3; ", "nonmember"},
		{led + "add voter n4 wait; ", "follower"},
		{led + "add nonvoter n4 wait; advance 1s; remove n4 wait; ", "nonmember"},
	} {
		if got := logsAfter(t, c.lines+"advance 1ms").Find("n4").Role; got != c.want {
			t.Errorf("n4 is %s, want %s, after:\n%s", got, c.want, c.lines)
		}
	}
}
