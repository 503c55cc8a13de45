package truncation_test

import (
	"testing"

	"raftscope/engine/truncation"
)

func TestWarningLastsAsLongAsATransfer(t *testing.T) {
	c := start(t, "")
	c.must("transfer n2")
	const want = "Other faults may prevent this: n1 is transferring its leadership."
	if got := truncation.Warning(c.view()); got != want {
		t.Errorf("got %q", got)
	}

	c.must("advance 1s")
	if got := truncation.Warning(c.view()); got != "" {
		t.Errorf("after the transfer, got %q", got)
	}
}

func TestWarningOfAChangeThatHasLeftTheLeader(t *testing.T) {
	c := start(t, "nodes=4")
	c.must("remove n4 ; run until last n1 >= 3")
	if got := truncation.Warning(c.view()); got != "" {
		t.Errorf("while only the leader has it, got %q", got)
	}

	c.must("run until last n2 >= 3")
	if got := truncation.Warning(c.view()); got != "Other faults may prevent this: the members are changing." {
		t.Errorf("got %q", got)
	}
}
