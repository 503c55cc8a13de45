//go:build slow

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/cli/input"
	"raftscope/internal/testing/tier"
)

// loserOfSeed1 returns a node that does not win the first election of the default cluster.
func loserOfSeed1(t *testing.T) string {
	needsEqualRuns(t)
	if status, _, _ := call(t.Context(), "run until leader; expect leader n1", "run", "-"); status == statusOK {
		return "n2"
	}
	return "n1"
}

func TestReseed(t *testing.T) {
	tier.Slow(t)
	loser := loserOfSeed1(t)
	for _, needs := range []string{"expect leader %s", "run until leader %s timeout=1s"} {
		text := "# mine\r\ncluster seed=1 # also mine\r\nrun until leader\r\n" + fmt.Sprintf(needs, loser)
		first := 2
		withSeed := func() string { return strings.Replace(text, "seed=1", fmt.Sprint("seed=", first), 1) }
		for ; first < 20; first++ {
			if status, _, _ := call(t.Context(), withSeed(), "run", "-"); status == statusOK {
				break
			}
		}
		if status, out, errs := call(t.Context(), text, "run", "--reseed", "-"); status != statusOK || out != withSeed() {
			t.Errorf("status %d, output %q, errors %q. Expected seed %d", status, out, errs, first)
		}
	}
	const own = "cluster seed=5000\nrun until leader\n"
	if status, out, errs := call(t.Context(), own, "run", "--reseed", "-"); status != statusOK || out != own || !strings.Contains(errs, "already") {
		t.Errorf("its own seed: status %d, output %q, errors %q", status, out, errs)
	}
	for text, flags := range map[string][]string{"cluster clock=wall; heal": nil, "heal": {"--verify", "2"}} {
		if status, out, errs := call(t.Context(), text, append([]string{"run", "--reseed", "-"}, flags...)...); status != statusInput || out != "" {
			t.Errorf("%s %v: status %d, output %q, errors %q", text, flags, status, out, errs)
		}
	}
}

func TestReseedFindsNone(t *testing.T) {
	tier.Slow(t)
	file, err := input.ReadScenario(input.Stdin, strings.NewReader("run until leader\nexpect leader "+loserOfSeed1(t)+"\nexpect not leader\n"))
	if err != nil {
		t.Fatal(err)
	}
	var out, errs strings.Builder
	err = reseed(t.Context(), streams{out: &out, err: &errs}, file, 12)
	if said := errs.String(); !errors.Is(err, errFailed) || out.Len() > 0 || !strings.Contains(said, "no seed up to 12") || !strings.Contains(said, `stdin:3:1: expected "not leader"`) {
		t.Errorf("got %v, output %q, errors %q", err, out.String(), said)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := reseed(ctx, streams{out: &out, err: &errs}, file, reseedMax); !errors.Is(err, context.Canceled) || out.Len() > 0 {
		t.Errorf("interrupted: got %v, output %q", err, out.String())
	}
}

func TestFirstElectionIsBlamed(t *testing.T) {
	tier.Slow(t)
	loser := loserOfSeed1(t)
	const hint = "won the first election, but line 2 passes if NODE wins it.\nAdd leader=NODE to the cluster command, or search for a seed: raftscope run --reseed -\n"
	for text, want := range map[string]string{
		"run until leader\nexpect leader NODE":                             hint,
		"run until leader\nrun until leader NODE timeout=1s":               hint,
		"run until leader\nwrite NODE set x 1 wait; expect told exec@1 ok": hint,
		"run until leader\nexpect last NODE = 99":                          "",
		"run until leader\nexpect leader":                                  "",
		"cluster leader=n3; run until leader\nexpect leader NODE":          "",
		"cluster leader=n3; crash n3; advance 5s\nexpect leader":           "no other node campaigns until n3 has won, and it is not running\n",
	} {
		_, _, errs := call(t.Context(), strings.ReplaceAll(text, "NODE", loser), "run", "-")
		if !strings.Contains(errs, strings.ReplaceAll(want, "NODE", loser)) || want == "" && errs != "" {
			t.Errorf("%q: got %q, want %q", text, errs, want)
		}
	}
}
