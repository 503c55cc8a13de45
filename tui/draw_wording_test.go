package tui

import (
	"io/fs"
	"slices"
	"testing"

	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
)

func TestFirstScreenExplainsNoOpsOnce(t *testing.T) {
	c := settled(t)
	c.command("root election@1")
	c.keys("enter", "i").hides("appends a no-op")
	c.shows("A majority voted for")
}

func TestDurationsHaveAUnit(t *testing.T) {
	c := liveCockpit(t, "cluster seed=7", 200, 60, "run until leader ; advance 200ms")
	c.command("root replication@last")
	c.keys("i").says("heartbeat-interval 100 ms")
	c.keys("i", "5").command("filter kind:replication")
	c.shows("heartbeat-interval=100.000ms")
}

func TestNoAdviceToWaitInVain(t *testing.T) {
	c := settled(t)
	c.command("crash n1 ; write leader set x 1")
	c.says("type: run until leader")
	c.keys("esc").command("crash n2 ; write leader set x 1")
	c.says("none can be elected: ")
}

func TestTaskNamesTheFasterFollower(t *testing.T) {
	c := taskOf(t, "majority")
	c.command("delay disk n2 by=20ms ; write leader set x 1 wait")
	c.says("It did not wait for a slower follower, because n3's response completed the majority.")
}

func TestTaskSaysWhenAnAttemptHasFailed(t *testing.T) {
	c := taskOf(t, "three-crashes")
	c.command("advance 1ms")
	c.shows("Not solved yet")
	c.command("advance 5s")
	c.says("set d 4 is lost. This attempt has failed. Press r to start over.")
}

// taskOf opens a lesson at its first task.
func taskOf(t *testing.T, name string) *cockpit {
	page := slices.IndexFunc(shippedLesson(t, name).Pages, func(p lesson.Page) bool { return p.Task != nil })
	c := lessonAt(t, name, page)
	for i := 0; c.stage().Task() == nil && i < 3; i++ {
		c.played("space")
	}
	return c
}

func TestPagesOfElectionShowTheirStep(t *testing.T) {
	text, err := fs.ReadFile(scenario.Shipped, "election.txt")
	if err != nil {
		t.Fatal(err)
	}
	c := newCockpit(t, lessonSource(t, lesson.Of(mustParse(t, string(text)))), 120, 36)
	for _, now := range []string{"n3 asks n2 whether it would vote", "n2 would vote for n3", "n2 votes for n3"} {
		c.played("space").says("now " + now)
	}
}
