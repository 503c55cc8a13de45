package tui

import (
	"strings"
	"testing"

	"raftscope/lesson"
)

// graded checks how the current branch does as homework. There is one text for the beginning of each grade.
func (c *cockpit) graded(want ...string) {
	c.t.Helper()
	grades, err := c.m.src.Lesson.Check(c.m.timeline())
	if err != nil {
		c.t.Fatal(err)
	}
	for i, text := range want {
		if !strings.HasPrefix(grades[i].Text, text) {
			c.t.Fatalf("task %d is %s, expected %s", i+1, grades[i].Text, text)
		}
	}
}

// lessonAt opens one of raftscope's lessons at a page. The pages before it run with the author's commands.
func lessonAt(t *testing.T, name string, page int) *cockpit {
	src := lessonSource(t, shippedLesson(t, name))
	src.Course.From.Pages = page
	return newCockpit(t, src, Options{}, 80, 24)
}

func TestUndoAnAnswer(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	c.played("2").shows("page 2 of", "You expected")
	answered := digest(c.m)
	c.keys("u").shows("page 1 of", "What is the client told?", "1  ok")
	c.keys("U").shows("page 2 of", "You expected")
	c.played("u", "1").shows("Right: ok.", "A majority has it.")
	if digest(c.m) != answered || c.m.lesson().result.Right[1] {
		t.Error("the second answer gave another run, or replaced the first answer")
	}
	c.command("branch 1")
	c.shows("You expected")
}

func TestUndoAtAQuestion(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	c.command("cut n3 | n1 n2")
	c.played("u", "1").shows("Right: ok.", "A majority has it.")
	c.command("branch 1")
	c.played("2").shows("Right: an error.", "Press r")
}

// The page continues with the command that was running, however often the learner branches there.
func TestActInTheMiddleOfAPage(t *testing.T) {
	t.Parallel()
	const text = "# One.\ncluster seed=2\nrun until leader n3\n\n# Two.\nadvance 1s\nwrite n3 set x 1 wait\ncrash n2\n\n# Three.\nstep\n"
	for _, at := range []struct{ name, place string }{
		{"before the write", "run back until told exec@1 nothing ; goto -500ms"},
		{"during the write", "run back until told exec@1 nothing"},
	} {
		t.Run(at.name, func(t *testing.T) {
			src := lessonSource(t, lesson.Of(mustParse(t, text)))
			c := newCockpit(t, src, Options{}, 80, 24).page().page()
			c.command(at.place)
			c.command("delay disk n1 by=1ms ; delay disk n2 by=1ms ; undo")
			c.shows("page 2 of 3", "branch 3")
			c.page().command("expect count exec = 1 and state n2 CRASHED")
			c.shows(": yes, ")
		})
	}
}

func TestUndoInsideATask(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 7)
	c.command("crash n3")
	c.keys("u").shows("Your task: Crash a follower.")
	c.hides("Not solved yet")
	c.command("crash n1")
	c.shows("Solved with 1 action.")
	c.graded("solved with 1 action.")
	c.command("branch 1")
	c.shows("Not solved yet")
	c.keys("q").shows("save each branch")
}

// What the learner did before the last action is still in the run, so the author's solution needs a new start.
func TestUndoASolution(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 7)
	c.command("crash n3 ; crash n1")
	c.shows("Solved with 2 actions.")
	c.keys("u").shows("Your task: Crash a follower.", "Not solved yet")
	c.keys("U").shows("Solved with 2 actions.")
	c.played("u", "}").shows("the author's solution")
	c.command("expect leader n3")
	c.shows(": yes, ")
}

func TestUndoKeepsEarlierSolutions(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 7)
	c.command("crash n2")
	c.played("space").command("crash n1 ; write n3 set y 1 ; advance 5s")
	c.shows("Solved with 2 actions.")
	c.played("u", "r").shows("Your task: Make a write fail.")
	c.graded("solved with 1 action. The author needed 1. [crash n2]", "not solved")
}

func TestUndoInTheAuthorsSolution(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 9)
	c.command("solution")
	c.played("space").shows("✓  crash n2")
	c.keys("u").shows("next  crash n2")
	c.played("space").shows("✓  crash n2", "next  write")
	c.played("space").shows("One is not enough.")
	c.graded("not solved. The learner skipped it", "not solved. The learner skipped it")
}

// After an undo of the lesson's own command, the lesson repeats it, and its task counts as before.
func TestUndoBeforeATask(t *testing.T) {
	t.Parallel()
	c := lessonAt(t, "three-crashes", 8)
	c.shows("Your task")
	before := digest(c.m)
	c.keys("u").hides("Your task")
	c.played("space").shows("Your task")
	if digest(c.m) != before {
		t.Error("the task begins with another run")
	}
	c.command("restart n1 ; elect n1 ; advance 1s")
	c.graded("solved with 2 actions.")
}
