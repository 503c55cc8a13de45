package truncation_test

import (
	"testing"

	"raftscope/internal/truncation"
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
