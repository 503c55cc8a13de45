package scenario

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/rules"
)

// tellBroken prints the violations up to a moment that are not printed yet.
func (r *scenarioRunner) tellBroken(v replay.View) {
	if v.CountBroken("") <= r.toldBroken {
		return
	}
	for _, b := range v.BrokenRules()[r.toldBroken:] {
		r.w.printf("! %s  %s\n", human.Seconds(b.At), human.Clean(narrate.BrokenLine(r.violations.Next(b))))
		r.toldBroken++
	}
}

// countViolations counts the violations, and those that the scenario does not expect, and words the first of these. A scenario can
// expect a violation to show a bug in raft.
func (r *scenarioRunner) countViolations() (all, unexpected int, first string) {
	found := r.session.Timeline().BrokenRules()
	for _, v := range found {
		if !slices.Contains(r.expects, v.Rule) && !slices.Contains(r.expects, "") {
			if unexpected++; first == "" {
				first = v.Rule + ": " + v.Sentence
			}
		}
	}
	return len(found), unexpected, first
}

// forgottenLines names the checks that needed a past that a long run has forgotten. Unlike real servers, a simulated run has no other
// reason to leave all rules or election-safety undecided.
func forgottenLines(all []rules.Undecided) (lines []string) {
	for _, u := range all {
		if u.Rule == rules.AnyRule || u.Rule == rules.ElectionSafety {
			lines = append(lines, "not decided, "+human.Plural(u.Times, "time")+": "+u.Reason)
		}
	}
	return lines
}

// brokenText returns the number of violations for the last line.
func brokenText(v Verdict) string {
	switch expected := v.Broken - v.Violations; {
	case v.Broken == 0:
		return ""
	case v.Violations == 0:
		return fmt.Sprintf(", %s as expected", human.Plural(expected, "violation"))
	case expected == 0:
		return ", " + strings.ToUpper(human.Plural(v.Violations, "violation"))
	default:
		return fmt.Sprintf(", %s besides %d that were expected", strings.ToUpper(human.Plural(v.Violations, "violation")), expected)
	}
}
