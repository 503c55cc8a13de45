package winners_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftscope/internal/explain/winners"
	"raftscope/internal/testing/scenariotest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// troubled returns the commands for random logs with crashes, freezes and cuts. No timer expires by itself.
func troubled(seed int) (setup string, cuts [][2]string) {
	r := rand.New(rand.NewPCG(uint64(seed), 2))
	nodes := 3 + seed%3
	var logs []string
	for _, terms := range randomLogs(r, nodes) {
		logs = append(logs, fmt.Sprintf("terms=%s term=%d", grammar.TermsText(terms), lastTerm))
	}
	setup = forged(fmt.Sprintf("PreVoteDisabled=%t", seed%2 == 0), logs...) + "start all ; advance 20ms\n"

	for _, i := range r.Perm(nodes)[:1+r.IntN(2)] {
		setup += fmt.Sprintf("%s n%d\n", []string{"crash", "crash", "freeze"}[r.IntN(3)], i+1)
	}
	for range r.IntN(nodes) {
		ends := r.Perm(nodes)
		cuts = append(cuts, [2]string{fmt.Sprint("n", ends[0]+1), fmt.Sprint("n", ends[1]+1)})
	}
	return setup, cuts
}

// after returns the commands for the cuts, and for the changes that clear some of a candidate's hurdles.
func after(cuts [][2]string, candidate string, cleared []winners.NodeHurdle) (lines string) {
	for _, ends := range cuts {
		heals := func(h winners.NodeHurdle) bool {
			return h.Needs == winners.HealCut && slices.Contains(ends[:], h.Node) && slices.Contains(ends[:], candidate)
		}
		if !slices.ContainsFunc(cleared, heals) {
			lines += "cut " + ends[0] + " > " + ends[1] + "\n"
		}
	}
	for _, h := range cleared {
		switch h.Needs {
		case winners.Return:
			lines += "restart " + h.Node + "\n"
		case winners.Thaw:
			lines += "thaw " + h.Node + "\n"
		}
	}
	return lines + "advance 20ms\n"
}

// Each node is timed out in turn. It must win after the changes that it awaits, and lose if any of them is left out.
func TestRaftAgreesUnderFaults(t *testing.T) {
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			if seed >= 3 {
				tier.FullOnly(t)
			}
			tier.Slow(t)

			setup, cuts := troubled(seed)
			for _, c := range winners.At(scenariotest.Lines(t, setup+after(cuts, "", nil)).View()).Candidates {
				check := func(cleared []winners.NodeHurdle, want bool) {
					lines := setup + after(cuts, c.Name, cleared)
					n := scenariotest.Lines(t, lines).View().Node(c.Name)
					if n.Up && !n.Frozen {
						lines += "timeout " + c.Name + "\n"
					}
					if won := scenariotest.Lines(t, lines+"advance 100ms").View().NewestLeader() == c.Name; won != want {
						t.Errorf("%s awaits %v, and has won: %t, after:\n%s", c.Name, c.Awaits, won, lines)
					}
				}

				check(c.Awaits, c.CanWin())
				for i := range c.Awaits {
					check(slices.Delete(slices.Clone(c.Awaits), i, i+1), false)
				}
			}
		})
	}
}
