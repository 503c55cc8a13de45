package tui

import (
	"strings"
	"testing"
	"time"

	"raftscope/internal/explain/facts"
	"raftscope/internal/testing/tier"
	"raftscope/replay/window"
	"raftscope/sm"
)

// endOfRun is all that a later command depends on.
type endOfRun struct {
	events int
	at     sm.Time
	digest sm.Digest
}

func (c *cockpit) endOfRun() endOfRun {
	c.t.Helper()
	end := c.scene().End
	digest, err := window.Digest(c.t.Context(), end)
	if err != nil {
		c.t.Fatal(err)
	}
	return endOfRun{end.Events(), end.Now(), digest}
}

// The twin never presses the keys, and both must have the same future.
func TestWaitThatMissesLeavesNothing(t *testing.T) {
	t.Parallel()
	const (
		written = "write leader set x 1 wait ; advance 300ms"
		held    = "hold append n1 ; write leader set x 1 ; advance 300ms"
		noEvent = "the clock stays: nothing that matters happens within "
	)
	for _, test := range []struct{ name, before, keys, says string }{
		{"idle", written, "e", noEvent + "30 s. To run anyway, press space"},
		{"step", written, "s s s", "the clock stays: only heartbeats follow within 20 s. To run anyway, press space"},
		{"breakpoint", written + " ; break election", "e s e", noEvent},
		{"no sync", "disk all nosync ; " + written, "s e", noEvent},
		{"frozen follower", "freeze n2 ; " + written, "e", noEvent},
		{"cut-off follower", "cut n2 ; " + written + " ; advance 3s", "e", noEvent},
		{"held disk", held, "f", "the clock stays: set x 1 does not finish within 30 s. To see the faults, press x"},
		{"held disk, one move", held, "S", "the clock stays: set x 1 does not change within 30 s"},
		{"load", "client rate=50 ; advance 300ms", "e", noEvent},
	} {
		t.Run(test.name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c, twin := seven(t, 120, 36).types(test.before), seven(t, 120, 36).types(test.before)
			before := c.endOfRun()

			c.keys(strings.Fields(test.keys)...)
			if !strings.HasPrefix(c.message(), test.says) || c.endOfRun() != before || c.branchNumber() != 1 {
				t.Fatalf("%q on branch %d at %v, want %q at %v", c.message(), c.branchNumber(), c.endOfRun(), test.says, before)
			}

			const later = "write leader set y 2 ; advance 50ms ; crash all power for=1s ; advance 4s"
			if got, want := c.types(later).endOfRun(), twin.types(later).endOfRun(); got != want {
				t.Errorf("the run continues to %v, want %v", got, want)
			}
		})
	}
}

func TestMissNamesTheRowAndTheWayToTheWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := plain(t).presses("w enter s s s s s j j j j j j j")
	row := c.selected()
	if !facts.IsDisk(row) || !row.Open() || row.Node() == c.subject().Node() {
		t.Fatalf("expected a follower's disk write in flight:\n%s", c.screen())
	}

	want := `the clock stays: the row "disk write" of ` + row.Node() + " does not finish within 30 s, because it is held. " +
		"To finish set x 1 instead, select the top row: press g, then f"
	if c.keys("H", "f"); c.message() != want {
		t.Errorf("got %q, want %q", c.message(), want)
	}
	c.keys("g", "f").matches(`set x 1 is committed.*client +ok`)

	if c.presses("j j j j j j j f"); c.selected().Machine != row.Machine || !strings.HasSuffix(c.message(), "it is held. To see the faults, press x") {
		t.Errorf("after the write has finished:\n%s", c.screen())
	}
}

func TestWaitOutlastsWhatIsDue(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		cluster, before, key string
		least                time.Duration
	}{
		{"cluster seed=7 HeartbeatTimeout=20s ElectionTimeout=20s", "advance 1s ; crash leader ; advance 15s", "e", 2 * time.Second},
		{"cluster seed=7", "hold append n1 for=50s ; write leader set x 1", "f", 50 * time.Second},
		{"cluster seed=7", "crash n2 ; write leader set x 1 ; advance 35s", "s", 2 * time.Second},
	} {
		c := liveCockpit(t, test.cluster, 120, 36, "run until leader timeout=5m").types(test.before)
		before := c.endOfRun()
		c.keys(test.key)
		if passed := time.Duration(c.endOfRun().at - before.at); passed < test.least || strings.Contains(c.message(), " within ") {
			t.Errorf("%s after %s: %s passed, and the message is %q", test.key, test.before, passed, c.message())
		}
	}
}

func TestUndoAndRedoIgnoreAMiss(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("write leader set x 1 wait ; advance 300ms").types("write leader set y 2 wait ; advance 300ms")
	written := c.endOfRun()
	c.keys("e", "u").says("undid write leader set y 2")

	c.keys("e").says("the clock stays")
	if c.types("redo").endOfRun() != written {
		t.Errorf("redo leads to %v, want %v", c.endOfRun(), written)
	}
}

func TestMissReturnsToThePast(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("hold append n1 ; write leader set x 1 ; advance 300ms ; goto -100ms")
	before := c.at().Now()
	c.keys("f").says("the clock stays: set x 1 does not finish")
	if now := c.at().Now(); now != before {
		t.Errorf("the clock shows %v, want %v", now, before)
	}
}

func TestTypedWaitSpendsItsTime(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36)
	before := c.endOfRun().at
	c.command("run until leader n2 timeout=3s")
	if passed := time.Duration(c.endOfRun().at - before); passed != 3*time.Second {
		t.Errorf("%s passed", passed)
	}
}

// A new breakpoint can end a wait that has missed before. The hits of a wait that misses never happened.
func TestMissAndBreakpoints(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("client rate=5 set=1 ; advance 300ms ; break write ignore=1000")
	c.keys("e").says("the clock stays")
	if b := c.scene().Breaks[0]; b.Hits != 0 || b.Ignore != 1000 {
		t.Errorf("after a miss: %+v", b)
	}

	c.types("break write ignore=2").keys("e").says("breakpoint 2")
	if all := c.scene().Breaks; all[0].Ignore != 997 || all[0].Stops != 0 || all[1].Hits != 3 || all[1].Stops != 1 {
		t.Errorf("after the third write: %+v", all)
	}
}
