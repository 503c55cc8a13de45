package lesson

import (
	"math"
	"slices"
	"sort"
	"strconv"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
)

// AnswerForm says how a question is answered.
type AnswerForm uint8

// The forms of questions.
const (
	Choice AnswerForm = iota // with one of its choices
	Number                   // with a number
	Order                    // with all of its choices, in the order in which they happen
)

// Question asks what will happen. The run decides which answer is right.
type Question struct {
	N       int // its number in the lesson, from 1
	Text    string
	Form    AnswerForm
	Choices []string
	Expect  grammar.Pos // the command at which the run answers it

	asked cond.Cond
	conds []cond.Cond      // for Choice: when each choice is right
	steps []cond.OrderStep // for Order: what each choice is

	isYesOrNo bool
}

// IsYesOrNo reports whether the choices are yes and no, in this order.
func (q *Question) IsYesOrNo() bool { return q.isYesOrNo }

// Answer is the position of a choice, from 0, or a number, or the positions of all choices in order.
type Answer []int

// Say returns an answer in words.
func (q *Question) Say(a Answer) string {
	words := make([]string, len(a))
	for i, n := range a {
		if q.Form == Number {
			words[i] = strconv.Itoa(n)
		} else {
			words[i] = q.Choices[n]
		}
	}
	return strings.Join(words, ", then ")
}

// Right returns the answer that a run gives, or nil if none fits. Several choices can be right, for example if two nodes
// lead. Then it prefers said, which may be nil.
func (q *Question) Right(v replay.View, said Answer) Answer {
	switch q.Form {
	case Number:
		return q.rightNumber(v)
	case Order:
		return q.rightOrder(v)
	}
	if said != nil && v.Holds(q.conds[said[0]]) {
		return said
	}
	var right Answer
	for i, c := range q.conds {
		if v.Holds(c) && (right == nil || c.String() == q.asked.String()) {
			right = Answer{i}
		}
	}
	return right
}

// rightNumber searches for the number, because a condition only says yes or no.
func (q *Question) rightNumber(v replay.View) Answer {
	if c, ok := q.asked.(cond.Attr); ok && v.Holds(c) { // it may be a text, which has no order
		return Answer{int(c.Value.Num)}
	}
	n := sort.Search(math.MaxInt, func(n int) bool { return v.Holds(compared(q.asked, cond.LessEqual, n)) })
	if !v.Holds(compared(q.asked, cond.Equal, n)) {
		return nil
	}
	return Answer{n}
}

func (q *Question) rightOrder(v replay.View) (right Answer) {
	inOrder := func(steps ...cond.OrderStep) bool { return v.Holds(cond.Order{Steps: steps}) }
	for i, step := range q.steps {
		if !inOrder(step) { // it never happened
			return nil
		}
		at := sort.Search(len(right), func(k int) bool { return inOrder(step, q.steps[right[k]]) })
		right = slices.Insert(right, at, i)
	}
	return right
}
