package tui

import (
	"strings"
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// Writes of clients in the background do not replace the subject.
func TestBackgroundWritesLeaveTheSubject(t *testing.T) {
	tier.Slow(t)
	c := liveCockpit(t, "cluster nodes=3 seed=7", 120, 36, "run until leader", "run until idle")
	c.command("client rate=100 set=1")
	c.command("write leader set mine 1")
	mine := c.at().LastExec().ID()
	c.command("advance 1s")
	if s := c.scene(); s.Subject != mine || s.View.LastExec().ID() == mine {
		t.Fatalf("the subject is %d, expected %d, the newest is %d", s.Subject, mine, s.View.LastExec().ID())
	}
}

// H on a write holds the operation that the write is waiting for.
func TestHoldOfAWrite(t *testing.T) {
	c := liveCockpit(t, "cluster nodes=3 seed=7", 120, 36, "run until leader", "run until idle")
	c.command("write leader set mine 1")
	c.keys("s", "s", "s", "H")
	if held := c.at().Held(); len(held) != 1 || held[0].Machine.Kind().Model() != catalog.Append {
		t.Errorf("held is %v", held)
	}
	c.command("advance 1s")
	c.shows("You are holding")
	c.hides("sends entry") // a leader only sends what is on its disk
}

// The menu of faults lists each rule that is in force once.
func TestRulesInTheMenu(t *testing.T) {
	c := liveCockpit(t, "cluster", 200, 60, "run until leader", "crash append n1 after count=1", "hold append n3", "drop message all>all p=0.1", "clear 3")
	c.keys("x")
	for _, want := range []string{"1  will crash after disk write on n1", "2  will hold disk writes on n3", "0  end all these"} {
		if n := strings.Count(c.screen(), want); n != 1 {
			t.Errorf("%q is there %d times:\n%s", want, n, c.screen())
		}
	}
}

// The tree contains the machine that a search has found.
func TestWhatIsFoundIsInTheTree(t *testing.T) {
	c := liveCockpit(t, "cluster nodes=3 seed=7", 120, 36, "run until leader", "write leader set x 1 wait", "truncate", "write leader set x 2 wait")
	c.command("goto home")
	c.command("find kind:truncate")
	c.matches(`›[ │└]+removes entry`) // below the lost write
	c.command("root exec@1 ; goto home ; find kind:truncate")
	c.matches(`›[ │└]+removes entry`) // whatever was open
	c.command("root exec@1")
	c.command("goto home")
	c.command("find kind:entry text:x=1")
	if w := c.subject(); w.Kind().Model() != catalog.Exec { // it is already in this tree
		t.Fatalf("the subject is %s", w.Name())
	}
	if c.selected().Kind().Model() != catalog.Entry {
		t.Fatalf("selected is %s", c.selected().Name())
	}
}

func TestMessageStaysWithItsSubject(t *testing.T) {
	t.Parallel()
	c := seven(t, 120, 36).keys("w", "enter", "f", "f")
	c.shows("already finished")
	c.keys("backspace").hides("already finished")
}
