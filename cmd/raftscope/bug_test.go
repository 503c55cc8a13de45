package main

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/golden"
)

// Without a terminal, bug prints. The story bug.txtar shows the cockpit.
func TestBugPrints(t *testing.T) {
	var all strings.Builder
	for _, line := range []string{"bug", "bug torn-vote", "bug wrong-commit", "bug tornvote", "bug a b", "__complete bug stuck-t"} {
		status, out, errs := command(t, strings.Fields(line)...)
		fmt.Fprintf(&all, "$ raftscope %s\n%s%sexit status %d\n\n", line, out, errs, status)
	}
	golden.Same(t, "testdata/bug.golden", all.String())
}
