package tui

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm"
)

// runFor lets a run continue for some virtual time.
func (c *cockpit) runFor(d time.Duration) {
	c.t.Helper()
	end := c.scene().End.Now() + sm.Time(d)
	c.until(func() bool { return c.scene().End.Now() >= end })
}

// wantActions checks the commands that have changed the cluster.
func (c *cockpit) wantActions(want ...string) {
	c.t.Helper()
	if got := c.actions(); !slices.Equal(got, want) {
		c.t.Fatalf("the commands are %q, expected %q", got, want)
	}
}

// Start load on the first screen, change it, stop it, and undo that.
func TestStoryLoad(t *testing.T) {
	tier.Slow(t)
	file := filepath.Join(t.TempDir(), "settings")
	c := newCockpit(t, sevenSource(t), 80, 24, withSettings(file))
	c.shows("L load")
	c.keys("L").shows("20     2 MB a minute", "2,000  80 MB a minute", "2,000 and 500 reads", "client rate=200 set=1")
	c.keys("0").shows("There is no load.")
	c.keys("2").runFor(100 * time.Millisecond)
	c.shows("running 1x  load 200/s", "space stop")
	if calls := c.at().Calls(); calls < 10 {
		t.Errorf("%d calls", calls)
	}
	c.keys("L").shows("client stop ; client rate=200 set=1")
	c.keys("4").shows("running 1x  load 25/s")
	c.keys("L", "0").hides("load 25/s")
	c.keys("space").wantActions("client rate=200 set=1", "client stop", "client rate=25 set=4 get=1", "client stop")
	c.keys("u").shows("load 25/s")
	c.saveSettings()
	if text, _ := os.ReadFile(file); len(text) > 0 {
		t.Errorf("the settings are %q", text)
	}
}

func TestLoadBeforeALeader(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 120, 36).keys("L", "1")
	c.until(func() bool { return c.at().Leader() != "" })
	c.shows("running 1x  load 20/s")
	c.keys("space")
}

// In the past, the menu is about the load of that moment, and starts a branch.
func TestLoadInThePast(t *testing.T) {
	tier.Slow(t)
	c := seven(t, 120, 36)
	c.command("advance 50ms ; client rate=7 ; client rate=30 ; advance 100ms ; client stop 1 ; advance 100ms ; client stop ; advance 100ms")
	c.hides("load 3")
	c.command("goto -150ms")
	c.shows("load 30/s")
	c.command("goto -100ms")
	c.shows("load 37/s")
	c.keys("L").shows("acting starts branch 2")
	c.keys("1").shows("running 1x  branch 2 of 2  load 20/s")
	c.keys("space").wantActions("client rate=7", "client rate=30", "client stop", "client rate=20 set=1")
}

// A client that has made all its calls is no load, and the cluster would refuse to stop it.
func TestLoadThatEndsByItself(t *testing.T) {
	c := seven(t, 120, 36)
	c.command("client rate=100 calls=3")
	c.shows("load 100/s")
	c.command("advance 2s")
	c.hides("load 100/s")
	c.keys("L", "1", "space").wantActions("client rate=100 calls=3", "client rate=20 set=1")
}

func TestLoadOnTheWallClock(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster clock=wall", 120, 36)
	c.keys("L", "1", "L", "4")
	if header := c.line(0); !strings.Contains(header, "wall clock  load 25/s") || c.running() {
		t.Errorf("the header is %q", header)
	}
}

func TestWritesOfAPeriodOnTheWallClock(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster clock=wall HeartbeatTimeout=100ms ElectionTimeout=100ms LeaderLeaseTimeout=100ms", 120, 36, "run until leader", "write leader set x 1 wait").keys("4")
	shows := func(text string) func() bool { return func() bool { return strings.Contains(c.screen(), text) } }
	c.until(shows("enter open"))
	c.keys("enter").until(shows("›set x 1"))
	c.shows("1 write waited or was answered then.")
}

func TestLoadOfCallers(t *testing.T) {
	c := seven(t, 120, 30)
	c.command("client concurrency=8 set=1")
	c.shows("load 8 callers")
	c.command("client rate=5")
	c.shows("load 5/s + 8 callers")
}

func TestSizeWithoutAValueIsRefused(t *testing.T) {
	c := seven(t, 120, 30)
	c.command("write leader set dump size=15MB")
	c.shows("the value is missing")
}

func TestLoadMenuPromisesRealTimeOnlyForADigit(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 80, 24, "run until leader")
	c.keys("L").shows("a digit runs it in real time")
	c.keys(":", "enter").shows("paused  load 200/s")
	c.keys("L", "1").shows("running 1x  load 20/s")
	c.keys("space")
}
