package tui

import (
	"fmt"
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar/synonym"
)

func TestNamedBreakpointsReadLikeThePrompt(t *testing.T) {
	t.Parallel()
	c := plain(t)
	for i, e := range synonym.Events {
		c.command("break " + e.Name)
		if want := fmt.Sprintf("breakpoint %d waits until %s", i+1, e.Doc); c.message() != want {
			t.Errorf("got %q, want %q", c.message(), want)
		}
	}
}

func TestHitsAreNarratedAtThePresentAndInThePast(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const (
		write = "write leader set x 1 ; continue"
		crash = "crash n2 ; continue"
	)
	for _, test := range []struct{ set, line, hit string }{
		{"break truncation", "truncate", "n2 has truncated entry 3 of term 2 from its log"},
		{"break election", crash, "becomes candidate for term 3"},
		{"break fsync", write, "entry 3 is on n2's disk"},
		{"break kind:append node:n1 state:writing", write, "n1 starts writing entry 3 to disk"},
		{"break attr:new-entries >= 1", write, "n1 stores entry 3: new-entries is 1"},
		{"break commit n1 >= 3", write, "the commit index of n1 is at least 3"},
		{"break commit n1 >= 9 or commit n3 >= 3", write, "): the commit index of n3 is at least 3"},
		{"break violation", "disk all nosync ; write leader set x 1 wait ; crash all power for=1s ; advance 8s", "): entry 3 (term 2) was acknowledged"},
		{"watch n1 term", crash, "n1's term went from 2 to 3"},
	} {
		c := plain(t).types(test.set).types(test.line)
		c.until(func() bool { return !c.running() })
		atPresent := c.message()

		c.types("goto 1.2s").types("continue")
		c.until(func() bool { return !c.running() })
		if !strings.Contains(atPresent, test.hit) || c.message() != atPresent {
			t.Errorf("%s: got %q, and in the past %q, want %q", test.set, atPresent, c.message(), test.hit)
		}
	}
}

func TestWriteInFlightNamesItsCurrentWait(t *testing.T) {
	t.Parallel()
	c := plain(t).keys("w", "enter", "s", "4")
	c.shows("in flight: n2's disk")
	c.keys("1", "s", "s", "s", "4").shows("in flight: to n1")
	c.keys("enter").shows("in flight: to n1") // among the writes of a period
}

func TestComingReleaseHasALabel(t *testing.T) {
	t.Parallel()
	c := plain(t).keys("w", "enter", "s", "s", "s", "s", "j", "j", "j", "j", "H", "s", "H", "[")
	c.matches(`next +AppendEntries 3 from n2 to n1 continues`)
}
