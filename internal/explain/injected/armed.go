package injected

import (
	"slices"

	"raftscope/replay"
	"raftscope/replay/faultlist"
	"raftscope/replay/grammar"
	"raftscope/sm/catalog"
)

// The words for some rules read like a report: "truncation held", "disk write fails". While that has not happened, they are in the
// future tense. Other words are true from the start: "drops heartbeat", "slow disk".

// isArmed reports whether a rule holds nothing now, or has not yet hit the work of a disk or an FSM.
func (f *Fault) isArmed(v replay.View, listed *faultlist.Fault) bool {
	if f.Kind != faultlist.Rule {
		return false
	}

	isOfMessages := f.Ops.From != "" || f.Ops.Kind == grammar.AnyMessage || slices.Contains(grammar.MessageKinds(), f.Ops.Kind)
	isOfWholeDevice := slices.Contains([]string{grammar.AnyDisk, catalog.Append.Name(), grammar.FSM}, f.Ops.Kind)
	//raftscope:covers faultVerb
	//raftscope:except Drop Duplicate Reorder Corrupt: a rule of these always counts as acting
	switch verb := f.Command.(grammar.Fault).Verb; {
	case verb == grammar.Hold:
		return len(f.Held) == 0
	case isOfMessages: // most messages have no event, so a hit may not show
		return false
	case verb == grammar.Fail, verb == grammar.CrashAt, verb == grammar.Delay && !isOfWholeDevice:
		return v.Injected().Hits(listed) == 0
	}
	return false
}

// isArmedOn is IsArmed for one node. A hold on all nodes can have an operation on only some of them.
func (f *Fault) isArmedOn(node string) bool {
	isOfNode := func(op replay.MachineView) bool {
		_, to, _ := op.Ends()
		return op.Node() == node || to == node
	}
	return f.IsArmed || len(f.Held) > 0 && f.Command.(grammar.Fault).Verb == grammar.Hold && !slices.ContainsFunc(f.Held, isOfNode)
}

// ArmedLabel is List.Label for a fault that IsArmed: "will hold truncation on n2".
func (f *Fault) ArmedLabel(roster []string) string {
	c := f.Command.(grammar.Fault)
	if c.Verb == grammar.CrashAt { // its label begins with the verb, and says when
		label, _ := List{*f}.Label(roster)
		return "will " + label
	}

	node, places := placesOf(f.Ops)
	return always(armedWords(c.Verb, operationNoun(c, f.Ops)+places[0])).with([]string{node}, roster)
}

func armedWords(verb grammar.FaultVerb, what string) string {
	switch verb {
	case grammar.Fail:
		return what + " will fail"
	case grammar.CrashAt:
		return "will crash at " + what
	}
	return "will " + string(verb) + " " + what
}
