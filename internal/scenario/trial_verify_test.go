package scenario

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/race"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

const verified = "cluster nodes=3 seed=4\nrun until leader\nwrite leader set x 1\nwrite leader incr c\nwrite leader incr c\nrun until answered\nrun until idle\nexpect logs equal"

func TestVerify(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	_, first, err := runText(t, verified, Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		again       string
		runs, equal int
	}{
		{verified, 1, 1},
		{verified, 4, 4},
		{verified + "\nstep", 3, 1},
		{verified + "\nstart n1", 2, 1}, // a run that stops is a result too
	} {
		var out strings.Builder
		all, err := Verify(t.Context(), parseText(t, c.again), first, c.runs, &out, Options{})
		want := fmt.Sprintf("= %d of %d runs are equal, digest %s\n", c.equal, c.runs, first.Digest)
		differences, ok := strings.CutSuffix(out.String(), want)
		if err != nil || !ok || all != (c.equal == c.runs) || strings.Count(differences, "differs") != c.runs-c.equal {
			t.Errorf("got %v, %v and %q, want %q", all, err, &out, want)
		}
	}
}

func TestVerifyComparesDraws(t *testing.T) {
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	_, first, err := runText(t, verified, Options{})
	if err != nil {
		t.Fatal(err)
	}
	first.Status.Draws++

	var out strings.Builder
	equal, err := Verify(t.Context(), parseText(t, verified), first, 2, &out, Options{})
	if err != nil || equal || !strings.Contains(out.String(), "run 2 differs from the first in the random numbers") {
		t.Errorf("got %v, %v and %q", equal, err, &out)
	}
}

// The first difference is found even if one run is longer.
func TestDifference(t *testing.T) {
	tier.Slow(t)
	if race.Enabled {
		t.Skip("runs are not equal under the race detector")
	}
	kept := func(text string) *replay.Timeline {
		_, v, err := runText(t, text, Options{})
		if err != nil {
			t.Fatal(err)
		}
		return v.Kept
	}
	first := kept(verified)
	for _, c := range []struct{ name, text, want string }{
		{"the same", verified, fmt.Sprintf("event %d: the end, instead of the end", first.Events()+1)},
		{"another seed", strings.Replace(verified, "seed=4", "seed=5", 1), "event "},
		{"longer", verified + "\nwrite leader set x 2", fmt.Sprintf("event %d: 1.", first.Events()+1)},
	} {
		if got := difference(t.Context(), first, kept(c.text)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: they differ at %s, want %s", c.name, got, c.want)
		}
	}
}
