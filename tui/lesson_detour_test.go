package tui

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftscope/internal/scenario/lesson"
	"raftscope/internal/testing/tier"
)

// learner is a cockpit with a lesson, and what its course has stored.
type learner struct {
	*cockpit
	stored lesson.Result
}

func newLearner(t *testing.T, l *lesson.Lesson, page int) *learner {
	c := &learner{}
	src := lookingIntoRaft(t, lessonSource(t, l))
	src.Course.From.Pages = page
	src.Course.Learned = func(r lesson.Result) error { c.stored = r; return nil }
	c.cockpit = newCockpit(t, src, 120, 36)
	return c
}

// answer gives the right answer to a question of a shipped lesson.
func (c *learner) answer(q *lesson.Question) {
	c.t.Helper()
	c.played(rightAnswers[c.lesson().Name][q.N-1])
	if q.Form == lesson.Number {
		c.played("enter")
	}
}

// hasStored checks the stored answers.
func (c *learner) hasStored(want map[int]bool) {
	c.t.Helper()
	if !maps.Equal(c.stored.Right, want) {
		c.t.Fatalf("the stored answers are %v, expected %v:\n%s", c.stored.Right, want, c.screen())
	}
}

var lessonDetours = []string{
	"step", "step 8", "advance 20ms", "advance 3s", "crash n1", "crash n2", "restart n3", "cut n3", "heal ; clear all",
	"write n1 set q 1 ; write n2 set q 2", "elect n2 ; advance 100ms",
}

// After any detour, the right answer is either right or not graded. In the second case, it counts after r.
func TestDetoursSpoilNoAnswer(t *testing.T) {
	tier.SlowSweep(t)
	const detoursPerQuestion = 5
	seed := 0
	for _, name := range slices.Sorted(maps.Keys(rightAnswers)) {
		for number, p := range shippedLesson(t, name).Pages {
			if p.Question == nil {
				continue
			}
			for range detoursPerQuestion {
				r := rand.New(rand.NewPCG(uint64(seed), 0))
				t.Run(fmt.Sprint(name, "-", seed), func(t *testing.T) {
					tier.SampleFew(t, seed)
					t.Parallel()
					answerAfterDetour(t, shippedLesson(t, name), number, r)
				})
				seed++
			}
		}
	}
}

// answerAfterDetour takes a detour on the page of a question, or on the page before it. Pages count from 0.
func answerAfterDetour(t *testing.T, l *lesson.Lesson, asks int, r *rand.Rand) {
	q := l.Pages[asks].Question
	at := max(0, asks-r.IntN(2))
	detour := lessonDetours[r.IntN(len(lessonDetours))]
	t.Logf("on page %d: %s", at+1, detour)

	c := newLearner(t, l, at+1)
	c.command(detour)
	if at < asks {
		c.played("}")
	}
	if c.stage().Question() != nil { // else a command of its page has failed
		c.answer(q)
	}

	if !strings.Contains(c.screen(), "✓ Right") {
		c.hasStored(nil)
		c.shows("Press r")
		c.played("r")
		c.answer(q)
	}
	c.shows("✓ Right")
	c.hides("no longer fits")
	c.hasStored(map[int]bool{q.N: true})
}

func TestQuestionAboutAMomentThatHasPassed(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newLearner(t, shippedLesson(t, "one-write"), 2)
	c.played("f", "space", "2").shows("Not graded")
	c.hasStored(nil)
	c.played("r", "2").shows("Right: no.")
	c.hasStored(map[int]bool{1: true})
}

func TestWhichExpectationsAnAnswerNeeds(t *testing.T) {
	const text = `# One.
cluster leader=n1 nodes=5
run until commit all = 2

# Two.
expect state n2 follower
#? Who leads?
expect leader n1
expect state n3 follower
write n1 set x 1 wait
# Still n1.
`
	for name, test := range map[string]struct {
		crashed string
		stored  map[int]bool
	}{
		"before the question": {"n2", nil},
		"after the answer":    {"n3", nil},
		"harmless":            {"n4", map[int]bool{1: false}},
	} {
		t.Run(name, func(t *testing.T) {
			tier.SlowAfterFirst(t)
			t.Parallel()
			c := newLearner(t, lesson.Of(mustParse(t, text)), 1)
			c.command("crash " + test.crashed)
			c.played("space", "5")
			c.hasStored(test.stored)

			c.command("run back until told exec@1 nothing") // a branch from here does not check the expectations again
			c.command("delay disk n5 by=1ms")
			c.played("space").shows("Lesson done")
			c.hasStored(test.stored)
		})
	}
}

func TestTooLateToLoseTheWrite(t *testing.T) {
	t.Parallel()
	c := lessonAt(t, "no-return", 5)
	c.keys("s").hides("no new write")
	c.keys("f").says("set x 3 is committed, so it can no longer be lost. Press w for another write, or r to start over.")
}
