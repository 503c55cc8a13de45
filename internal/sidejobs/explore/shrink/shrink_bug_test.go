//go:build slow

package shrink

import (
	"errors"
	"slices"
	"testing"

	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
)

// In this scenario, another violation comes before the one by leader-overwrites.
const twoViolations = `
cluster seed=6099
run until leader
write n2 incr y x2
fail append all wrote=1 count=1
write n2 set x 2 x5
write n2 set x 3 x2 wait
run until leader
cut n2 | n1 n3
write n2 set x 4
run until violation leader-append-only
expect violation cached-last-entry
expect violation leader-append-only
`

func TestKeepsTheNamedBug(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("the race detector makes runs differ")
	}
	t.Parallel()
	for bug, want := range map[string]bool{"": false, "leader-overwrites": true} {
		r, err := Shrink(t.Context(), twoViolations, knownbugs.ViolationClass{}, Options{Bug: bug, Budget: 1})
		if err != nil || slices.Contains(r.Diagnosis.Class.Findings, "leader-overwrites") != want {
			t.Errorf("with the bug %q: got %s, %v", bug, r.Diagnosis.Class, err)
		}
	}

	if _, err := Shrink(t.Context(), twoViolations, knownbugs.ViolationClass{}, Options{Bug: "torn-vote"}); !errors.Is(err, ErrNotBroken) {
		t.Errorf("with a bug that it does not show: got %v", err)
	}
}
