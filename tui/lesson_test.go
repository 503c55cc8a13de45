package tui

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/scenario"
	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/golden"
	"raftscope/internal/testing/tier"
)

func lessonSource(t *testing.T, l *lesson.Lesson) Source {
	src := liveSource(t, l.File.Cluster.String())
	src.Name, src.Lesson = l.Name, l
	return src
}

func shippedLesson(t *testing.T, name string) *lesson.Lesson {
	text, err := fs.ReadFile(scenario.ShippedLessons, name+".txt")
	if err != nil {
		t.Fatal(err)
	}
	f := mustParse(t, string(text))
	f.Name = name
	return lesson.Of(f)
}

// played presses keys, and skips what each one plays.
func (c *cockpit) played(keys ...string) *cockpit {
	c.t.Helper()
	for _, key := range keys {
		if c.keys(key); c.stage().Playing {
			c.keys("space")
		}
	}
	return c
}

// rightAnswers has the keys that answer each question. They are not derived from the run, so that they test the verdicts.
var rightAnswers = map[string][]string{
	"one-write":     {"2", "231"},
	"election":      {"4", "2"},
	"majority":      {"1", "3"},
	"three-crashes": {"2", "3", "2"},
	"two-facts":     {"3", "2"},
	"figure7":       {"11", "7"},
	"figure8":       {"2", "2"},
	"pre-vote":      {"1", "3"},
	"reads":         {"1", "2"},
	"restart":       {"0", "3"},
	"members":       {"4", "3"},
	"torn-vote":     {"2", "4"},
	"second-chance": {"2"},
	"source":        {"2", "3"},
	"no-return":     {"1", "3"},
	"last-term":     {"2", "1", "2"},
	"own-term":      {"2", "2", "2"},
	"match-index":   {"1", "1", "2"},
	"fsync":         {"1", "1", "2"},
}

// wrongAnswer returns the keys of another answer.
func wrongAnswer(q *lesson.Question, right string) string {
	switch {
	case q.Form == lesson.Number:
		return "9" + right
	case q.Form == lesson.Order:
		return right[1:] + right[:1]
	case right == "1":
		return "2"
	}
	return "1"
}

var (
	listingRows = regexp.MustCompile(`─ hashicorp/raft v.*\n( [▶ ] +\d+.*\n)+`)
	codeInRow   = regexp.MustCompile(`(?m)^( [▶ ] +\d+) .*$`)
)

// withoutCode leaves only the line numbers of raft's source, which no golden file may hold.
func withoutCode(screens string) string {
	return listingRows.ReplaceAllStringFunc(screens, func(rows string) string { return codeInRow.ReplaceAllString(rows, "$1") })
}

// TestEveryLesson plays each lesson as a learner who gets everything right, and as one who gets everything wrong. With -v,
// it prints all pages. The slides of the first learner at 80x24 are golden: if one changes, check that its picture still
// shows what its text says.
func TestEveryLesson(t *testing.T) {
	files, _ := fs.Glob(scenario.ShippedLessons, "*.txt")
	for i, file := range files {
		name := strings.TrimSuffix(file, ".txt")
		for j, size := range [][2]int{{80, 24}, {120, 36}} {
			for k, right := range []bool{true, false} {
				t.Run(fmt.Sprintf("%s-%dx%d-%v", name, size[0], size[1], right), func(t *testing.T) {
					tier.SlowAfterFirst(t)
					isGolden := j == 0 && right
					tier.QuickIf(t, isGolden || tier.Has(i+2*j+k)) // the other variants take turns
					tier.SlowIf(t, i > 0)
					t.Parallel()

					c := newCockpit(t, lookingIntoRaft(t, lessonSource(t, shippedLesson(t, name))), size[0], size[1])
					slides := playLesson(c, right)
					if isGolden {
						golden.Same(t, "testdata/lessons/"+file, withoutCode(slides))
					}
				})
			}
		}
	}
}

