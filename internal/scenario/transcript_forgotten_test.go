package scenario

import (
	"slices"
	"testing"

	"raftscope/replay/rules"
)

func TestForgottenChecksAreNamed(t *testing.T) {
	got := forgottenLines([]rules.Undecided{
		{Rule: rules.AnyRule, Reason: "old entries", Times: 2},
		{Rule: rules.StateMachineSafety, Reason: "a forged snapshot", Times: 1},
		{Rule: rules.ElectionSafety, Reason: "an old term", Times: 1},
	})
	if want := []string{"not decided, 2 times: old entries", "not decided, 1 time: an old term"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
