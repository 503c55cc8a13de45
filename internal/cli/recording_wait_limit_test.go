//go:build slow

package cli

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
)

func TestWaitsSayWhatALongRunCannotDecide(t *testing.T) {
	tier.Slow(t)
	t.Setenv(window.SizeEnv, "1000")
	const short, long = "run until leader\n", "run until leader\nclient rate=50 set=1\nadvance 4s\nclient stop\n"

	for _, c := range []struct {
		before, wait string
		isUndecided  bool
	}{
		{long, "run until slow>1h timeout=10ms", true},
		{long, "run until kind:entry attr:exec = 99999 timeout=10ms", true},
		{long, "break slow>1h\nrun timeout=10ms", true},
		{long, "break slow>1h\nprint breaks", true},
		{long, "run until kind:append slow>1h timeout=10ms", false},
		{long, "run until kind:truncate timeout=10ms", false},
		{short, "run until slow>1h timeout=10ms", false},
	} {
		_, out, errs := call(t.Context(), c.before+c.wait, "run", "-")
		said := out + errs
		hasWaited := strings.Contains(said, "timed out") || strings.Contains(said, "met 0 times")
		if !hasWaited || strings.Contains(said, "Not decided for events about old entries") != c.isUndecided {
			t.Errorf("%q must be undecided: %t\n%s", c.wait, c.isUndecided, said[max(0, len(said)-600):])
		}
	}
}
