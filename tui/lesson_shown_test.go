package tui

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
	"raftscope/replay/grammar"
)

// lessonsInOrder returns the names of the shipped course's lessons.
func lessonsInOrder(t *testing.T) []string {
	course, err := os.ReadFile("../testdata/course.txt")
	if err != nil {
		t.Fatal(err)
	}
	return lesson.CourseEntries(string(course))
}

var slideRule = regexp.MustCompile(`(?m)^── .* slide \d+ of \d+ ──$`)

// TestEveryLesson keeps the slides that this test reads up to date.
func TestCourseExplainsASignBeforeItShowsIt(t *testing.T) {
	explanations := map[string]string{
		`proposal`:                   "(the proposal)",
		`abandoned`:                  `is "abandoned"`,
		`joining`:                    `is "joining"`,
		`»`:                          "» is",
		`░`:                          "the range ░",
		`0 s .*n\d[✗↓×]`:             "as in n1✗",
		`(?i)invariant|✗✗✗●`:         "raft's promises",
		`executing|TimeoutNow|\w@\w`: "no slide explains this",
	}
	for _, name := range lessonsInOrder(t) {
		slides, err := os.ReadFile("testdata/lessons/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		for _, slide := range strings.Split(string(slides), "=== ")[1:] {
			parts := slideRule.Split(slide, 2)
			picture, text := parts[0], strings.Join(strings.Fields(parts[1]), " ")
			for sign, explanation := range explanations {
				if strings.Contains(text, explanation) {
					delete(explanations, sign)
				} else if regexp.MustCompile(sign).MatchString(picture) {
					t.Errorf("%s shows %s before a slide says %q:\n%s", name, sign, explanation, slide)
				}
			}
		}
	}
}

func TestSolutionsOnlyUseWhatTheirTasksTeach(t *testing.T) {
	keyOfVerb := map[string]string{
		"write": "`w`", "step": "`s`", "undo": "`u`", "run": "`space`",
		"cut": "`x`", "heal": "`x`", "crash": "`x`", "delay": "`x`",
	}
	for _, name := range lessonsInOrder(t) {
		for _, task := range shippedLesson(t, name).Tasks {
			for _, step := range task.Steps() {
				text := task.StepText(step)
				verb, _, _ := strings.Cut(text, " ")
				key, hasKey := keyOfVerb[verb]
				isTyped := strings.Contains(task.Hint, "`:"+verb) || verb == "write" && strings.Contains(task.Hint, "`:set")

				if _, waits := step.(grammar.RunUntil); waits && text != "run the clock" {
					t.Errorf("%s: the solution shows the condition of %s", name, step)
				} else if !isTyped && (!hasKey || !strings.Contains(task.Hint, key)) {
					t.Errorf("%s: the hint does not teach %s", name, step)
				}
			}
		}
	}
}

func TestSolutionListsNoCondition(t *testing.T) {
	t.Parallel()
	c := ownLesson(t, "cluster leader=n1\n#! Commit it.\nwrite n1 set x 1\n# Wait for that.\nrun until fate exec@1 committed\nexpect commit n1 = 3\n", 80, 24)
	c.command("solution")
	c.shows("next  write n1 set x 1", "run the clock")
	c.played("space").shows("next  run the clock", "Wait for that.")
	c.hides("exec@")
}

func TestMenuOnlyEndsTheLearnersTimeouts(t *testing.T) {
	t.Parallel()
	c := ownLesson(t, plainLesson, 120, 36)
	c.command("timeouts n1 x4")
	c.keys("tab", "x").shows("n1 timeouts x4")
	c.hides("timeouts x0.5")
}

func TestTruncationHasASlideOnTheDisk(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := openAt(t, "truncation", 6, 80, 24)
	c.shows("slide 6 of 7", "the removal is one transaction", "removes entries 4–6", "root: entries 1–3",
		"the pages, not yet in use", "meta: the root is page", "durable from here on")
}

func TestDiskOperationThatACrashFollowsIsDone(t *testing.T) {
	tier.Slow(t)
	for fault, want := range map[string]string{
		"crash append n1 after":  `disk write ◆ .*done +▆+✓`,
		"crash append n1 before": `disk write ◆ .*abandoned`,
	} {
		c := ownLesson(t, "cluster leader=n1\nrun until commit all = 2 and idle\n"+fault+
			"\nwrite n1 set x 1\nrun until state n1 CRASHED\nprint tree append@n1\n#! Go on.\nexpect leader n2\n", 120, 36)
		c.matches(want)
	}
}
