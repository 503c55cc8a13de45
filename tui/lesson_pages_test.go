package tui

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

const walkedStory = `cluster seed=7
# One.
run until leader
# Two.
step 1; step 2
expect last n1 = 99
# Three.
#
# It has two paragraphs.
step 3
`

// If a command fails or is interrupted, its page stays. The finished commands of the page do
// not run again.
func TestPageStaysAtWhatFailed(t *testing.T) {
	c, g := gatedCockpit(t, walkedStory, "step 1")
	c.shows("3 slides", "space continue")
	c.page().shows("One.", "slide 1 of 3")
	g.fail["step 2"] = errors.New("refused for once")
	c.page().shows("refused for once", "Two.", "slide 2 of 3")
	delete(g.fail, "step 2")
	c.page().shows(": no, ", "Two.") // a failed expectation does not stop the page
	wantDone(t, g, "run until leader", "step 1", "step 2", "step 2")
	c.page().shows("Three.", "It has two paragraphs.", "This was the last slide")
}

func TestPageStaysAtWhatWasInterrupted(t *testing.T) {
	c, g := gatedCockpit(t, walkedStory)
	c.page()
	g.late = true
	c.startKey(g, "space")
	c.press("esc")
	c.finish(g)
	wantDone(t, g, "run until leader", "step 1")
	c.shows("interrupted", "Two.")
	c.page().shows("Two.")
	wantDone(t, g, "run until leader", "step 1", "step 2")
}

// A page belongs to a moment: going back in time brings it back.
func TestPagesInThePast(t *testing.T) {
	c, _ := gatedCockpit(t, walkedStory, "step 1")
	c.page().page().page().shows("Three.")
	c.keys("{").shows("Two.", "PAST")
	c.keys("{").shows("One.")
	c.keys("}", "}").shows("Three.")
	c.keys("{", "end").shows("Three.")
}

// Turning back shows a page as it was at its end, with what it printed and its subject.
func TestTurnBack(t *testing.T) {
	c := newCockpit(t, scenarioSource(t, "hold-quorum"), 80, 24)
	shown := func() string { // the headline and the page
		lines := strings.Split(c.screen(), "\n")
		return strings.Join(append(lines[7:8], lines[16:23]...), "\n")
	}
	var ends []string
	for range 4 {
		c.page()
		ends = append(ends, shown())
	}
	c.shows("slide 4 of")
	for i := 2; i >= 0; i-- {
		c.keys("{")
		if got := shown(); got != ends[i] {
			t.Errorf("page %d was\n%s\nand is now\n%s", i+1, ends[i], got)
		}
	}
	c.keys("}").shows("slide 2 of")
}

// A page plays in a few seconds, however much happened.
func TestPageTime(t *testing.T) {
	tier.FullOnly(t)
	for _, page := range []string{"run until leader", "run until leader ; client rate=500 ; advance 2s"} {
		c, _ := gatedCockpit(t, "cluster seed=7\n# One.\n"+page, "step 1")
		c.keys("space")
		began, moments := c.clock.Now(), map[int]bool{}
		for ; c.running(); c.one() {
			moments[c.at().Events()] = true
		}
		const longest = pageSeconds + 1
		if took := c.clock.Now().Sub(began); took == 0 || took > longest*time.Second || len(moments) > longest*pageRate {
			t.Errorf("%s: %d steps in %v", page, len(moments), took)
		}
	}
}

// TestStepDownFits checks that the screen has room for the effect on clients when a leader
// steps down.
func TestStepDownFits(t *testing.T) {
	c := openAt(t, "lost-write", 3, 120, 36)
	if text := strings.Join(strings.Fields(c.screen()), " "); !strings.Contains(text, `leadership lost`) {
		t.Error(c.screen())
	}
}

// A page that is too long for the screen is read in parts, before the next one runs.
func TestLongPage(t *testing.T) {
	var text strings.Builder
	text.WriteString("cluster seed=7\n")
	for i := range 40 {
		fmt.Fprintf(&text, "# Paragraph %d.\n#\n", i)
	}
	c, g := gatedCockpit(t, text.String()+"step 1\n# The end.\nstep 2\n")
	c.page().shows("Paragraph 0.", "space shows the rest")
	for i := 0; strings.Contains(c.screen(), "space shows the rest") && i < 40; i++ {
		c.page()
	}
	c.shows("Paragraph 39.")
	wantDone(t, g, "step 1")
	c.page().shows("The end.")
}

// If you press space again while a page is running, you see no error, neither then nor afterwards.
func TestEagerSpace(t *testing.T) {
	c, g := gatedCockpit(t, walkedStory)
	c.startKey(g, "space")
	c.press("space")
	c.hides("still running")
	c.toggleRun()
	if !c.complains() {
		t.Error("another run begins during the page")
	}
	c.finish(g)
	c.hides("still running")
}
