package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// Here n1 leads.
func TestBreakStopsAtTheOperationThatItNames(t *testing.T) {
	t.Parallel()
	const write, crash = "write leader set x 1", "crash n1"
	for _, test := range []struct{ words, line, waits, stops string }{
		{"disk n2", write, "n2 begins a disk operation", "append on n2: "},
		{"disk n2", "crash n1 ; timeout n2", "n2 begins a disk operation", "meta on n2: "},
		{"last-vote-cand n3", crash, "n3 begins to write the candidate of its vote", "LastVoteCand"},
		{"AppendEntries to n3", write, "a leader sends an AppendEntries to n3", "append-rpc on n1: n1>n3"},
		{"message leader>n2", write, "n1 sends a request to n2", "append-rpc on n1: n1>n2"},
		{"message n3", write, "a node sends a request, from or to n3", "append-rpc on n1: n1>n3"},
		{"pre-vote request to n1", crash, "a candidate sends a pre-vote request to n1", ">n1 term 3"},
		{"TimeoutNow to n2", "transfer n2", "a leader sends a TimeoutNow to n2", "timeout-now on n1: n1>n2"},
		{"proposal", "advance 1ms ; client rate=100 set=1", "a leader takes a proposal", "apply on n1: "},
	} {
		t.Run(test.words, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := seven(t, 120, 36).types("advance 300ms")
			if c.command("break " + test.words); c.message() != "breakpoint 1 waits until "+test.waits {
				t.Errorf("the message is %q", c.message())
			}

			c.command(test.line + " ; continue")
			stop := c.m.currentBranch().Report().Stop
			if stop == nil {
				t.Fatalf("no stop: %s", c.message())
			}
			run := c.run()
			m := run.Machine(run.Event(run.AtSeq(stop.Seq).Events() - 1).Machine)
			if got := m.Kind().Name() + " on " + m.Node() + ": " + m.Subject() + " " + m.Label(); !strings.Contains(got, test.stops) {
				t.Errorf("it stops at %q, want %q", got, test.stops)
			}
		})
	}
}

func TestListOfBreakpointsCountsStops(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36).types("advance 300ms ; break kind:append node:n3").keys("w", "enter", "f", "B")
	c.matches(`1 +on +1 +kind:append node:n3`)
	if hits := c.scene().Breaks[0].Hits; hits < 2 {
		t.Errorf("the stop has only %d hits", hits)
	}

	c.keys("esc").types("goto -100ms ; continue").keys("B").matches(`1 +on +2 +kind:append node:n3`)
}
