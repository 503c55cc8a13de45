package tui

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
)

// graded checks how the current branch does as homework. There is one text for the beginning of each grade.
func (c *cockpit) graded(want ...string) {
	c.t.Helper()
	grades, err := c.lesson().Check(c.run())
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
	return newCockpit(t, src, 80, 24)
}

func TestUndoAnAnswer(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := smallSource(t, 1)
	var result lesson.Result
	src.Course.Learned = func(r lesson.Result) error { result = r; return nil }
	c := newCockpit(t, src, 80, 24)
	c.played("2").shows("slide 2 of", "You expected")
	answered := c.digest()
	c.keys("u").shows("slide 1 of", "What is the client told?", "1  ok")
	c.keys("U").shows("slide 2 of", "You expected")
	c.played("u", "1").shows("Right: ok.", "A majority has it.")
	if c.digest() != answered || result.Pages != 2 || result.Right[1] {
		t.Error("the second answer gave another run, or replaced the first answer")
	}
	c.command("branch 1")
	c.shows("You expected")
}

func TestUndoAtAQuestion(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := smallCockpit(t, 1)
	c.command("cut n3 | n1 n2")
	c.played("u", "1").shows("Right: ok.", "A majority has it.")
	c.command("branch 1")
	c.played("2").shows("Not graded", "Press r")
}

// The page continues with the command that was running, however often the learner branches there.
func TestActInTheMiddleOfAPage(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const text = "# One.\ncluster seed=2\nrun until leader n3\n\n# Two.\nadvance 1s\nwrite n3 set x 1 wait\ncrash n2\n\n# Three.\nstep\n"
	for _, at := range []struct{ name, place string }{
		{"before the write", "run back until told exec@1 nothing ; goto -500ms"},
		{"during the write", "run back until told exec@1 nothing"},
	} {
		t.Run(at.name, func(t *testing.T) {
			src := lessonSource(t, lesson.Of(mustParse(t, text)))
			c := newCockpit(t, src, 80, 24).page().page()
			c.command(at.place)
			c.command("delay disk n1 by=1ms ; delay disk n2 by=1ms ; undo")
			c.shows("slide 2 of 3", "branch 3")
			c.page().command("expect count exec = 1 and state n2 CRASHED")
			c.shows(": yes, ")
		})
	}
}

func TestUndoInsideATask(t *testing.T) {
	tier.Slow(t)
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
	tier.Slow(t)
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
	tier.Slow(t)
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
	tier.Slow(t)
	t.Parallel()
	c := lessonAt(t, "three-crashes", 8)
	c.shows("Your task")
	before := c.digest()
	c.keys("u").hides("Your task")
	c.played("space").shows("Your task")
	if c.digest() != before {
		t.Error("the task begins with another run")
	}
	c.command("restart n1 ; elect n1 ; advance 1s")
	c.graded("solved with 2 actions.")
}

const backTask = "Your task: Go back and save set x 1."

func TestTaskStaysOpenInThePast(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := lessonAt(t, "second-chance", 3)
	c.keys("home").shows(backTask)
	c.keys("end", "{", "{").shows("slide 1 of")
	c.keys("end", "u").shows(backTask, "branch 2")
	c.keys("{").shows("slide 1 of") // page 2 is about a crash that this branch does not have
	c.keys("}").shows(backTask)
	c.keys("U").shows(backTask)
	c.keys("u", "u").shows(backTask, "You went back too far.")
	c.command("write n3 set x 1 ; run until last n1 = 3 ; crash n3 ; advance 5s")
	c.shows("You went back too far.")
	c.played("r").shows(backTask)
	c.hides("too far", "Not solved")
}

func TestGoBackAndSaveTheWrite(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := lessonAt(t, "second-chance", 3)
	c.graded("not solved")
	c.command("undo ; crash n3 ; advance 5s")
	c.shows("Not solved yet: set x 1 is lost.")
	c.command("undo")
	c.says("Not solved yet. Go back further, or continue from here.")
	c.command("advance 5s")
	c.shows("Not solved yet: the client of set x 1 was told ok.")
	c.graded("not solved")
	c.command("goto 1.482s")
	c.keys("[", "[").shows(backTask)
	c.command("crash n3 ; advance 5s")
	c.shows("Solved with 1 action. The author needed 1.")
	c.graded("solved with 1 action. The author needed 1. [crash n3]")
	c.keys("q").shows("save it as second-chance.rsc")

	c.played("esc", "space", "r").shows("slide 5 of") // it keeps the solution
	c.graded("solved")
	c.command("branch 1")
	c.shows(backTask)
}

