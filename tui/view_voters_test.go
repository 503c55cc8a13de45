package tui

import (
	"testing"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// stalled returns a cockpit in which the leader n2 has crashed while n1 waits for a held write.
func stalled(t *testing.T, w, h int) *cockpit {
	c := liveCockpit(t, "cluster nodes=3 leader=n2", w, h, "run until leader n2", "advance 200ms")
	c.command("hold disk n1 ; write n2 set x 1 ; advance 100ms ; crash n2 ; advance 10s")
	return c
}

func TestStalemateShowsItsRemedies(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 60}} {
		c := stalled(t, size[0], size[1])
		c.shows("Nobody can win: n2 is down, and you hold n1's disk.", "it crashed at", "release n1's disk", "restart n2")
		c.matches(`n1 +2 \(t2\) +· none +its main goroutine waits for the held write`)

		now := c.at().Now()
		if c.keys("e"); c.at().Now() != now {
			t.Errorf("e has run from %d to %d", now, c.at().Now())
		}

		c.keys("j", "j", "j", "enter", "e")
		c.shows(c.at().NewestLeader()+" won the election", "as up to date as its own")
		c.hides("release n1's disk")
	}
}

func TestStalemateReplacesAWrite(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 100, 30, "run until leader n2")
	c.command("write n2 set x 1 ; advance 100ms ; crash n1 ; crash n3 ; advance 5s")
	c.shows("Nobody can win: n1 and n3 are down.", "restart n1", "restart n3")

	c.command("write n2 set x 2 ; advance 5s")
	c.hides("Nobody can win")
	c.command("why")
	c.shows("Nobody can win")

	c.command("crash n2")
	c.shows("Nobody can win: n1, n2 and n3 are down.", "restart n2")
}

func TestNextEventWaitsForATimedFault(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 100, 30, "run until leader n2")
	c.command("crash n1 ; crash n2 for=8s ; advance 5s")
	c.shows("Nobody can win")
	if c.keys("e"); !c.at().Node("n2").Up {
		t.Errorf("e has not waited for the restart:\n%s", c.screen())
	}
}

// Nothing proves that the rule will hit the next request too, so the headline only says what has happened.
func TestFailingElectionsShowTheVoters(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 100, 30, "run until leader n2")
	c.command("drop prevote-rpc all ; crash n2 ; advance 20s")
	c.shows("had no winner", "you dropped the request (rule 1)", "end fault rule 1")
	c.hides("Nobody can win")
}

func TestNextEventShowsTheElection(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 100, 30, "run until leader n2", "advance 200ms")
	c.command("crash n2")
	c.keys("e")
	winner := c.at().NewestLeader()
	c.shows(winner+" won the election", "vote for "+winner, "it crashed at", "as up to date as its own")

	c.keys("enter")
	c.hides("log ends  ")
	c.shows("backspace up")
	c.keys("backspace")
	c.shows("log ends  ")

	c.keys("x")
	if c.scene().Node != winner {
		t.Errorf("x acts on %q, but the cursor is on %s", c.scene().Node, winner)
	}

	c.keys("esc", "home")
	for range 12 {
		if c.keys("e"); c.at().NewestLeader() != "" {
			break
		}
	}
	c.shows("n2 won the election")
}

func TestLateVotesDoNotCount(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=5 leader=n2", 140, 40, "run until leader n2", "advance 200ms")
	c.command("why did n2 win")
	c.keys("P")
	c.shows("with 3 of 5 votes", "its yes came after the election had ended")
	c.matches(`votes ·*✓·*✓·*✓·*\s`)
}

func TestNonvoterHasARow(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=4 leader=n2", 120, 36, "run until leader n2", "demote n4", "advance 200ms", "transfer n1", "advance 200ms")
	c.command("why leader")
	c.shows("n1 won the election", "with 2 of 3 votes", "told to campaign by TimeoutNow")
	c.matches(`n4 +3 \(t2\) +it is a nonvoter`)
}

func TestWhy(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 100, 30, "run until leader n2", "advance 200ms")
	c.command("write n1 set x 1 ; advance 10ms ; write n2 set x 2 ; advance 100ms")

	if c.command("why"); c.focus() != regionExplain || c.selected().Failed() {
		t.Errorf("why does not explain the last write:\n%s", c.screen())
	}
	if c.command("why did it fail?"); c.focus() != regionExplain || !c.selected().Failed() {
		t.Errorf("why does not explain the failed write:\n%s", c.screen())
	}
	if c.command("why is it slow"); c.view() != viewTime {
		t.Errorf("why shows view %d", c.view())
	}
	if c.command("why is n2 the leader"); c.view() != viewTree || c.subject().StateName() != catalog.Won {
		t.Errorf("why does not show the election:\n%s", c.screen())
	}

	c.command("why did n3 win")
	c.says("there has been no such election so far")
	c.command("crash n2 ; why no leader")
	c.shows("There is no leader", "it crashed at")
}

func TestChosenWriteStaysDuringAStalemate(t *testing.T) {
	t.Parallel()
	c := liveCockpit(t, "cluster nodes=3 leader=n2", 120, 36, "run until leader n2")
	c.command("client rate=30 set=1 ; advance 500ms ; crash n1 ; crash n3 ; advance 5s")
	c.command("root exec@2")
	c.shows("proposal")
	c.hides("restart n1")
}
