package finding

import (
	"slices"

	"raftscope/replay"
)

// Diagnose returns the first violation of each class in a run, in the order in which they happened.
func Diagnose(v replay.View) (all []Diagnosis) {
	for _, broken := range v.BrokenRules() {
		d := Diagnosis{Class: Class{Rule: broken.Rule}, Violation: broken}
		if !slices.ContainsFunc(all, func(o Diagnosis) bool { return o.Class.Equal(d.Class) }) {
			all = append(all, d)
		}
	}
	return all
}
