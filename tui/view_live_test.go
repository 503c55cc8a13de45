package tui

import (
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/testing/servertest"
	"raftscope/internal/testing/tier"
	"raftscope/replay"
	"raftscope/sm"
)

// markedWrite finds the command in the row of the cursor.
const markedWrite = `›.* (set k\d+ c1-\d+)`

const liveTitle = "slowest in 30 s"

// underLoad returns a cockpit that has watched n1 lead under load for two seconds.
func underLoad(t *testing.T, w, h int) *cockpit {
	c := seven(t, w, h)
	c.keys("w", "enter", "f").hides(liveTitle)
	c.command("client rate=40 set=1")
	c.shows(liveTitle, "1 live")
	c.command("advance 2s")
	return c
}

// figuresAsWords returns what the headline must say about the figures next to the charts.
func (c *cockpit) figuresAsWords() string {
	c.t.Helper()
	rate, median, inFlight := c.matches(`ok/s +(\d+)`), c.matches(`p50 +([\d.]+ ms)`), c.matches(`\n in flight +([\d.]+)`)
	return rate + " writes a second succeeded (median " + median + ", " + inFlight + " in flight)."
}

func TestStoryWatchLoad(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 80, 24)
	c.shows("In the last 2 s, ", "0 failed in 30 s", "disk busy", "in flight", "◆ The cluster gets a load of 40 writes a second", "space run")
	c.hides("Nothing new.")
	c.says(c.figuresAsWords())

	newest := c.matches(markedWrite)
	c.command("advance 200ms")
	stopped := c.keys("k").matches(markedWrite)
	c.command("advance 500ms")
	c.matches(`›.* ` + stopped)
	c.shows("slowest (frozen)", "G follows again", "enter open")
	c.hides(liveTitle)
	if now := c.keys("G").matches(markedWrite); now == stopped || now == newest {
		t.Errorf("the cursor has stayed on %s", now)
	}

	c.keys("backspace").shows(liveTitle, "+ - pace", "L load")
	c.keys("p").hides(liveTitle, "+ - pace")
	c.keys("backspace").shows(liveTitle)
	c.keys("backspace").shows(liveTitle)
	c.keys("w", "enter").shows("›n1  set x", "backspace up")
	c.keys("backspace").shows(liveTitle)
	c.command("client stop")
	c.shows(liveTitle)
	c.keys("p").hides(liveTitle)
	c.command("client rate=40 calls=5")
	c.shows(liveTitle)
	c.command("advance 1s")
	c.shows(liveTitle)
	c.hides("sends its next request")
	if n := c.at().RunningClients(); n != 0 {
		t.Errorf("%d clients are running after the last call", n)
	}
}

func TestStorySlowDisk(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36)
	c.command("delay disk n3 by=60ms ; advance 3s")
	c.matches(`median \d\.\d+ ms`)
	c.matches(`n3 +follower +term \d( +\d+){4} `) // the last number is how far it is behind
	c.hides("Writes waited for")
	c.matches(`n3 +follower .* (9\d|100) % .* ◆ slow disk`)
	c.command("delay disk n1 by=30ms ; advance 3s")
	c.says("In the last 3 s, " + c.figuresAsWords() + " Writes waited for n1's disk (")
	c.shows("main wait: n1's")
	c.matches(`─ .*rule 2: delay disk n1 by=30ms ─`)
}

// The write meets the disk three times: in the pipeline, in the follower's queue, and with its own entry.
func TestStorySlowDiskInMajority(t *testing.T) {
	tier.FullOnly(t)
	c := underLoad(t, 120, 36)
	c.command("client rate=160 set=1 ; delay disk n3 by=20ms ; advance 2500ms")
	c.matches(`n3 +follower +term \d( +\d+){4} `)
	c.command("crash n2 ; advance 1s")
	c.keys("g").matches(`›.* set .*n3's disk, delayed by rule 1`)
	c.keys("enter").matches(`it spent [\d.]+ ms on n3's disk`)
	c.says("n2 crashed. Disk operations on n3 were delayed by 20.0 ms.")
	c.keys("i").shows("more lines, press j")
	c.keys("G").hides("more lines, press j")
}

