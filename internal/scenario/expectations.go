package scenario

import (
	"context"
	"slices"

	"raftscope/engine"
	"raftscope/internal/explain/history"
	"raftscope/internal/explain/knownbugs"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/rules"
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

// Death describes the end of a cluster's process, which leaves no trace in the events. err is that of the last command. It may
// only be nil if the session knows of a death.
func Death(s *engine.Session, err error) knownbugs.Diagnosis {
	death, v := s.Death(), s.Timeline().View()
	if death == nil {
		death = &engine.Death{Reason: err.Error()}
	}
	broken := rules.Violation{Rule: knownbugs.ProcessRule, Sentence: death.Reason, At: v.Now(), Seq: v.Seq()}
	return knownbugs.Diagnosis{Class: knownbugs.DeathClass(death.Blame), Violation: broken}
}
