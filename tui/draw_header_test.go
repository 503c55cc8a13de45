package tui

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/memory"
	"raftscope/internal/testing/tier"
	"raftscope/recorder/wire"
)

// TestHeaderLeavesRoom checks that the header always shows the moment and the state, even with
// long names and many errors. Errors have priority over names.
func TestHeaderLeavesRoom(t *testing.T) {
	tier.Slow(t)
	whole, err := os.ReadFile(recordedTruncation(t))
	if err != nil {
		t.Fatal(err)
	}
	frame := bytes.LastIndex(whole, []byte(wire.FrameMagic))
	for what, data := range map[string][]byte{
		"not closed properly":  whole[:bytes.LastIndex(whole[:frame], []byte(wire.FrameMagic))],
		"cut off before event": whole[:bytes.LastIndex(whole[:frame], []byte(wire.FrameMagic))-10],
	} {
		for _, name := range []string{"a", strings.Repeat("long-", 30), strings.Repeat("日本", 40)} {
			path := filepath.Join(t.TempDir(), name+".rsc")
			if err := os.WriteFile(path, data, 0o600); err != nil {
				t.Fatal(err)
			}
			c := replayCockpit(t, path, 120, 24).keys("end")
			for _, w := range []int{60, 66, 80, 120, 200} {
				c.tell(tea.WindowSizeMsg{Width: w, Height: 24})
				c.wholeFrame()
				if line := c.line(0); !strings.HasPrefix(line, " "+seconds(c.at().Now())+"  recording  "+what[:6]) {
					t.Errorf("%d columns: %q, expected the time and %q", w, line, what)
				}
			}
		}
	}
}

// The header warns when a run takes more than half of the memory that was available.
func TestMemoryWarning(t *testing.T) {
	c := seven(t, 120, 36)
	c.hides("of memory")
	c.setMemory(memory.Limit{Used: 3 << 30, Left: 2 << 30})
	c.shows("uses 3.0 GiB of memory")
}

// Next to the name of a branch, the views of a narrow screen stay apart.
func TestViewsStayApart(t *testing.T) {
	c := seven(t, 90, 24).keys("w", "enter", "f", "u")
	c.shows("branch 2   ", "1 tree  2 logs  3 messages")
	c.tell(tea.WindowSizeMsg{Width: 69, Height: 24})
	c.shows("branch 2  ", "2 logs  3 messages  4  5")
}

// The header and the timeline round the end of the run in the same way.
func TestOneEnd(t *testing.T) {
	c := seven(t, 120, 36)
	for range 3 {
		c.keys("end").command("advance 4ms")
		c.keys("home")
		words := strings.Fields(c.line(1))
		c.shows("end returns to " + words[len(words)-2] + " s")
	}
	c.tell(tea.WindowSizeMsg{Width: 60, Height: 24})
	c.hides("end returns") // there is only room for a part of it
}

// If the cluster does not answer, another esc does not help.
func TestHeaderWhileStopping(t *testing.T) {
	t.Parallel()
	c, g := gatedCockpit(t, "")
	c.start(g, "advance 1h")
	c.press("esc")
	if got := c.elapse(time.Minute).line(0); !strings.Contains(got, "stopping") {
		t.Errorf("the header says %q after esc", got)
	}
	c.finish(g)
}
