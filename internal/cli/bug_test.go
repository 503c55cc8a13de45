package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// Without a terminal, bug prints. The story bug.txtar shows the cockpit.
func TestBugPrints(t *testing.T) {
	var all strings.Builder
	for _, line := range []string{"bug", "bug torn-vote", "bug wrong-commit", "bug tornvote", "bug a b", "__complete bug stuck-t",
		"bug snapshot-loop", "bug snapshot", "bug 697", "bug Installed remote snapshot", "bug My follower installs the same snapshot again and again",
		"bug [WARN] raft: failed to get log entry: index=1", "bug snapshot weather"} {
		status, out, errs := command(t, strings.Fields(line)...)
		fmt.Fprintf(&all, "$ raftscope %s\n%s%sexit status %d\n\n", line, out, errs, status)
	}
	golden.Same(t, "testdata/bug.golden", all.String())
}

// No golden file may hold raft's source.
func TestBugSource(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	for line, want := range map[string]string{
		"bug --source torn-vote":        `^torn-vote: .*The line at fault is persistVote raft.go:.*▶ [^\n]*keyLastVoteTerm.*The nearest event.*\n  electSelf `,
		"bug --text --source hung-disk": `Repair .*▶ [^\n]*StoreLogs.*Parked on n3.*main  disk[^\n]*\n    dispatchLogs .*heartbeat n1.*caller`,
	} {
		if status, out, errs := command(t, strings.Fields(line)...); status != statusOK || !regexp.MustCompile("(?s)"+want).MatchString(out) {
			t.Errorf("%s: status %d\n%s%s", line, status, out, errs)
		}
	}
	if status, _, errs := command(t, "bug", "--source"); status != statusInput || !strings.Contains(errs, "needs the NAME") {
		t.Errorf("without a name: status %d, %s", status, errs)
	}
}
