package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// downTo moves the cursor down until the screen has a text.
func (c *cockpit) downTo(text string) *cockpit {
	c.t.Helper()
	for i := 0; i < 20 && !strings.Contains(c.screen(), text); i++ {
		c.keys("j")
	}
	c.shows(text)
	return c
}

func TestStoryFailedWrites(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		c := liveCockpit(t, "cluster leader=n1", size[0], size[1], "run until leader")
		c.command("client rate=20 set=1; advance 2s; run until idle and logs equal; cut n2 n3 > n1; write n1 set lucky 1; advance 10ms; crash n1; advance 4s")
		c.keys("backspace").shows(liveTitle)
		c.downTo("› never stored").keys("enter").matches(`writes failed: \d+ (was|were) applied anyway`)
		c.keys("g", "enter").shows("was applied, although the client got an error", "lucky=1")
		c.keys("backspace").shows("client was told", "never stored")
		c.keys("backspace").shows("1 live", "› never stored")
		c.keys("4").shows("applied anyway", "no leader")
		c.hides("may still be applied")
		c.hides("not committed yet")
		c.keys("g").downTo("›never stored").keys("enter").shows("client was told")
		c.command("print outcomes failed")
		c.keys("/", "LUCKY", "enter").shows("/LUCKY  1 line", "set lucky 1")
	}
}

func TestTruncationShowsAnswers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		c := seven(t, size[0], size[1]).keys("X", "3", "f", "enter", "p")
		for _, view := range []string{"1", "2"} {
			for _, value := range []string{"2", "3", "4"} {
				c.keys(view).matches(`demo[= ]` + value + `.* leadership lost`)
			}
		}
	}
}
