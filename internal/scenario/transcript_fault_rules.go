package scenario

import (
	"slices"

	"raftscope/engine"
	"raftscope/replay/grammar"
)

// printClearedRules names the rules that a command has removed and that never matched.
func (r *scenarioRunner) printClearedRules(before []engine.RuleState) {
	now := r.session.Status().Rules
	for _, rule := range before {
		gone := !slices.ContainsFunc(now, func(other engine.RuleState) bool { return other.N == rule.N })
		if gone && rule.Fired == 0 {
			r.w.say("rule %d (%s) never matched", rule.N, rule.Text)
		}
	}
}

// ruleNumber prints the number of a new rule.
func (r *scenarioRunner) ruleNumber(c grammar.Fault) {
	if rules := r.session.Status().Rules; c.Machine.Form == 0 && len(rules) > 0 {
		r.w.say("rule %d", rules[len(rules)-1].N)
	}
}

// printUnusedRules names the rules that never matched. They are probably mistakes.
func (t *transcript) printUnusedRules(rules []engine.RuleState) {
	for _, rule := range rules {
		if rule.Fired == 0 {
			t.printf("= rule %d (%s) never matched\n", rule.N, rule.Text)
		}
	}
}
