package facts

import (
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// StandingRules returns the fault rules that are not cleared, also spent ones.
func StandingRules(v replay.View) []grammar.RuleState {
	return RuleStates(v, v.Injected().StandingRules())
}

// RulesSince returns the numbers of the fault rules that nobody had cleared by a time, including newer ones.
func RulesSince(v replay.View, from sm.Time) (numbers []int) {
	faults := v.Injected()
	for _, rule := range faults.Rules() {
		if faults.Status(rule).To > from {
			numbers = append(numbers, rule.Rule)
		}
	}
	return numbers
}

// RuleActsUntil returns when the rule that hit an operation was cleared, or Forever. It returns 0 if there is no such rule, or
// if that may spare the next operation.
func RuleActsUntil(v replay.View, op replay.MachineView) sm.Time {
	faults := v.Injected()
	rule := faults.Rule(FaultOn(op).By.Rule)
	if rule == nil {
		return 0
	}
	if c := rule.Command.(grammar.Fault); c.Count > 0 || c.Chance < 1 {
		return 0
	}
	return faults.Status(rule).To
}

// OpsOf returns what a rule selects, or what a rule would have to select to hit the operation of a single fault. The view ends
// before the command.
func OpsOf(before replay.View, c grammar.Fault) grammar.OpSelector {
	event := before.Events()
	if f := before.Timeline().At(event + 1).Injected().BegunAt(event); f != nil {
		return f.Ops
	}
	return c.Ops
}