// Until the user sets a pace, load plays in real time, and a single write in steps.
func TestPaceSuitsLoad(t *testing.T) {
	tier.Slow(t)
	run := startSession(t, "cluster seed=1", "run until leader", "advance 1s", "client rate=20 set=1", "advance 2s").Timeline()
	c := newCockpit(t, runSource(run), 120, 36)
	c.keys("home", "space").shows("playing 1x")
	c.keys("space", "end").shows(liveTitle)
	c.keys("t", "-1s", "enter", "g", "enter", "space").shows("playing 1x") // the write has ended
	c.keys("+", "space", "R").shows("playing 4/s")
	c.keys("+").shows("playing 16/s")
	c.keys("space", "home", "space").shows("playing 2x")
}

func TestStoryCrashUnderLoad(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36)
	c.keys("x", "c")
	c.command("advance 700ms")
	c.matches(`No write has succeeded for 7\d\d ms\.\s+There is no leader\.`)
	c.matches(`ok/s +0 `)
	c.command("advance 5s")
	c.shows(liveTitle, "✗", "n1 crashes", "leads in term 3")
	c.says(c.figuresAsWords())
	c.matches(`never stored +` + c.matches(`(\d+) failed in 30 s`))
	c.hides("no leader")

	c.command("goto -5.8s") // the past knows nothing of it
	c.shows("writes a second succeeded", "0 failed in 30 s")
	c.hides("crash")
}

func TestStoryOpenSlowestWrite(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36)
	c.command("delay append n1 by=80ms count=1 ; advance 3s")
	took := c.matches(liveTitle + ` +(\d\d\.\d ms)`)
	write := c.keys("g").matches(`›.* ` + took + ` +(set k\d+ c1-\d+) .*n1's disk`)
	present := c.at().Now()
	c.keys("enter").shows("paused", write+" is committed", "It took "+took, "n1's disk, delayed by rule 1", "backspace live")
	if now := c.at().Now(); now != present {
		t.Errorf("enter has moved the clock from %v to %v", present, now)
	}
	c.keys("backspace").shows("1 live")
	c.matches(`›.* ` + write)
	if now := c.at().Now(); now != present {
		t.Errorf("backspace returned to %v instead of %v", now, present)
	}

	c.keys("space", "enter").shows("paused", "1 tree")
	c.keys("space").shows("1 live", "running 1x")
	c.keys("space")
}

// While the clock runs, the figures wait for their time. When it stops, they are those of the moment.
func TestFiguresAreCalm(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36)
	figures := func() replay.View { return c.scene().Traffic.View }
	c.command("goto -1500ms")
	first, began := figures(), c.clock.Now()
	c.keys("space").until(func() bool { return figures() != first })
	if took := c.clock.Now().Sub(began); took < figuresEvery || took > figuresEvery+sliceEvery {
		t.Errorf("the figures changed after %v, expected %v", took, figuresEvery)
	}
	c.until(func() bool { return c.at() != figures() })
	c.elapse(figuresEvery) // the next ones are now taken in the background
	c.press("space", "[", "[")
	if c.settle(); figures() != c.at() {
		t.Error("the figures of a paused run are old")
	}
	if c.press("["); figures() != c.at() {
		t.Error("a step has left its figures to the background")
	}
}

// No key waits while many writes are traced, and meanwhile the screen has no figures of another time.
func TestJumpTracesInTheBackground(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, runSource(loadedRun(t, 200, "advance 3s")), 120, 36).keys("home")
	work := c.pressWithoutWork("end")
	c.shows("Adding up the writes.")
	c.hides("ok/s", " %")
	c.resume(work).says("In the last 3 s, " + c.figuresAsWords())
}

func TestStuckFollowsTheOutage(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 80, 24)
	c.command("hold append n1 ; advance 3s")
	wrong := c.scene().Traffic.Wrong
	if len(wrong) == 0 {
		t.Fatalf("%q is wrong:\n%s", wrong.Texts(), c.screen())
	}
	c.says("✗ No write has succeeded for 3 s. " + wrong[0].Text)
}

func TestSnapshotInTransitFollowsThePresent(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster leader=n1 bandwidth=1Gbit snapshot-size=10GB TrailingLogs=2", 120, 36, "run until leader")
	c.command("crash n3; write n1 set a 1 x10 wait; snapshot n1 wait; advance 1s; restart n3; client rate=5 set=1; advance 12s")
	c.matches(`in flight\)\.\s+n3 is receiving n1's snapshot: [\d.]+ [MG]B of 10 GB`)
}

