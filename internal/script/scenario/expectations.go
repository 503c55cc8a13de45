package scenario

import (
	"context"
	"slices"

	"raftscope/internal/explain/history"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/replay/cond"
)

// Expectations returns a command for each rule that a run breaks. A scenario that ends with them expects its violations.
func Expectations(run replay.View) (all []grammar.Command) {
	var seen []string
	for _, v := range run.Timeline().BrokenRules() {
		if !slices.Contains(seen, v.Rule) {
			seen, all = append(seen, v.Rule), append(all, grammar.Expect{Cond: cond.Violation{Rule: v.Rule}})
		}
	}
	if holds, _, _ := history.Expect(context.Background(), run, cond.NotLinearizable()); holds {
		all = append(all, grammar.Expect{Cond: cond.NotLinearizable()})
	}
	return all
}
