package tui

import (
	"strings"
	"testing"
)

// Hold a message, crash its sender, let a new leader win, and deliver the message.
func TestStoryLateMessage(t *testing.T) {
	c := liveCockpit(t, "cluster seed=1", 120, 36, "run until leader n2", "advance 300ms")
	c.keys("w", "x 1", "enter", "s", "s", "s", "s", "j", "j", "j", "j", "H")
	request := c.m.scene.Machine().Machine
	c.command("crash n2")
	c.shows("stays held until it is released")
	c.command("run until leader and not leader n2")
	c.command("advance 100ms")
	c.command("print held")
	c.shows(request.Name())
	c.keys("esc", "3").shows("held")
	c.keys("1")
	c.command("select " + request.Name())
	c.shows("is still on the way to n1")
	for line := range strings.Lines(c.screen()) {
		if strings.Contains(line, "AppendEntries to n1") && strings.Contains(line, "✗") {
			t.Errorf("the held message looks lost: %s", line)
		}
	}
	c.keys("H").shows("its sender went down meanwhile")
	c.keys("s").shows("n1 rejects", "it is of term 2, n1 is in term 3")
	c.keys("f").shows("Nobody reads n1's answer")
}