// playLesson returns the screen of each slide. The slide after a question or a task shows its answer or solution.
func playLesson(c *cockpit, right bool) string {
	var slides strings.Builder
	l := c.lesson()
	c.command("pace max")
	c.command("") // removes the message about the pace
	for number, p := range l.Pages {
		c.t.Logf("\n%s", c.screen())
		fmt.Fprintf(&slides, "=== slide %d\n%s\n", number+1, c.screen())
		c.shows(fmt.Sprintf("slide %d of %d", number+1, len(l.Pages)))
		c.hides("space shows the rest")
		c.hidesInternals()
		c.wholeFrame()
		if c.message() != "" || c.view() == viewTree && c.layout().cluster.H <= l.File.Cluster.Nodes {
			c.t.Fatalf("there is a message, or a node is hidden:\n%s", c.screen())
		}
		switch q := p.Question; {
		case q != nil:
			c.shows(q.Choices...)
			keys, verdict := rightAnswers[l.Name][q.N-1], "\n ✓ Right: "
			if !right {
				keys, verdict = wrongAnswer(q, keys), "\n ✗ "
			}
			if c.played(keys); q.Form == lesson.Number {
				c.played("enter")
			}
			c.shows(verdict)
		case p.Task != nil && right:
			for _, step := range p.Task.Steps() {
				c.command(step.String())
			}
			c.shows("✓ Solved")
		case p.Task != nil:
			c.command("write leader set q 1") // neither a plain write nor waiting solves a task
			c.command("advance 20s")
			c.shows("Not solved", ":solution")
			c.t.Logf("\n%s", c.screen())
			c.played("}").shows("the author's solution")
		case !c.walk().Over():
			c.played("space")
		}
	}
	c.shows("Remember: ", "Try next: ", "Lesson done: ")
	if grades, err := l.Check(c.run()); err != nil || grades[0].Solved != right {
		c.t.Errorf("as homework: %v, %v", grades, err)
	}
	return slides.String()
}

const smallLesson = `# How many nodes does a write need?
#
# n3 leads.
cluster nodes=3 seed=2
run until leader n3 ; run until idle

#? What is the client told?
write n3 set x 1 wait
expect told exec@last ok
# A majority has it.

#? What is the last entry after ten more?
write n3 set x 2 x10 wait
expect last n3 = 13

#? What happens first?
write n3 set x 3 ; run until commit all = 14
expect order entry n3:2/14 stored < exec@last DONE < entry n1:2/14 committed

#! Crash a follower.
crash n1
expect state n1 CRASHED or state n2 CRASHED
# Two are left.

#! Make a write fail.
crash n2
write n3 set x 4 wait
expect told exec@last error
# One is not enough.
`

// smallCockpit opens smallLesson at a page.
func smallCockpit(t *testing.T, page int) *cockpit {
	return newCockpit(t, smallSource(t, page), 80, 24)
}

func smallSource(t *testing.T, page int) Source {
	src := lessonSource(t, lesson.Of(mustParse(t, smallLesson)))
	src.Course.From.Pages = page
	return src
}

func TestLessonScreens(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 0)
	var b strings.Builder
	for _, keys := range [][]string{
		{}, {"space"}, {"tab"}, {"space", "down", "enter"}, {"space", "1", "2", "backspace"}, {"3", "enter"},
		{"space", "2", "2", "1", "backspace", "3"}, {"1"}, {"space", "w"}, {"enter"}, {":", "crash n2", "enter"},
		{"space", ":", "solution", "enter"},
	} {
		lines := strings.SplitAfter(c.played(keys...).screen(), "\n")
		from := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "── test") })
		fmt.Fprintf(&b, "keys %v, message %q\n%s\n", keys, c.message(), strings.Join(lines[from:], ""))
	}
	golden.Same(t, "testdata/screens/lesson.txt", b.String())
}

func TestLearnerCrashesEveryNode(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 2)
	before := c.digest()
	c.command("crash n1 ; crash n2 ; crash n3")
	c.played("space", "13", "enter").shows("Press r")
	c.played("r").shows("slide 3 of", "Type a number")
	if c.digest() != before {
		t.Error("the page begins with another run")
	}
	c.played("13", "enter").shows("Right: 13.")
}

// The question and the author's explanation are about another run.
func TestLearnerChangesTheAnswer(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	c.command("cut n3 | n1 n2")
	c.played("2").shows("Not graded", "Press r")
	c.hides("A majority has it.")
}

func TestQuestionAfterFreePlay(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := smallCockpit(t, 2)
	c.command("crash n1")
	c.played("space").shows("you changed the cluster, so this text may not fit", "Type a number")
	c.played("r").hides("you changed the cluster")
}

