package walk

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/scenario/lesson"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// draftAnswer is the answer to a question while the learner enters it.
type draftAnswer struct {
	said   lesson.Answer
	cursor int  // the choice that enter picks
	aside  bool // the learner looks around, so the keys belong to the panes
}

// choiceKeys has the key of each choice. The most choices are nine nodes and nobody.
const choiceKeys = "1234567890"

// numberMax is the largest number that you can type.
const numberMax = 999_999_999

// Answering reports whether a question has the cursor.
func (s ScreenState) Answering() bool { return s.Question() != nil && !s.Walk.reply.aside && !s.Zoom }

// LookAround moves the cursor from the question to the panes, or back.
func (w *Walk) LookAround(aside bool) { w.reply.aside = aside }

// Key handles the keys that mean something else in a lesson. ok is false for all others.
func (s ScreenState) Key(key string) (all []Action, ok bool) {
	w := s.Walk
	digit, err := strconv.Atoi(key)
	switch {
	case !w.IsLesson():
	case s.Answering() && err == nil:
		return []Action{ShowMessage(""), s.typeDigit(digit)}, true
	case s.Answering():
		a, ok := s.questionKey(key)
		return []Action{a}, ok
	case err == nil && (s.Playing || w.busy) && (w.pages[w.open-1].Question != nil || w.pages[w.open-1].Answers != nil):
		return []Action{ShowMessage("the cluster is still running. Press space to skip ahead")}, true
	case key == "enter" && s.OffersNext():
		return []Action{NextLesson{}}, true
	}
	return nil, false
}

func (s ScreenState) questionKey(key string) (a Action, ok bool) {
	q, r := s.Question(), &s.Walk.reply
	switch motion := pane.Motion.Verb(key); {
	case motion == pane.Up || motion == pane.Fold:
		r.cursor = max(0, r.cursor-1)
	case motion == pane.Down || motion == pane.Unfold:
		r.cursor = min(r.cursor+1, len(q.Choices)-1)
	case motion == pane.Open && q.Form != lesson.Number:
		return s.Pick(r.cursor), true
	case motion == pane.Open && len(r.said) > 0:
		return SubmitAnswer{r.said}, true
	case motion == pane.Open:
		return s.HowToAnswer(), true
	case key == "y" && q.IsYesOrNo():
		return s.Pick(0), true
	case key == "n" && q.IsYesOrNo():
		return s.Pick(1), true
	case key == "backspace" && q.Form == lesson.Number && len(r.said) > 0 && r.said[0] > 9:
		r.said[0] /= 10
	case key == "backspace":
		r.said = r.said[:max(0, len(r.said)-1)]
	default:
		return nil, false
	}
	return nil, true
}

func (s ScreenState) typeDigit(digit int) Action {
	q, r := s.Question(), &s.Walk.reply
	switch choice := strings.IndexByte(choiceKeys, byte('0'+digit)); {
	case q.Form != lesson.Number && (choice < 0 || choice >= len(q.Choices)):
		return s.HowToAnswer()
	case q.Form != lesson.Number:
		return s.Pick(choice)
	case len(r.said) == 0:
		r.said = lesson.Answer{digit}
	case r.said[0] <= numberMax/10:
		r.said[0] = 10*r.said[0] + digit
	}
	return nil
}

// Pick answers with a choice, or adds it to an order.
func (s ScreenState) Pick(choice int) Action {
	q, r := s.Question(), &s.Walk.reply
	if slices.Contains(r.said, choice) {
		return nil
	}
	said := append(r.said, choice)
	if q.Form == lesson.Choice || len(said) == len(q.Choices) {
		return SubmitAnswer{said}
	}
	r.said, r.cursor = said, 0
	for slices.Contains(said, r.cursor) {
		r.cursor++
	}
	return nil
}

// Answered keeps an answer for the page that runs the commands that the question is about.
func (w *Walk) Answered(a SubmitAnswer) []Action {
	w.pages[w.at].said, w.reply = a.Said, draftAnswer{}
	return []Action{ShowMessage(""), ToEnd{}, BeginPage{}}
}

// judge compares the learner's answer with the run, once a page has checked all its expectations. If the page does not
// fit, the run has answered another question than the text asks.
func (w *Walk) judge(number int) {
	p := &w.pages[number]
	q := p.Answers
	right := p.right
	switch {
	case !w.fits(number):
		p.verdict = answerResult{text: "Not graded: the question no longer fits the cluster. Press `r` to try it again."}
		return
	case right == nil:
		p.verdict = answerResult{text: "In this run, no answer fits."}
		return
	case p.said == nil:
		p.verdict = answerResult{text: "The answer: " + q.Say(right) + "."}
		return
	case slices.Equal(right, p.said):
		p.verdict = answerResult{theme.Done, "Right: " + q.Say(right) + "."}
	case q.Form == lesson.Order:
		p.verdict = answerResult{theme.Failed, "The order is different: " + q.Say(right) + "."}
	case q.Form == lesson.Number:
		p.verdict = answerResult{theme.Failed, fmt.Sprintf("You expected %d. The answer is %d.", p.said[0], right[0])}
	default:
		p.verdict = answerResult{theme.Failed, fmt.Sprintf("You expected %q. The answer is %q.", q.Say(p.said), q.Say(right))}
	}
	w.result.Answered(q.N, slices.Equal(right, p.said))
}

// HowToAnswer says which keys answer the waiting question.
func (s ScreenState) HowToAnswer() ShowMessage {
	switch s.Question().Form {
	case lesson.Number:
		return "to answer, type a number and press enter"
	case lesson.Order:
		return "to answer, press the numbers of all steps, in the order in which they happen"
	}
	return "to answer, press the number of a choice"
}