// Real servers do not record the requests that they refuse, so the gap is only a time without a leader.
func TestWatchRealServers(t *testing.T) {
	paths := servertest.Record(t, servertest.Options{}, func(c *servertest.Cluster) {
		write := func() {
			for range 15 {
				c.Write(2, 1)
				c.Sleep(100 * time.Millisecond)
			}
		}
		write()
		c.Leader().Stop()
		c.Sleep(time.Second)
		write()
	})
	src := runSource(servertest.Join(t, paths...))
	src.Follow = true
	c := newCockpit(t, src, 120, 36)
	last := c.at().LastExec()
	c.jump(c.run().AtTime(last.Born() + sm.Time(50*time.Millisecond)).Events())
	c.tell(tea.WindowSizeMsg{Width: 120, Height: 36})
	c.shows(liveTitle, "disk busy")
	c.says(c.figuresAsWords())
	c.hides("no leader")

	c.keys("end", "4").shows("shuts down")
}

func TestChartNamesTheMainWait(t *testing.T) {
	tier.Slow(t)
	const legend = "main wait: "
	c := liveCockpit(t, "cluster seed=1 leader=n2", 160, 24, "run until leader")
	c.types("client rate=20 set=1 ; delay append-rpc n2>all by=30ms ; advance 1s").shows(legend + "the network to ")
	c.types("clear all ; delay disk n2 by=50ms ; advance 3s").shows(legend + "n2's disk")
}

func TestOutageLeadsTheLiveView(t *testing.T) {
	tier.Slow(t)
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 50}} {
		c := underLoad(t, size[0], size[1])
		c.shows("−15 s")
		c.hides("▒")

		c.types("cut n1 ; advance 1200ms").shows("✗ No write has succeeded for 1.2 s.", "▒ outage")
		c.matches(`ok/s +0 .*▒▒`)
		c.matches(`p50 +– .*▒▒`)
		c.matches(`› undecided +\d+ +set k\d+ c1-\d+ +n1 was cut off`)

		c.types("advance 3s ; heal ; advance 10s").shows("› lost", "▒ outage", "−30 s")
		c.hides("No write has succeeded")
	}
}

func TestFrozenCursorStaysOnItsWrite(t *testing.T) {
	tier.Slow(t)
	c := underLoad(t, 120, 36)
	write := c.keys("g").matches(markedWrite)
	c.types("cut n1 ; advance 1200ms").shows("undecided")
	if got := c.matches(markedWrite); got != write {
		t.Errorf("the cursor has moved from %s to %s", write, got)
	}
}

func TestLiveViewShowsItsAge(t *testing.T) {
	tier.Slow(t)
	c := newCockpit(t, runSource(loadedRun(t, 20, "advance 6s")), 80, 24).types("goto 3s").keys("space")
	resume := c.stallFigures()

	figures := c.scene().Traffic.View.Now()
	c.until(func() bool { return c.at().Now() > figures+800e6 })
	c.hides("view is")
	c.until(func() bool { return c.at().Now() > figures+1500e6 })
	c.matches(`view is 1\.[56] s old`)

	resume()
	c.until(func() bool { return !strings.Contains(c.screen(), "view is") })
	if lag := c.at().Now() - c.scene().Traffic.View.Now(); lag > 1e9 {
		t.Errorf("the figures are still %v old", lag)
	}
}

func TestListsFollowAgainFromAnotherRegion(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 36}} {
		c := underLoad(t, size[0], size[1]).keys("k")
		c.clicksAt(c.placeOf("n2 ", new(c.layout()).region(regionCluster).Y)).shows("G follows again")

		c.keys("G").hides("G follows again", "(frozen)")
		if got := c.scene().Node; got != "n2" {
			t.Errorf("G has moved the cursor from n2 to %q", got)
		}
		if got := c.keys("G").scene().Node; got != "n3" {
			t.Errorf("the next G leads to %q, want the last node", got)
		}
	}
}

func TestExampleNamesWhatFailedTheWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for fault, want := range map[string]string{"crash n1": "n1 crashed", "stop n1": "n1 (shut|was)", "cut n1": "n1 was cut off"} {
		c := liveCockpit(t, "cluster nodes=5 leader=n1", 80, 24, "run until leader ; advance 200ms")
		c.command("write n1 set x 1 ; run until kind:append node:n5 state:writing ; crash n5 ; step ; " + fault + " ; advance 3s")
		c.command("client rate=1 set=1")
		c.matches(`› [a-z ]+ 1 +set x 1 +` + want)
	}
}
