package truncation_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/engine/truncation"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
)

func TestLastChanceOnlyNeedsACut(t *testing.T) {
	for seed := range 48 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.SlowIf(t, seed > 5)
			tier.SlowAfterFirst(t)
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			mode := []string{"", "", "", "inflight=8", "MaxAppendEntries=1"}[random.IntN(5)]
			options := fmt.Sprintf("seed=%d nodes=%d %s", seed, 3+2*(seed%3), mode)
			count := 1 + seed%4
			writes := "write n1 set x 1"
			for range count - 1 {
				writes += fmt.Sprintf(" ; advance %dus ; write n1 set x 2", 1+random.IntN(2000))
			}

			c := start(t, options)
			c.must(writes)
			written := c.view().Events()
			c.must("advance 200ms")

			own := 1 + random.IntN(count)
			v := c.view()
			chance, err := truncation.LastChance(t.Context(), v, v.Outcome(v.Exec(own).Machine).Entry)
			if err != nil || !chance.Plan.OnlyCutsLeader() {
				t.Fatalf("%s, write %d: got the plan %v, %v", options, own, chance.Plan.Commands, err)
			}

			next, _ := v.Timeline().NextVisible(chance.At.Events(), 1)
			if later, _ := truncation.PlanFor(truncation.ClusterAt(v.Timeline().At(next)), chance.Command); later.OnlyCutsLeader() {
				t.Error("a cut is still enough one step later")
			}
			if chance.At.Events() <= written {
				return
			}

			again := start(t, options)
			again.must(writes)
			for again.view().Now() < chance.At.Now() {
				again.must("step")
			}
			if err := again.session.Do(chance.Command); err != nil {
				t.Fatal(err)
			}
			if p := again.finish(); p.Fate != replay.FateTruncated || !slices.Equal(p.CutOff, []string{"n1"}) || p.Crashed != nil {
				t.Errorf("got %+v", p)
			}
		})
	}
}

func TestNoChanceDuringAnEarlierTruncation(t *testing.T) {
	c := start(t, "")
	c.must("truncate n1 wait=off")
	c.finish()
	c.must("advance 200ms")

	v := c.view()
	leader := v.Node(v.Leader())
	noOp := v.Entry(leader.Name, leader.Term, leader.Commit)
	_, err := truncation.LastChance(t.Context(), v, noOp.Machine)
	if err == nil || !strings.Contains(err.Error(), "another truncation was in progress") {
		t.Errorf("got %v", err)
	}
}
