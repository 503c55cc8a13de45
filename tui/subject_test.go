package tui

import (
	"testing"
)

// A new cluster offers what to do first. After that, a command opens what it creates.
func TestNewestSubject(t *testing.T) {
	c := seven(t, 120, 36)
	c.shows("n1 is the leader. Nothing has been written yet.", "›n1  election of term 2", "w enter  write x = 1")
	c.keys("enter").shows("n1 won the election of term 2")
	c.keys("backspace").shows("Nothing has been written yet.")
	c.keys("w", "enter").shows("›n1  set x 1")
	c.keys("f")
	c.command("crash n3")
	c.shows("set x 1 is committed")
	c.command("restart n3")
	for _, step := range []struct{ command, shows string }{
		{"add nonvoter n2", "›n1  "},
		{"transfer n2", "›n1  leadership transfer to n2"},
	} {
		c.command(step.command)
		c.shows(step.shows)
	}
	c.command("crash n1")
	c.shows("voter  log ends")
	c.keys("f").shows("won the election of term")
}

// The explanation is about the selected node as it is at the moment on the screen.
func TestSelectedNodeRestarts(t *testing.T) {
	c := seven(t, 200, 36)
	c.command("crash n1")
	c.keys("tab").shows("›n1")
	c.keys("i").shows("n1 crashed.")
	c.command("restart n1")
	c.shows("n1 is waiting for a leader.")
}

// Looking at the other views does not change what is selected in the tree. Moving their cursor does.
func TestSelectionInAllViews(t *testing.T) {
	c := seven(t, 120, 36)
	c.keys("w", "x 1", "enter", "f", "j", "j").shows("›      └ entry 3 x=1")
	for _, view := range []string{"2", "3", "4", "5"} {
		c.keys(view, "1").shows("›      └ entry 3 x=1")
	}
	c.keys("2", "3", "5", "1").shows("›      └ entry 3 x=1")
	c.keys("2", "k", "1").shows("›n1  set x 1") // entry 2 is not in this tree
}

// A page about a write says which machine to type. The cockpit finds it wherever it is in time.
func TestRootOfLaterMachine(t *testing.T) {
	s := startSession(t, "cluster seed=2", "run until leader", "write leader set x 1 wait", "write leader set x 2")
	c := newCockpit(t, runSource(s.Timeline()), 120, 36)
	first, last := s.Timeline().View().Exec(1), s.Timeline().View().Exec(2)
	c.keys("home").command("root " + first.Name())
	c.shows("set x 1 is committed", "It took ")
	c.keys("home").command("root " + last.Name())
	c.shows("set x 2 can still be lost", "n3 is executing it")
	c.keys("home").command("root exec#999")
	c.shows("there is no exec#999")
}

// View 4 covers a whole recording until the user moves. Opening one of its writes moves the clock, but not for the view.
func TestSlowWriteOfRecording(t *testing.T) {
	s := startSession(t, "cluster seed=2", "run until leader", "write leader set a 1 wait", "delay append all by=50ms count=1",
		"write leader set b 2 wait", "clear all", "write leader set c 3 wait", "advance 1s")
	run := s.Timeline()
	c := newCockpit(t, runSource(run), 120, 36)
	c.keys("4").shows("3 writes: ", "the whole recording", "enter list writes")
	opened := c.at().Events()
	c.keys("enter").shows("›set b 2", "backspace periods")
	c.keys("enter").shows("set b 2 is committed", "It took ")
	c.keys("backspace").shows("›set b 2", "backspace periods")
	c.keys("backspace").shows("3 writes: ", "the whole recording", "enter list writes")
	c.keys("G", "k", "k").shows("›set b 2")
	c.keys("enter").shows("set b 2 is committed", "It took ")
	if ended, _ := run.RestOf(run.View().Exec(2).Machine); c.at().Events() != ended {
		t.Errorf("the clock is after %d events, and the write ended after %d", c.at().Events(), ended)
	}
	c.keys("backspace").shows("3 writes: ", "the whole recording", "›set b 2")
	if now := c.at().Events(); now != opened {
		t.Errorf("backspace leads to event %d, want %d", now, opened)
	}
	c.keys("enter", "4").shows("3 writes: ", "the whole recording")
	c.keys("[").shows("2 writes: all ok") // the third one began in the same instant
	c.keys("[").shows("2 writes: 1 ok, 1 pending")
	c.keys("home").shows("No write has finished yet.", "Press end to cover the whole run.")
	c.keys("end", "enter", "backspace").shows("3 writes: all ok")
}
