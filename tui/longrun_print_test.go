//go:build slow

package tui

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/inspect"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/replay/grammar"
)

func TestLongRunPrintsLikeAWholeOne(t *testing.T) {
	tier.FullOnly(t)
	whole := slowRun(t)
	long := slowCockpit(t).run()
	printed := func(run *replay.Timeline, c grammar.Print) string {
		var out strings.Builder
		if err := (inspect.Printer{View: run.View()}).Print(t.Context(), &out, c); err != nil {
			t.Errorf("%s: %v", c, err)
		}
		return out.String()
	}
	for _, c := range []grammar.Print{{What: grammar.PrintOutcomes}, {What: grammar.PrintHistory}, {What: grammar.PrintData, Node: "n2"}} {
		if got, want := printed(long, c), printed(whole, c); got != want || want == "" {
			t.Errorf("%s:\n%s", c, differingRows(got, want))
		}
	}
}

func TestLongRunExpectsAndCancels(t *testing.T) {
	tier.Slow(t)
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
