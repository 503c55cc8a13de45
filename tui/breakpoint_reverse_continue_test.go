package tui

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/runtest"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
)

func TestReverseContinueStopsAtThePreviousHit(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, breakpoint := range []string{"break new-leader", "watch n1 term"} {
		c := plain(t).types(breakpoint).types("kill leader").types("c")
		hit := c.at().Now()
		c.types("delete all ; sleep 2s ; " + breakpoint)
		for _, line := range []string{"rc", "reverse-continue", "rewind", "rev c"} {
			c.keys("end").types(line).says("breakpoint 2")
			if got := c.at().Now(); got != hit {
				t.Errorf("%s, %s: at %d, want %d", breakpoint, line, got, hit)
			}
		}
	}
}

func TestReverseContinueLeavesTheHitThatStoppedTheCluster(t *testing.T) {
	t.Parallel()
	c := plain(t).types("break election").types("kill leader").types("c")
	crash := c.run().View().Now()
	c.types("rc").says("breakpoint 1")
	if c.at().Node("n2").Term > 2 || c.at().Now() == crash {
		t.Errorf("this is not the first election:\n%s", c.screen())
	}
}

func TestReverseContinueWithoutAHitGoesToTheBeginning(t *testing.T) {
	t.Parallel()
	c := plain(t).types("rewind")
	c.says("no breakpoint is enabled")
	c.keys("end").types("break truncate ; rc").says("no breakpoint was met earlier")
	if c.isFine(); c.at().Events() != 0 {
		t.Errorf("it has stopped after event %d", c.at().Events())
	}
}

func TestReverseContinueVisitsTheHitsOfContinue(t *testing.T) {
	tier.FullOnly(t)
	t.Parallel()
	whole := faultyRun(t)
	for name, c := range map[string]*cockpit{"whole": newCockpit(t, runSource(whole), 140, 40), "long": longCockpit(t, whole)} {
		c.keys("home").types("break snapshot ; watch n1 role")
		var forward, back []sm.Time
		for c.types("c"); !c.complains(); c.types("c") {
			forward = append(forward, c.at().Now())
		}
		for c.types("rc"); c.at().Events() > 0 && len(back) <= len(forward); c.types("rc") {
			back = append(back, c.at().Now())
		}

		slices.Reverse(back)
		if len(forward) < 5 || !slices.Equal(back, forward) {
			t.Errorf("%s: rc stops at %v, and c at %v", name, back, forward)
		}
	}
}

// hitScreen returns what must be equal at a hit: the moment, the message, the selection and the subject's pane.
func (c *cockpit) hitScreen() string {
	c.screen() // the layout comes from drawing
	text := fmt.Sprintf("%v: %s\nsubject %d, selected %d\n", c.at().Now(), c.message(), c.scene().Subject, c.scene().Selected)

	panes := []grid.Rect{c.layout().headline}
	if !facts.IsKind(c.subject(), catalog.Node) { // in a long run, a node only lists and counts the operations that are loaded
		panes = append(panes, c.layout().subject)
	}
	for _, r := range panes {
		for y := range r.H {
			text += c.line(r.Y+y) + "\n"
		}
	}
	return text
}

// The cluster's own stops are the reference. From either side, the debugger must find each of them once, and show the same.
func TestAHitLooksTheSameFromEveryDirection(t *testing.T) {
	for i, breakpoints := range []string{
		"break election", "break new-leader", "break commit", "break truncate", "watch n2 term", "watch n3 commit",
		"break kind:append", "break kind:vote-rpc", "break kind:exec", "break kind:node", "break not leader", "break fate exec@last applied",
		"break kind:exec ; watch n2 role ; break commit",
	} {
		t.Run(breakpoints, func(t *testing.T) {
			tier.Slow(t)
			tier.QuickIf(t, i == 0 || i == 5) // the second keeps an old subject while a new window begins
			runtest.Compare(t, func(s *runtest.Session) {
				c := liveCockpit(s.T, fmt.Sprintf("cluster seed=%d leader=n1", i), 80, 50,
					"run until leader", "client rate=20 set=1", "advance 1500ms", "client stop", "advance 3s")
				start := c.at().Events()
				hits := liveHits(c.types(breakpoints))
				s.Sees(strings.Join(hits, ""))
				if long := window.RunOf(c.run()).Long(); long != s.InWindows || len(hits) == 0 {
					s.Fatalf("there are %d hits, and the run is long: %t", len(hits), long)
				}

				c.types("save " + ownFile)
				revisitHits(c, start, hits)

				replayed := newCockpit(s.T, openedSource(s.T, runtest.Replayed, ownFile), 80, 50)
				revisitHits(replayed, start, hits)
			})
		})
	}
}

// liveHits runs writes, a truncation and a restart, and returns the screen of each stop.
func liveHits(c *cockpit) (hits []string) {
	stops := func(line string) bool {
		isHit := strings.HasPrefix(c.types(line).message(), "breakpoint ")
		if isHit {
			hits = append(hits, c.hitScreen())
		}
		return isHit
	}

	for _, lines := range [][]string{
		{"write n1 set x 1"}, {"cut n1 | n2 n3", "write n1 set x 2"}, {"heal"}, {"crash n2"}, {"restart n2"}, {"write leader set x 3"},
	} {
		for _, line := range lines {
			stops(line)
		}
		for stops("run timeout=4s") {
		}
	}
	return hits
}

// revisitHits goes back through all hits after the event start, and then forward again.
func revisitHits(c *cockpit, start int, hits []string) {
	c.t.Helper()
	visit := func(line string, i int) {
		c.t.Helper()
		if got := c.types(line).hitScreen(); got != hits[i] {
			c.t.Fatalf("%s to hit %d of %d shows:\n%s\nThe cluster stopped with:\n%s", line, i+1, len(hits), got, hits[i])
		}
	}

	c.keys("end")
	for i := range slices.Backward(hits) {
		visit("rc", i)
	}
	if c.types("rc").at().Events() > start {
		c.t.Fatalf("rc finds another hit:\n%s", c.screen())
	}

	for i := range hits {
		visit("c", i)
	}
	c.types("c").says("no breakpoint was met")
}
