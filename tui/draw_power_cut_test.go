package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
)

func TestCachedWriteIsSafeAtTheFlush(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "run until logs equal and idle", "disk n2 nosync flush=1s", "stop n3")
	c.command("write n1 set x 1 wait")
	c.shows("°t2 x=1", "no sync", "° 2 copies", "○ safe", "is committed, but only cached", "cached write", "It is not safe yet")
	c.keys("2").shows("° cached", "If n2 loses power, n2 or n3 can win without entry 3.")

	c.keys("1").command("advance 2s")
	c.shows("It was safe at 1.00 s, when n2 flushed its cache.")
	c.hides("°", "not safe")

	c.command("crash n2")
	c.matches(`n2 .*crashed.*no sync`)
}

func TestPowerCutOnASyncedDiskIsExplained(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 80, 24, "run until leader", "disk n3 nosync")
	c.command("crash n3 power")
	c.hides("only a crash")
	c.command("crash n2 power for=1s")
	c.shows("on a disk that syncs, a power cut is only a crash: crash n2 for=1s")
	c.command("crash leader power")
	c.shows("only a crash: crash n1")
}

func TestFigureNamesWhatEachPageDid(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "fsync")), 160, 40)
	c.command("pace max")
	answers := rightAnswers["fsync"]
	for _, key := range []string{"space", "space", answers[0], "P"} {
		c.played(key)
	}
	c.matches(`n1 wins term 2 +n3 loses power`)

	c.played("space")
	c.played(answers[1])
	c.matches(`n1, n2 append +n3 wins term 3`)
}

func TestLiveViewCountsWhatAPowerCutLost(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := liveCockpit(t, "cluster leader=n1", 120, 36, "run until leader", "advance 200ms")
	c.command("disk all nosync ; client rate=10 set=1 ; advance 2s")
	c.hides("were lost")

	c.command("crash all power for=1s ; advance 5s")
	c.matches(`\d\d acknowledged writes were lost\. Raft cannot prevent that: n\d, n\d and n\d lost power at`)
	c.hides("lost their majority")
}
