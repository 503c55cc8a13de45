package narrate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar/synonym"
	"raftscope/sm/catalog"
)

// Condition words a condition as a clause that can follow "until".
func Condition(v replay.View, condition cond.Cond) string {
	return human.Clean(conditionWords(v, condition))
}

// conditionWords words a condition as a clause that can follow "until".
func conditionWords(v replay.View, condition cond.Cond) string {
	if words := cmp.Or(namedEvent(condition), operationCondition(condition), namedEventOfNodes(condition)); words != "" {
		return words
	}

	switch c := condition.(type) {
	case cond.Not:
		return "it is not true that " + operandWords(v, c.C)
	case cond.And:
		return operandWords(v, c.A) + " and " + operandWords(v, c.B)
	case cond.Or:
		return operandWords(v, c.A) + " or " + operandWords(v, c.B)
	}
	return cmp.Or(clusterCondition(condition), machineCondition(v, condition), eventCondition(condition), strconv.Quote(condition.String())+" holds")
}

// operandWords adds parentheses where a reader could group the parts in two ways.
func operandWords(v replay.View, c cond.Cond) string {
	switch c.(type) {
	case cond.And, cond.Or, cond.Not:
		return "(" + conditionWords(v, c) + ")"
	}
	return conditionWords(v, c)
}

var markWords = map[cond.NodeNumber]string{
	cond.Commit:  "commit index",
	cond.Applied: "applied index",
	cond.Last:    "last index",
	cond.Term:    "term",
	cond.Config:  "configuration index",
	cond.Voters:  "number of voters",
}

var comparisonWords = map[cond.Op]string{
	cond.Equal:        " is ",
	cond.NotEqual:     " is not ",
	cond.Less:         " is below ",
	cond.LessEqual:    " is at most ",
	cond.Greater:      " is above ",
	cond.GreaterEqual: " is at least ",
}

func clusterCondition(condition cond.Cond) string {
	switch c := condition.(type) {
	case cond.CommitTerm:
		if c.Op == cond.Greater {
			return "a leader after term " + itoa(c.N) + " commits an entry"
		}
		return "the term of the newest committed entry" + comparisonWords[c.Op] + itoa(c.N)
	case cond.Leader:
		return cmp.Or(c.Node, "a node") + " leads"
	case cond.CanWin:
		return c.Node + " can win an election"
	case cond.NodeState:
		return c.Node + "'s state is " + strings.ToLower(c.Role)
	case cond.Changed:
		return c.Node + "'s " + c.Field + " changes"
	case cond.Index:
		return "the " + markWords[c.What] + " of " + nodeWord(c.Node) + comparisonWords[c.Op] + itoa(c.N)
	case cond.Answered:
		return "all requests are answered"
	case cond.Idle:
		return "the cluster is idle"
	case cond.LogsEqual:
		return "all running nodes have the same log"
	case cond.StatesEqual:
		return "all running nodes have the same data"
	case cond.Count:
		return "the number of " + c.Kind + " operations" + Around(" on ", c.Node, "") + Around(" in the state ", c.State, "") + comparisonWords[c.Op] + itoa(c.N)
	case cond.Violation:
		return cmp.Or(Around("the invariant ", c.Rule, ""), "an invariant") + " is broken"
	case cond.Violations:
		return "the number of violations" + Around(" of ", c.Rule, "") + comparisonWords[c.Op] + itoa(c.N)
	}
	return ""
}

var toldWords = map[cond.Answer]string{cond.ToldOK: " is told ok", cond.ToldError: " gets an error", cond.ToldNothing: " has no response"}

func machineCondition(v replay.View, condition cond.Cond) string {
	switch c := condition.(type) {
	case cond.Safe:
		return refWords(v, c.Machine) + " is safe"
	case cond.MachineIs:
		return refWords(v, c.Machine) + " is in the state " + c.State
	case cond.Told:
		return "the client of " + refWords(v, c.Machine) + toldWords[c.What]
	case cond.Fate:
		return refWords(v, c.Machine) + " is " + strings.ReplaceAll(c.Fate, "-", " ")
	case cond.Attr:
		return "the field " + c.Key + " of " + refWords(v, c.Machine) + comparisonWords[c.Op] + clipLabel(c.Value.Text)
	case cond.Spent:
		return "the " + c.Part + " time of " + refWords(v, c.Machine) + comparisonWords[c.Op] + lengthWords(c.Time)
	case cond.Order:
		var steps []string
		for _, step := range c.Steps {
			steps = append(steps, refWords(v, step.Machine)+" enters the state "+step.State)
		}
		return strings.Join(steps, ", and then ")
	}
	return ""
}

func eventCondition(condition cond.Cond) string {
	switch c := condition.(type) {
	case cond.NodeIs:
		return "an event is on " + c.Node
	case cond.KindIs:
		return "an operation of the kind " + c.Kind + " changes"
	case cond.StateIs:
		return "an operation enters the state " + c.State
	case cond.MoveIs:
		return "an operation moves" + Around(" from ", c.From, "") + Around(" to ", c.To, "")
	case cond.TypeIs:
		return "an event has the type " + c.Type.String()
	case cond.Slow:
		return "an operation leaves a state after more than " + lengthWords(c.Than)
	case cond.HasAttr:
		return "an operation's field " + c.Key + comparisonWords[c.Op] + clipLabel(c.Value.Text)
	case cond.Says:
		return "an event mentions " + strconv.Quote(clipLabel(c.Text))
	}
	return ""
}

// refWords names a machine that may not exist yet. The newest one of a kind can be another by the time a condition holds.
func refWords(v replay.View, ref cond.Ref) string {
	on := Around(" on ", ref.Node, "")
	switch m := v.Find(ref); {
	case ref.Form == cond.Newest || ref.Form == cond.NewestOn:
		return "the newest " + ref.Kind + on
	case ref.Form == cond.EntryAt:
		return entryOf(ref.Term, ref.Index) + on
	case m.Known() && catalog.IsUserRequest(m.Kind().Model()):
		return callName(m)
	case m.Known() && ref.Form == cond.ByID:
		return plainName(v, m)
	case ref.Form == cond.ByID:
		return ref.String()
	}
	return ref.Kind + " number " + itoa(ref.N) + on
}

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

// UndecidedEvents says for how many events of a long run a filter has no answer. It has no period.
func UndecidedEvents(n int) string {
	return "Not decided for " + human.Count(n, "event") + " about old entries"
}
