package tui

import (
	"testing"
	"time"

	"raftscope/internal/grammar"
	"raftscope/internal/testing/tier"
)

func TestLongRunPrintsLikeAWholeOne(t *testing.T) {
	tier.FullOnly(t)
	whole := slowRun(t)
	long := slowCockpit(t).run()
	for _, c := range []grammar.Print{{What: grammar.PrintOutcomes}, {What: grammar.PrintHistory}, {What: grammar.PrintData, Node: "n2"}} {
		want, _ := printer{view: whole.View()}.print(t.Context(), c)
		if got, err := (printer{view: long.View()}).print(t.Context(), c); err != nil || got != want || want == "" {
			t.Errorf("%s: %v\n%s", c, err, differingRows(got, want))
		}
	}
}

func TestLongRunExpectsAndCancels(t *testing.T) {
	c := slowCockpit(t).keys("end")
	c.keys(":", "expect exec@20 done", "enter").shows("yes")
	c.keys(":", "print data n2", "enter").shows("checked against its state hash")
	c.keys("esc")
	for _, line := range []string{"expect violation linearizability", "print history"} {
		c.keys(":", line).press("enter")
		c.elapse(time.Second)
		c.shows("esc stops")
		c.keys("esc").shows("interrupted")
		c.hides("history of")
	}
}
