package narrate

import (
	"slices"
	"strings"
	"sync"

	"raftscope/replay/cond"
	"raftscope/replay/grammar/synonym"
)

// namedEvent returns the prompt's words for a condition that has a name there, like "truncation". For others, it returns "".
func namedEvent(condition cond.Cond) string { return namedEvents()[condition.String()] }

// namedEvents has those words by the condition as it prints itself, which may differ from how the prompt's table spells it.
var namedEvents = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for _, e := range slices.Concat(synonym.Events, synonym.Operations) {
		c, err := cond.Parse(1, e.Condition(), cond.Scope{})
		if err == nil {
			all[c.String()] = e.Doc
		}
	}
	return all
})

// namedEventOfNodes is namedEvent for a name with a node or a link, like "AppendEntries n1>n2".
func namedEventOfNodes(condition cond.Cond) string {
	both, ok := condition.(cond.And)
	if !ok {
		return namedEvent(condition)
	}
	if words := namedEvent(condition); words != "" {
		return words
	}

	words := namedEventOfNodes(both.A)
	switch c := both.B.(type) {
	case cond.NodeIs:
		for _, subject := range []string{"a node ", "a leader ", "a candidate "} {
			if rest, ok := strings.CutPrefix(words, subject); ok {
				return c.Node + " " + rest
			}
		}
	case cond.Says:
		if node, ok := synonym.Receiver(c.Text); ok && words != "" {
			return words + " to " + node
		}
	case cond.Or:
		from, _ := c.A.(cond.NodeIs)
		to, _ := c.B.(cond.Says)
		if node, ok := synonym.Receiver(to.Text); ok && node == from.Node && words != "" {
			return words + ", from or to " + node
		}
	}
	return ""
}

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
