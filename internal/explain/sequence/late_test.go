package sequence_test

import (
	"strings"
	"testing"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/sequence"
	"raftscope/internal/testing/scenariotest"
	"raftscope/sm/catalog"
)

// A message that a user holds still arrives after its sender has given up.
func TestLate(t *testing.T) {
	run := scenariotest.Lines(t, `cluster nodes=3 seed=7
run until leader n1
run until idle
hold append-rpc n1>n2 count=1
write leader set x 1 wait
transfer n3 wait
advance 600ms
release all
advance 10ms`)
	tl := run
	released := tl.Events() - 1
	for tl.Event(released).Text != "release all" {
		released--
	}
	held := tl.At(released)
	if len(held.Held()) != 1 || held.Held()[0].Machine.Now().StateName() != catalog.Failed {
		t.Fatalf("%d messages are held", len(held.Held()))
	}
	h := narrate.HeadlineOf(held, held.Held()[0].Machine)
	if want := "n1's entry 2 is still on the way to n2, which you hold."; h.Text != want {
		t.Errorf("%q, want %q", h.Text, want)
	}
	if coming := narrate.Forecast(held, 9); !strings.HasPrefix(coming[len(coming)-1].Text, "An injected fault (rule 1) is holding AppendEntries 2") {
		t.Errorf("it is not among what comes next: %v", coming)
	}
	got := text(sequence.Of(tl.View(), released, tl.Events()))
	for _, want := range []string{"n1 ──▶ n2  entry 2, sent ", "n2  rejects entry 2\n"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing in\n%s", want, got)
		}
	}
}
