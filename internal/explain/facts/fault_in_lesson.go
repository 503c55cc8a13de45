package facts

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// InLesson reports whether a lesson shows the run. Its readers have not typed the fault rules, and do not know raftscope's internals.
func InLesson(v replay.View) bool {
	return v.Timeline() != nil && v.Timeline().Lesson() != nil
}

// SetsStage reports whether a lesson only uses a fault to decide who campaigns first.
func SetsStage(v replay.View, f *faultlist.Origin) bool {
	lesson := v.Timeline().Lesson()
	c, isTimeouts := f.Command.(grammar.Timeouts)
	if lesson == nil || !isTimeouts {
		return false
	}

	return slices.ContainsFunc(lesson.Staging, func(staged grammar.Timeouts) bool {
		return staged.Node == c.Node && staged.Factor == c.Factor
	})
}

// CitableCause returns the cause of a fault as an explanation may cite it. In a lesson, a rule has no number.
func CitableCause(v replay.View, by catalog.Hold) catalog.Hold {
	if InLesson(v) {
		by.Rule = 0
	}
	return by
}

// CitesRule reports whether a result of [CitableCause] is a rule with its number.
func CitesRule(by catalog.Hold) bool { return by.Cause == catalog.HoldByRule && by.Rule > 0 }

// CauseWords names a result of [CitableCause]: "rule 2", or "a fault".
func CauseWords(by catalog.Hold) string {
	if by.Cause == catalog.HoldByRule && !CitesRule(by) {
		return "a fault"
	}
	return by.String()
}

// Invariant returns "the invariant log-matching". In a lesson, an invariant has no name.
func Invariant(v replay.View, name string) string {
	if InLesson(v) {
		return "an invariant"
	}
	return "the invariant " + name
}
