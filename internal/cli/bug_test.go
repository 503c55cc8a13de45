package cli

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/golden"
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
