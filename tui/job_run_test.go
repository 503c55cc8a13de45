package tui

import "testing"

// An interrupt ends the line, even if it comes too late for the running command.
func TestInterruptTooLate(t *testing.T) {
	c, g := gatedCockpit(t, "")
	g.late = true
	c.start(g, "step 1; step 2; step 3")
	c.press("s")
	c.press("esc")
	c.finish(g)
	wantDone(t, g, "step 1")
	c.shows("interrupted")
	c.keys("s")
	wantDone(t, g, "step 1", "step 1")
}

// A command that is typed after an interrupt waits for the interrupted one, and then runs.
func TestKeyAfterInterrupt(t *testing.T) {
	c, g := gatedCockpit(t, "")
	g.late = true
	c.start(g, "step 1; step 2")
	c.press("esc")
	c.press("s")
	c.finish(g)
	if len(g.done) != 2 {
		t.Errorf("done: %q", g.done)
	}
}

// A line continues in the present while the user looks at the past, and does not move the
// cursor.
func TestLineGoesOnBehindHistory(t *testing.T) {
	c, g := gatedCockpit(t, "")
	c.start(g, "write leader set x 1; step 2; expect last n1 >= 1; step 3")
	c.press("home")
	c.finish(g)
	wantDone(t, g, "write leader set x 1", "step 2", "step 3")
	if c.position() != (position{}) {
		t.Errorf("the cursor moved to %+v", c.position())
	}
}

// A breakpoint that stops the cluster does not change the selection of a user who looks at
// the past.
func TestStopBehindHistory(t *testing.T) {
	c, g := gatedCockpit(t, "")
	c.command("break kind:append")
	c.start(g, "write leader set x 1; finish exec@last")
	c.press("home")
	c.press("tab")
	selected := c.scene().Selected
	c.finish(g)
	c.shows("breakpoint 1")
	if c.scene().Selected != selected || c.position().atEnd {
		t.Errorf("selected %d at %+v, expected %d", c.scene().Selected, c.position(), selected)
	}
}

// If the first commands of a cluster fail, the cockpit says so.
func TestBadStart(t *testing.T) {
	const reason = "no leader within 30s"
	run := startSession(t, "cluster seed=7").Timeline()
	for _, src := range []Source{failedSource(run, reason), deadSource(run, reason)} {
		newCockpit(t, src, 120, 36).shows(reason)
	}
}

// What an earlier line does is no reason to stop, however early e comes. It also decides who has a role.
func TestSeekingWaitsForEarlierCommands(t *testing.T) {
	for want, seek := range map[string]func(*cockpit){
		"leads in term 3":    func(c *cockpit) { c.press("e") },
		"there is no leader": func(c *cockpit) { c.submit("kill leader") },
	} {
		c, g := gatedCockpit(t, "")
		c.start(g, "write n1 set x 1 wait ; advance 50ms ; crash n1")
		seek(c)
		g.shut = false
		g.open <- true
		c.settle()
		c.says(want)
	}
}

// A command that has run for a while may take hours, so e does not wait for it.
func TestSeekingDoesNotWaitForASlowCommand(t *testing.T) {
	c, g := gatedCockpit(t, "")
	c.start(g, "step 2")
	c.elapse(2 * waitMax).press("e")
	c.shows("step 2 is still running")
	c.finish(g)
	wantDone(t, g, "step 2")
}
