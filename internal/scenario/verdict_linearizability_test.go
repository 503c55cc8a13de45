//go:build slow

package scenario

import (
	"os"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/tier"
)

func TestExpectViolationOfLinearizability(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("under the race detector Go's scheduler picks at random")
	}
	const expect = "expect violation linearizability\n"
	stale, err := os.ReadFile(repo.Root + "/testdata/scenarios/findings/late-answer.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		text, says string
		ok         bool
	}{
		{string(stale), "3 of 3 expectations met", true},
		{strings.Replace(string(stale), expect, "", 1), "NOT linearizable", false},
		{"run until leader ; write leader set x 1 wait ; " + expect, ": history of 1 call on 1 key: linearizable\n", false},
		{expect, ": no client has made a call\n", false},
	} {
		var out strings.Builder
		v, err := Run(t.Context(), parseText(t, c.text), &out, Options{})
		if err != nil || v.OK() != c.ok || !strings.Contains(out.String(), c.says) {
			t.Errorf("got %v and OK %v, expected OK %v and %q in\n%s", err, v.OK(), c.ok, c.says, &out)
		}
	}
}
