package narrate

import (
	"sync"

	"raftscope/replay/cond"
	"raftscope/replay/grammar/synonym"
)

// namedEvent returns the prompt's words for a condition that has a name there, like "truncation". For others, it returns "".
func namedEvent(condition cond.Cond) string { return namedEvents()[condition.String()] }

// namedEvents has those words by the condition as it prints itself, which may differ from how the prompt's table spells it.
var namedEvents = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for _, e := range synonym.Events {
		c, err := cond.Parse(1, e.Condition(), cond.Scope{})
		if err == nil {
			all[c.String()] = e.Doc
		}
	}
	return all
})

// operationCondition words a kind and a state, and perhaps a node, as one clause: they are all about the same operation.
// For other conditions, it returns "".
func operationCondition(condition cond.Cond) string {
	var kind, node, state string
	for _, part := range conjuncts(condition) {
		var field *string
		var value string
		switch c := part.(type) {
		case cond.KindIs:
			field, value = &kind, c.Kind
		case cond.NodeIs:
			field, value = &node, c.Node
		case cond.StateIs:
			field, value = &state, c.State
		}
		if field == nil || *field != "" {
			return ""
		}
		*field = value
	}

	if kind == "" || state == "" {
		return ""
	}
	return "an operation of the kind " + kind + Around(" on ", node, "") + " enters the state " + state
}

// conjuncts returns the conditions that must all hold.
func conjuncts(condition cond.Cond) []cond.Cond {
	if both, ok := condition.(cond.And); ok {
		return append(conjuncts(both.A), conjuncts(both.B)...)
	}
	return []cond.Cond{condition}
}
