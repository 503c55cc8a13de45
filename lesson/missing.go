package lesson

import (
	"fmt"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/narrate"
	"raftscope/sm/catalog"
)

// Missing says what is true instead of the goal: "the client of set x 1 was told ok". It is about the first part of the
// goal that does not hold, and empty if there are no plain words for that. The task began after from events.
func (task *Task) Missing(v replay.View, from int) string {
	for _, c := range parts(task.Goal) {
		ref := machineOf(c)
		m := v.Find(ref)
		if request := requests[ref.Kind]; request != "" && ref.Form == cond.Newest && (!m.Known() || m.BornEvent() < from) {
			return "there is no new " + request
		}
		if !v.Holds(c) {
			return instead(v, c, m)
		}
	}
	return ""
}

// requests has words for the machines that a learner starts.
var requests = map[string]string{
	catalog.Exec.Name(): "write", catalog.Read.Name(): "read", catalog.ConfigChange.Name(): "membership change",
}

// parts splits a condition at each "and".
func parts(c cond.Cond) []cond.Cond {
	if both, ok := c.(cond.And); ok {
		return append(parts(both.A), parts(both.B)...)
	}
	return []cond.Cond{c}
}

// machineOf returns the machine that a condition is about, or the zero Ref.
func machineOf(c cond.Cond) cond.Ref {
	switch c := c.(type) {
	case cond.Not:
		return machineOf(c.C)
	case cond.Told:
		return c.Machine
	case cond.Fate:
		return c.Machine
	case cond.Spent:
		return c.Machine
	case cond.Attr:
		return c.Machine
	case cond.MachineIs:
		return c.Machine
	}
	return cond.Ref{}
}

// instead is View.Saw without the names of machines and attributes. m is the machine of c, if there is one.
func instead(v replay.View, c cond.Cond, m replay.MachineView) string {
	switch c := c.(type) {
	case cond.Not:
		return instead(v, c.C, m)
	case cond.Or:
		a, b := instead(v, c.A, v.Find(machineOf(c.A))), instead(v, c.B, v.Find(machineOf(c.B)))
		if a == b || a == "" || b == "" {
			return a
		}
		return a + ", and " + b
	case cond.Order:
		var steps []string
		for _, s := range c.Steps {
			steps = append(steps, stepText(s))
		}
		return "the order must be that " + strings.Join(steps, ", then ")
	case cond.Index, cond.Leader, cond.NodeState, cond.LogsEqual, cond.StatesEqual:
		return v.Saw(c)
	}
	if !m.Known() {
		return ""
	}
	name := narrate.LabelOf(v, m.Machine).What
	if requests[m.Kind().Name()] == "" {
		name += " on " + m.Node()
	} else if m.Open() {
		return name + " has no answer"
	}
	if attr, ok := c.(cond.Attr); ok {
		if result, ok := m.Attr(attr.Key); ok && attr.Key == catalog.AttrResult {
			return fmt.Sprintf("%s returned %s", name, result)
		}
		c = cond.Told{Machine: attr.Machine}
	}
	return strings.NewReplacer(m.Name(), name, m.StateName(), strings.ToLower(m.StateName())).Replace(v.Saw(c))
}