// Either branch can be the shorter one.
func TestSecondChanceComparesBothFates(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, rest := range []string{"run until fate exec@1 committed or fate exec@1 applied", "advance 5s"} {
		c := lessonAt(t, "second-chance", 3)
		c.command("undo ; step ; crash n3 ; " + rest)
		c.keys("|").shows("1 failed (1 lost)", " anyway)")

		c.keys("up", "d").shows("From the fork at ")
		text := c.dialogText() + c.keys("pgdown").dialogText()
		if !regexp.MustCompile(`(?s)set x 1 .*(lost.*(committed|applied)|(committed|applied).*lost)`).MatchString(text) {
			t.Errorf("after %q, a fate is missing:\n%s", rest, text)
		}
	}
}

func TestSolutionGoesBack(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := lessonAt(t, "second-chance", 3)
	c.keys("home").command("solution")
	c.shows("next  undo")
	c.played("space").shows("✓  undo", "next  step", "branch 2")
	c.played("space", "space", "space").shows("That was the author's solution.")
	c.graded("not solved. The learner skipped it")
	c.command("branch 1")
	c.shows(backTask)
	c.played("u", "s", "}").shows("That was the author's solution.")
	c.played("r").shows(backTask)
	if c.keys("q"); !c.quit {
		t.Error("there is nothing to hand in, but q asks")
	}

	c = lessonAt(t, "second-chance", 6) // a learner who skipped the task comes back
	c.shows("Lesson done", "task open")
}

func TestFinishedLessonStaysFinished(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := lessonAt(t, "own-term", 7)
	c.keys("u", "u", "u").shows("Your task", "undid corrupt raft")
	c.command("advance 20ms ; crash n1 ; restart n3 ; advance 5s")
	c.played("space").shows("Lesson done")

	c.keys("u", "u").shows("Lesson done", "task solved", "undid crash n1")
	c.command("clear all ; advance 1s")
	c.shows("Try next", "Lesson done")
	c.command("expect safe n1:2/2")
	c.shows(": yes, ")
	c.played("{", "r").shows("Your task")
}

func TestAnswerWithYOrN(t *testing.T) {
	t.Parallel()
	c := lessonAt(t, "own-term", 1)
	c.played("y").shows(`You expected "yes"`)
	c.played("r", "n").shows("Right: no.")
}

func TestBackTasksOfOtherAuthors(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const text = "# One.\ncluster seed=2\ncrash n1\n\n# Two.\ncrash n2\n#! Spare n2.\n%s\n#< expect not state n2 CRASHED and leader\n"
	for solution, want := range map[string]string{
		"":          "You skipped the task.",
		"#< undo 2": "line 8: undo 2 goes back into the first slide",
		"#< undo 3": "only 2 commands changed the cluster",
	} {
		src := lessonSource(t, lesson.Of(mustParse(t, fmt.Sprintf(text, solution))))
		c := newCockpit(t, src, 80, 24)
		c.played("space", "}").shows(want)
		c.played("r", "u").command("run until leader")
		c.shows("Solved by going back.")
	}
}

// Wherever a learner goes in time, and however fast, the task can be started again and solved.
func TestImpatientLearnerInThePast(t *testing.T) {
	tier.FullOnly(t)
	keys := strings.Fields("space space space s s [ [ u u U { } } r home end esc 2")
	lines := []string{"solution", "crash n3", "advance 3s", "branch 1", "branch 2", "branch 2 drop", "goto 1.4s"}
	seeds := 4
	if *long {
		seeds = 40
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			r, c := rand.New(rand.NewPCG(uint64(seed), 0)), lessonAt(t, "second-chance", 3)
			c.command("pace max")
			for range 100 {
				if r.IntN(5) == 0 {
					c.submit(lines[r.IntN(len(lines))])
				}
				c.press(keys[r.IntN(len(keys))])
				for n := r.IntN(6); n > 0 && c.busy(); n-- {
					c.one()
				}
				c.wholeFrame()
			}
			c.keys("esc", "esc", "home", "r")
			if c.stage().Question() != nil {
				c.played("2", "space")
			}
			c.command("undo ; step ; crash n3 ; advance 3s")
			c.shows("Solved with 1 action.")
		})
	}
}
