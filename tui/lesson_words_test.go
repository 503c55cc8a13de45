package tui

import (
	"regexp"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
)

var (
	ruleNumber = regexp.MustCompile(`\brule\s+\d`)
	internals  = regexp.MustCompile(ruleNumber.String() + `|no pages|our last \w+ is greater|await-barrier|timeouts x|(?m:^ … [^\d])`)
)

// hidesInternals checks that a slide has nothing that only an author understands, and no text that continues below the tree.
func (c *cockpit) hidesInternals() {
	c.t.Helper()
	if found := internals.FindString(c.screen()); found != "" {
		c.t.Fatalf("the slide shows %q:\n%s", found, c.screen())
	}
}

// ownLesson opens a teacher's lesson at its first slide.
func ownLesson(t *testing.T, text string, w, h int) *cockpit {
	return newCockpit(t, lessonSource(t, lesson.Of(mustParse(t, text))), w, h)
}

const plainLesson = `cluster nodes=3 seed=2
timeouts n3 x0.5
run until leader n3 ; run until idle

#! Make a write fail.
crash n1 ; crash n2
write n3 set x 4 wait
expect told exec@last error
`

func TestOnlyLessonsHideRuleNumbers(t *testing.T) {
	tier.Slow(t)
	for _, fault := range []string{"hold append n1", "delay disk n1 by=30ms", "drop append-rpc to n1", "fail append n1"} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			citesRule := func(c *cockpit) (screen string) {
				c.command("crash n2 ; " + fault + " ; write n3 set x 1")
				look := func() {
					if ruleNumber.MatchString(c.screen()) {
						screen = c.screen()
					}
				}
				for range 12 {
					c.keys("s")
					look()
				}

				c.command("advance 2s")
				for _, view := range []string{"1", "2", "3", "4"} {
					c.keys(view)
					look()
				}
				return screen
			}

			if screen := citesRule(ownLesson(t, plainLesson, 120, 36)); screen != "" {
				t.Errorf("a lesson cites a rule:\n%s", screen)
			}
			if citesRule(liveCockpit(t, "cluster nodes=3 seed=2", 120, 36, "run until leader n3", "run until idle")) == "" {
				t.Error("a cluster without a lesson cites no rule")
			}
		})
	}
}

func TestLessonOnlyShowsTheLearnersTimeouts(t *testing.T) {
	t.Parallel()
	c := ownLesson(t, plainLesson, 120, 36)
	c.hides("timeouts x0.5")

	c.command("timeouts n1 x4")
	c.shows("◆ timeouts x4")
	c.hides("timeouts x0.5")
}

func TestQuestionSaysHowToLookAround(t *testing.T) {
	t.Parallel()
	c := smallCockpit(t, 1)
	c.shows("tab look around", "W words", "1–3 or enter answer", "  logs")
	c.hides("2 logs", "w write")

	c.keys("tab").shows("2 logs", "space question")
	c.keys("2").hides("You expect", "The answer")
	if c.view() != viewLogs {
		t.Errorf("2 has not opened the logs:\n%s", c.screen())
	}
}

func TestHeadlineIsAboutTheCopyOfTheSlide(t *testing.T) {
	t.Parallel()
	const forgets = "Entry 5 is committed, but n1 does not know that yet."
	c := newCockpit(t, lessonSource(t, shippedLesson(t, "restart")), 80, 24)
	c.played("space", "0", "enter").says(forgets)
	c.hides("has applied")

	c.played("space", "{").says(forgets)
	c.keys("2", "1").says(forgets)
}
