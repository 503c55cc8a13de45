//go:build slow

package tui

import (
	"fmt"
	"testing"
	"time"

	"raftscope/internal/testing/tier"
	"raftscope/sm/catalog"
)

// showsWinner checks that the tree and the headline are about the election of the present leader.
func (c *cockpit) showsWinner() {
	c.t.Helper()
	leader := c.at().NewestLeader()
	if won := c.at().Newest(catalog.Election, leader); leader == "" || c.scene().Subject != won.ID() {
		c.t.Fatalf("the subject is not the election of the leader %q:\n%s", leader, c.screen())
	}
	c.matches(`(?m)^ ` + leader + ` won`)
}

func TestElectionEndsOnTheWinner(t *testing.T) {
	tier.SlowSweep(t)
	for seed := 1; seed <= 6; seed++ {
		for i, nodes := range []int{3, 5} {
			for j, keys := range [][]string{{"space"}, {"s"}, {"P", "space"}} {
				t.Run(fmt.Sprintf("seed %d, %d nodes, %s", seed, nodes, keys[0]), func(t *testing.T) {
					tier.Sample(t, seed-1+i+j)
					t.Parallel()
					c := liveCockpit(t, fmt.Sprintf("cluster seed=%d nodes=%d", seed, nodes), 80, 24, "run until leader", "advance 200ms")
					for c.keys("x", "c").keys(keys...); c.at().NewestLeader() == "" || c.busy(); {
						if c.running() || c.busy() {
							c.one()
						} else {
							c.keys("s")
						}
					}
					c.showsWinner()
					if c.running() {
						c.keys("esc")
					}
					c.types("advance 5s").showsWinner()
				})
			}
		}
	}
}

// A learner who solves the task sees the split vote. Without that, the screen follows the winner.
func TestElectionOfALessonEndsOnWhatItExplains(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, line := range []string{"", "elect n1 ; elect n2", "elect n2 ; elect n1", "timeout n1 ; timeout n2"} {
		c := newCockpit(t, lessonSource(t, shippedLesson(t, "election")), 120, 36)
		for c.stage().Task() == nil {
			if c.stage().Answering() {
				c.played("}")
			} else {
				c.played("space")
			}
		}
		c.command(line)
		c.keys("space").until(func() bool { return !c.running() && !c.busy() })
		if line == "" {
			c.showsWinner()
			continue
		}
		c.shows("n1 did not win term 3", "already had a vote for itself", "★ leader    term 4")
		c.graded("solved with 2 actions.")
	}
}

// Without a quorum, one election follows the other. The next key must still be about the node that the user has selected.
func TestLostElectionsLeaveTheSelection(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := seven(t, 120, 36).types("crash n2 ; crash n1 ; advance 3s").keys("tab")
	node, first := c.scene().Node, c.scene().Subject
	c.keys("space").runFor(5 * time.Second)
	if node == "" || c.scene().Node != node || c.scene().Subject == first {
		t.Errorf("expected a newer election, and %q still selected:\n%s", node, c.screen())
	}
}

// A recording has no command that awaits the election, and a loser can begin last.
func TestElectionOfARecordingEndsOnTheWinner(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, line := range []string{"elect n1 ; advance 300us ; elect n2", "elect n3 ; advance 300us ; elect n1"} {
		s := startSession(t, "cluster seed=7", "advance 100ms", line, "run until leader", "advance 2s")
		newCockpit(t, runSource(s.Timeline()), 80, 24).keys("end").showsWinner()
	}
}