func TestAnswerWhileRunning(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	c.submit("advance 24h")
	c.press("1")
	c.shows("advance 24h is still running", "slide 1 of")
	c.keys("esc", "1", "2").shows("still running", "You expect: ok.")
	c.hides("A majority has it.")
}

func TestTenthChoice(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, lessonSource(t, lesson.Of(mustParse(t, "cluster nodes=9\n#? Who leads?\nstep\nexpect not leader n1"))), 80, 24)
	c.shows("0  nobody")
	c.played("0").shows("Right: nobody.")
}

func TestClickOnAChoice(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	before, _, _ := strings.Cut(c.line(22), "nothing")
	c.tell(tea.MouseClickMsg{X: len([]rune(before)), Y: 22, Button: tea.MouseLeft})
	c.shows("You expect: nothing.")
}

// Starting a page again keeps earlier solutions in the run, and a run stops at the goal.
func TestTwoTasks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	src := smallSource(t, 7)
	src.Course.Next = func() {}
	c := newCockpit(t, src, 80, 24)
	c.command("crash n2")
	c.played("space").command("crash n3")
	c.played("r").command("crash n1 ; write n3 set y 1 ; pace max")
	for c.keys("space"); c.running(); {
		c.one()
	}
	c.shows("Solved with 2 actions")
	grades, err := c.lesson().Check(c.run())
	if err != nil || !grades[0].Solved || !grades[1].Solved {
		t.Errorf("as homework: %v, %v", grades, err)
	}
	c.keys("end").shows("is homework, press q instead")
	c.keys("q").shows("save it as test.rsc")
	c.played("esc", "r").hides("Solved with") // the solution stays in its branch
	c.keys("q").shows("save each branch, as test.rsc")
}

// If the author's commands do not work after the learner's solution, the lesson can continue from the author's.
func TestSolutionThatDoesNotFit(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := smallCockpit(t, 7)
	c.command("crash n2")
	c.played("space", "}").shows("does not fit your solution")
	c.played("r", "}").shows("One is not enough.")
}

func TestSolvedTooEarly(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 6)
	c.command("crash n1")
	c.played("space", "s").shows("You changed too much before the task began.")
}

func TestScenarioWithoutPages(t *testing.T) {
	c, _ := gatedCockpit(t, "cluster seed=7")
	c.keys("{", "}", "r").wholeFrame()
}

func TestProgressCannotBeSaved(t *testing.T) {
	t.Parallel()
	src := smallSource(t, 1)
	src.Course.Learned = func(lesson.Result) error { return errors.New("the disk is full") }
	c := newCockpit(t, src, 80, 24)
	c.played("1").shows("the disk is full", "Right: ok.")
	c.played("space").hides("the disk is full")
}

// Whatever a learner presses, and however fast, the page can be started again and the lesson finished.
func TestImpatientLearner(t *testing.T) {
	tier.SlowSweep(t)
	keys := strings.Fields("space space space space 1 2 3 enter enter r { } } [ [ u u U | home end esc tab s w x p X z W backspace down e")
	lines := []string{"solution", "crash n1", "crash n3", "break kind:append", "again ; step"}
	seeds := 4
	if *long {
		seeds = 40
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			tier.Sample(t, seed)
			t.Parallel()
			r, c := rand.New(rand.NewPCG(uint64(seed), 0)), smallCockpit(t, seed*3%10)
			c.command("pace max")
			for range 150 {
				if r.IntN(15) == 0 {
					c.submit(lines[r.IntN(len(lines))])
				}
				c.press(keys[r.IntN(len(keys))])
				for n := r.IntN(6); n > 0 && c.busy(); n-- {
					c.one()
				}
				c.wholeFrame()
			}
			c.keys("esc", "esc", "esc", "esc", "esc", "esc", "home", "r", "r")
			c.played("1", "space", "13", "enter", "space", "231", "space", "}", "space", "}").shows("Lesson done")
		})
	}
}

func TestFirstPageOnlyHasTheNodes(t *testing.T) {
	t.Parallel()
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "one-write")), 80, 24)
	c.shows("n2 ★", "no-op")
	c.hides("pre-vote", "disk write", "━")
	c.played("space").shows("disk write", "━")
}
