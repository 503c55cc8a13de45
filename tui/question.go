package tui

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/script/lesson"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// reply is the answer to a question while the learner enters it.
type reply struct {
	said   lesson.Answer
	cursor int  // the choice that enter picks
	aside  bool // the learner looks around, so the keys belong to the panes
}

// choiceKeys has the key of each choice. The most choices are nine nodes and nobody.
const choiceKeys = "1234567890"

// numberMax is the largest number that you can type.
const numberMax = 999_999_999

// question returns the question that is waiting for an answer, or nil.
func (m *Model) question() *lesson.Question {
	if p := m.waiting(); p != nil {
		return p.Question
	}
	return nil
}

// answering reports whether a question has the cursor.
func (m *Model) answering() bool { return m.question() != nil && !m.lesson().reply.aside && !m.zoom }

// leaveQuestion moves the cursor from a question to the panes. It returns false if it is there already.
func (m *Model) leaveQuestion() bool {
	if !m.answering() {
		return false
	}
	m.lesson().reply.aside = true
	m.message.clear()
	return true
}

// lessonKey handles the keys that mean something else in a lesson. ok is false for all others.
func (m *Model) lessonKey(key string) (cmd tea.Cmd, ok bool) {
	w := m.lesson()
	digit, err := strconv.Atoi(key)
	switch {
	case w == nil:
	case m.answering() && err == nil:
		return m.typeDigit(digit), true
	case m.answering():
		return m.questionKey(key)
	case err == nil && (m.pace.playing() || w.busy) && (w.pages[w.open-1].Question != nil || w.pages[w.open-1].Answers != nil):
		m.message.say("the cluster is still running. Press space to skip ahead")
		return nil, true
	case key == "enter" && m.offersNext():
		return m.verb(verbNextLesson), true
	}
	return nil, false
}

func (m *Model) questionKey(key string) (cmd tea.Cmd, ok bool) {
	q, r := m.question(), &m.lesson().reply
	switch motion := pane.Motion.Verb(key); {
	case motion == pane.Up || motion == pane.Fold:
		r.cursor = max(0, r.cursor-1)
	case motion == pane.Down || motion == pane.Unfold:
		r.cursor = min(r.cursor+1, len(q.Choices)-1)
	case motion == pane.Open && q.Form != lesson.Number:
		return m.pickChoice(r.cursor), true
	case motion == pane.Open && len(r.said) > 0:
		return m.answer(r.said), true
	case motion == pane.Open:
		m.sayHowToAnswer()
	case key == "backspace" && q.Form == lesson.Number && len(r.said) > 0 && r.said[0] > 9:
		r.said[0] /= 10
	case key == "backspace":
		r.said = r.said[:max(0, len(r.said)-1)]
	default:
		return nil, false
	}
	return nil, true
}

func (m *Model) typeDigit(digit int) tea.Cmd {
	q, r := m.question(), &m.lesson().reply
	m.message.clear()
	switch choice := strings.IndexByte(choiceKeys, byte('0'+digit)); {
	case q.Form != lesson.Number && (choice < 0 || choice >= len(q.Choices)):
		m.sayHowToAnswer()
	case q.Form != lesson.Number:
		return m.pickChoice(choice)
	case len(r.said) == 0:
		r.said = lesson.Answer{digit}
	case r.said[0] <= numberMax/10:
		r.said[0] = 10*r.said[0] + digit
	}
	return nil
}

// pickChoice answers with a choice, or adds it to an order.
func (m *Model) pickChoice(choice int) tea.Cmd {
	q, r := m.question(), &m.lesson().reply
	if slices.Contains(r.said, choice) {
		return nil
	}
	said := append(r.said, choice)
	if q.Form == lesson.Choice || len(said) == len(q.Choices) {
		return m.answer(said)
	}
	r.said, r.cursor = said, 0
	for slices.Contains(said, r.cursor) {
		r.cursor++
	}
	return nil
}

// answer runs the commands that the question is about.
func (m *Model) answer(said lesson.Answer) tea.Cmd {
	w := m.lesson()
	switch {
	case m.queue.busy:
		m.message.fail(m.queue.errBusy())
		return nil
	case !m.live():
		m.message.fail(errDead)
		return nil
	}
	m.message.clear()
	m.moveTo(moment{end: true})
	w.pages[w.at].said, w.reply = said, reply{}
	return m.nextPage()
}

// judge compares the learner's answer with the run.
func (m *Model) judge(w *walk, p *page) {
	q := p.Answers
	right := q.Right(m.scene.Last, p.said)
	switch {
	case right == nil:
		p.verdict = verdict{text: "In this run, no answer fits."}
		return
	case p.said == nil:
		p.verdict = verdict{text: "The answer: " + q.Say(right) + "."}
		return
	case slices.Equal(right, p.said):
		p.verdict = verdict{theme.Done, "Right: " + q.Say(right) + "."}
	case q.Form == lesson.Order:
		p.verdict = verdict{theme.Failed, "The order is different: " + q.Say(right) + "."}
	case q.Form == lesson.Number:
		p.verdict = verdict{theme.Failed, fmt.Sprintf("You expected %d. The answer is %d.", p.said[0], right[0])}
	default:
		p.verdict = verdict{theme.Failed, fmt.Sprintf("You expected %q. The answer is %q.", q.Say(p.said), q.Say(right))}
	}
	w.result.Answered(q.N, slices.Equal(right, p.said))
}

func (m *Model) sayHowToAnswer() {
	switch q := m.question(); q.Form {
	case lesson.Choice:
		m.message.say("to answer, press the number of a choice")
	case lesson.Number:
		m.message.say("to answer, type a number and press enter")
	case lesson.Order:
		m.message.say("to answer, press the numbers of all steps, in the order in which they happen")
	}
}

// answerKeys returns the keys that answer a question, for the last row.
func answerKeys(q *lesson.Question) []keys.Binding {
	key := func(name, does string) keys.Binding { return keys.Binding{Keys: []string{name}, Short: does} }
	digits := fmt.Sprint("1–", len(q.Choices))
	if len(q.Choices) == len(choiceKeys) {
		digits = "0–9"
	}
	switch q.Form {
	case lesson.Number:
		return []keys.Binding{key("0–9", "type a number"), key("enter", "answer")}
	case lesson.Order:
		return []keys.Binding{key(digits, "in order"), key("backspace", "undo")}
	}
	return []keys.Binding{key(digits+" or enter", "answer")}
}
