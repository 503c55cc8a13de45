package tui

import (
	"fmt"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
)

// atBothSizes plays a story on a small and on a large terminal, in a cluster that n1 leads.
func atBothSizes(t *testing.T, story func(c *cockpit)) {
	t.Parallel()
	for i, size := range [][2]int{{80, 24}, {120, 36}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			tier.Sample(t, i)
			story(liveCockpit(t, "cluster seed=7", size[0], size[1], "run until leader n1", "advance 300ms"))
		})
	}
}

// types runs a line at the prompt.
func (c *cockpit) types(line string) *cockpit {
	c.t.Helper()
	c.keys(":", line, "enter").screen() // the next key is about the rows that are drawn
	return c
}

// withLoad is like L, but the real clock does not decide when the next key comes.
func (c *cockpit) withLoad() *cockpit {
	c.t.Helper()
	return c.types("client rate=40 set=1 ; advance 2s")
}

func TestStoryStartLoadAndWatchIt(t *testing.T) {
	tier.Slow(t)
	atBothSizes(t, func(c *cockpit) {
		c.shows("L load")
		c.keys("L", "1").runFor(50 * time.Millisecond)
		c.shows("running 1x", "load 20/s", "1 live")
		c.keys("space").types("advance 2s").shows("In the last 2", "writes a second succeeded", "ok/s", "p50", "p99", "disk busy")
	})
}

func TestStorySayWhatASlowDiskChanged(t *testing.T) {
	tier.Slow(t)
	atBothSizes(t, func(c *cockpit) {
		c.withLoad().keys("tab", "x", "w", "enter").types("advance 2s")
		c.says("In the last 2 s, " + c.figuresAsWords() + " Writes waited for n1's disk (")
	})
}

func TestStorySayHowLongWritesStopped(t *testing.T) {
	tier.Slow(t)
	atBothSizes(t, func(c *cockpit) {
		c.withLoad().keys("x", "c").types("advance 5s")
		c.keys("4").matches(`(?s)the leader n1 crashes.*\n›\d\.\d+–\d\.\d+ +0 +\d+ .*no leader.* wins term 3`)
	})
}

func TestStoryNameTheCauseOfTheSlowestWrite(t *testing.T) {
	tier.Slow(t)
	atBothSizes(t, func(c *cockpit) {
		c.withLoad().types("delay append n1 by=80ms count=1 ; advance 1s")
		write := c.keys("g").matches(markedWrite)
		c.keys("enter").shows(write+" is committed", "It took ")
		c.says("n1's disk, delayed by rule 1")
	})
}

func TestStorySayWhatTheDiskDidInATruncation(t *testing.T) {
	atBothSizes(t, func(c *cockpit) {
		c.keys("X", "3", "f", "enter", "p").shows("n1 removed its entries 3–5")
		c.matches(`(?s)removes entries 3–5 [^\n]*▆+✓.*disk write [^\n]*▆+✓.* 3 \(t2\).* 4 \(t2\).* 5 \(t2\)`)
	})
}

func TestStoryReadARejectedMessage(t *testing.T) {
	atBothSizes(t, func(c *cockpit) {
		c.types("crash n3 ; write n1 set x 1 wait ; transfer n2 wait ; run until leader n2 ; restart n3")
		c.keys("e").says("n3 rejects")
		c.keys("i").shows("term 3  prev 3 (t2)", "response rejected", "reason ")
	})
}

// A new leader wins between the crash and the delivery.
func TestStoryDeliverAMessageOfADeadLeader(t *testing.T) {
	tier.Slow(t)
	atBothSizes(t, func(c *cockpit) {
		c.keys("w", "enter", "s", "s", "s", "s", "j", "j", "j", "j", "j").shows("›        └ AppendEntries to n3")
		request := c.keys("H").selected().Name()
		c.types("crash n1").says("stays held until it is released")
		c.types("elect n2 ; run until leader n2 ; advance 100ms ; print held").shows(request)
		c.keys("esc").types("select " + request).keys("enter").says("is still on the way to n3")
		c.matches(`AppendEntries to n3[^✗\n]*\n`)
		c.keys("i").shows("held by hand", "outlives its sender")
		c.keys("i", "H").says("its sender went down meanwhile")
		c.keys("s").says("n3 rejects")
		c.says("it is of term 2, n3 is in term 3")
		c.keys("f").says("Nobody reads n3's response")
	})
}
