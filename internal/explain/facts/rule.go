package facts

import (
	"slices"

	"raftscope/internal/grammar"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Rules returns the positions of the commands that made fault rules, also of cleared ones. The first is rule 1.
func Rules(v replay.View) (events []uint32) {
	for _, event := range v.Faults() {
		// A fault of a single operation makes no rule.
		if f, ok := recorded.At(v.Timeline(), int(event)).Done().(grammar.Fault); ok && f.Machine.Form == 0 {
			events = append(events, event)
		}
	}
	return events
}

// RulesSince returns the numbers of the fault rules that nobody had cleared by a time, including newer ones.
func RulesSince(v replay.View, from sm.Time) (numbers []int) {
	run, made := v.Timeline(), 0
	for _, event := range v.Commands() {
		switch c := recorded.At(run, int(event)).Done().(type) {
		case grammar.Fault:
			if c.Machine.Form == 0 {
				made++
				numbers = append(numbers, made)
			}
		case grammar.Clear:
			if run.Event(int(event)).At <= from {
				numbers = slices.DeleteFunc(numbers, func(n int) bool { return c.All || n == c.Rule })
			}
		}
	}
	return numbers
}

// RuleActsUntil returns when the rule that hit an operation was cleared, or Forever. It returns 0 if there is no such rule, or
// if that may spare the next operation.
func RuleActsUntil(v replay.View, op replay.MachineView) sm.Time {
	run, rules, number := v.Timeline(), Rules(v), FaultOn(op).By.Rule
	if number < 1 || number > len(rules) {
		return 0
	}
	if rule, _ := recorded.At(run, int(rules[number-1])).Done().(grammar.Fault); rule.Count > 0 || rule.Chance < 1 {
		return 0
	}
	made, _ := slices.BinarySearch(v.Commands(), rules[number-1])
	for _, event := range v.Commands()[made:] {
		if c, _ := recorded.At(run, int(event)).Done().(grammar.Clear); c.All || c.Rule == number {
			return run.Event(int(event)).At
		}
	}
	return Forever
}

// OpsOf returns what a rule selects, or what a rule would have to select to hit the operation of a single fault. The view ends
// before the command. The result is zero if a long run has forgotten that operation.
func OpsOf(before replay.View, c grammar.Fault) grammar.Ops {
	if c.Machine.Form == 0 {
		return c.Ops
	}
	op := before.Find(c.Machine)
	if !op.Known() {
		return grammar.Ops{}
	}

	kind := op.Kind().Model()
	if from, to, ok := op.Ends(); ok {
		return grammar.Ops{Kind: kind.Name(), From: from, To: to, Answers: IsMessage(op) && op.StateName() != catalog.Sent}
	}
	if kind == catalog.Entry {
		return grammar.Ops{Kind: grammar.FSM, Node: op.Node()}
	}
	return grammar.Ops{Kind: kind.Name(), Node: op.Node()}
}
