package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
)

// settled returns a cockpit as a newcomer first sees it. n1 leads.
func settled(t *testing.T) *cockpit {
	t.Helper()
	return liveCockpit(t, "cluster seed=7", 120, 36, "run until leader ; advance 200ms")
}

func TestEachWriteHasItsOwnValue(t *testing.T) {
	c := settled(t).keys("w", "enter", "f", "w")
	c.shows("enter runs write leader set x 2")
	c.keys("backspace", "7", "enter").shows("set x 7 can still be lost")
	c.keys("f", "w", "right", "0", "enter").shows("set x 30 can still be lost")
}

// People hold a message, get rid of its sender, and expect the message to wait.
func TestHeldMessageAndItsSender(t *testing.T) {
	tier.Slow(t)
	holding := func() *cockpit {
		c := settled(t).keys("w", "enter", "s", "s", "s", "3")
		c.frame()
		c.keys("x").shows("faults on AppendEntries to")
		return c.keys("H", "tab")
	}
	c := holding().keys("x", "left")
	c.keys("c").says("stays held until it is released")

	c = holding().keys("x", "p") // an empty AppendEntries is just ahead of it
	c.command("run until attr append-rpc#48 held = 0")
	c.says("lost: an earlier message on its connection was lost")

	const replaced = "advance 3ms ; cut n1 | n2 n3 ; run until leader n2 or leader n3 ; "
	c = holding()
	c.command(strings.TrimSuffix(replaced, " ; "))
	c.keys("x").says("release AppendEntries from n1 to n2: heal first")
	c.keys("esc").command("release all")
	c.says("continues, but the link is cut")

	c = holding()
	c.command(replaced + "advance 100ms ; heal ; release all ; run until node:n2 state:rejected timeout=10ms")
	c.says("rejects AppendEntries 3 from n1")
}

func TestSlowDiskThatCostsNothing(t *testing.T) {
	c := settled(t)
	c.command("delay disk n2 by=20ms")
	c.keys("w", "enter", "f")
	c.shows("it did not wait for n2's slow disk")
}

func TestFinishWithTheCursorOnANode(t *testing.T) {
	settled(t).keys("w", "enter", "tab", "f").shows("client  ok")
}

func TestQuietBecauseOfAFault(t *testing.T) {
	tier.Slow(t)
	c := settled(t)
	c.command("cut n1 n2 | n3 ; advance 5s")
	c.keys("e").says("To see the faults, press x")
}

func TestIdleStepsAreOneEvent(t *testing.T) {
	c := settled(t).types("step").types("step").types("step").keys("5")
	if n := strings.Count(c.screen(), "command: step 1"); n != 1 {
		t.Errorf("%d steps are listed, expected 1:\n%s", n, c.screen())
	}
}

// A new leader commits all entries again, but those that the old one had committed have not waited for that.
func TestOnlyUncommittedEntriesHadToWait(t *testing.T) {
	c := settled(t)
	c.command("crash n1 ; restart n1 ; crash n2 ; restart n2 ; crash n3 ; restart n3 ; run until kind:entry state:committed")
	c.says("commits entries 1–3")
	c.hides("had to wait")
}

// A part of a write has the same digits in the table, in the list of the slowest and in the tree.
func TestOneNumberForAPart(t *testing.T) {
	c := settled(t).keys("x", "p", "w", "enter", "f")
	disk := c.matches(`disk write +done +▆+✓ +│ +([\d.]+)`)
	c.keys("4", "G")
	link := c.matches(`✗ the cut link to n\d or n\d +(\d+)`)
	c.matches(`(?s)n1's disk +▆ +` + disk + ` *\n the cut link to n\d or n\d +·+ +` + link + ` *\n`)
}
