package lesson

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// Missing says what is true instead of the goal: "the client of set x 1 was told ok". It is about the first part of the
// goal that does not hold, and empty if there are no plain words for that. The task began after from events.
func (task *Task) Missing(v replay.View, from int) string {
	began := v.Timeline().At(from)
	for _, c := range parts(task.Goal) {
		ref := machineOf(c)
		m := v.Find(ref)
		if request := requests[ref.Kind]; request != "" && ref.Form == cond.Newest && !belongsToTask(began, m) {
			return "there is no new " + request
		}
		if !v.Holds(c) {
			return cmp.Or(notYet(began, v, c), describeInstead(v, c, m))
		}
	}
	return ""
}

// belongsToTask reports whether a request was in flight when a task began, or started later.
func belongsToTask(began replay.View, request replay.MachineView) bool {
	return request.Known() && (request.BornEvent() >= began.Events() || began.Of(request.Machine).Open())
}

// NeedsAnotherWrite reports whether the goal is to lose the newest write, but that write is safe.
func (task *Task) NeedsAnotherWrite(v replay.View) bool {
	return slices.ContainsFunc(parts(task.Goal), func(c cond.Cond) bool {
		_, late := tooLateToLose(v, c)
		return late && machineOf(c).Form == cond.Newest
	})
}

// tooLateToLose reports whether a condition asks for the loss of a write that has passed its point of no return.
func tooLateToLose(v replay.View, c cond.Cond) (write facts.EntryAtRisk, late bool) {
	fate, ok := c.(cond.Fate)
	if !ok || !slices.Contains(lostFates, fate.Fate) {
		return write, false
	}
	m := v.Find(fate.Machine)
	if !m.Known() {
		return write, false
	}
	write, ok = facts.StakeOf(v, m)
	return write, ok && write.IsSafe(v)
}

// Hopeless reports whether the goal needs a certain write to be committed, but that write is lost.
func (task *Task) Hopeless(v replay.View) bool {
	return slices.ContainsFunc(parts(task.Goal), func(c cond.Cond) bool { return needsLost(v, c) })
}

func needsLost(v replay.View, c cond.Cond) bool {
	switch c := c.(type) {
	case cond.Or:
		return needsLost(v, c.A) && needsLost(v, c.B)
	case cond.Fate: // another write can take the place of the newest one
		return (c.Fate == replay.FateCommitted || c.Fate == replay.FateApplied) && c.Machine.Form != cond.Newest && v.Holds(lost(c.Machine))
	}
	return false
}

// requests has words for the machines that a learner starts.
var requests = map[string]string{
	catalog.Exec.Name(): "write", catalog.Read.Name(): "read", catalog.ConfigChange.Name(): "membership change",
}

// achievements has words for a machine that a node has brought into a state.
var achievements = []struct {
	kind         *sm.Kind
	state, words string
}{
	{catalog.Election, catalog.Won, "won an election"},
	{catalog.Vote, catalog.Rejected, "refused a vote"},
	{catalog.AppendRPC, catalog.Done, "had entries confirmed"},
	{catalog.Entry, catalog.Truncated, "removed an entry"},
	{catalog.Truncate, catalog.Done, "removed an entry"},
	{catalog.Snapshot, catalog.Done, "taken a snapshot"},
	{catalog.Restore, catalog.Done, "loaded a snapshot"},
}

// notYet says that what a condition counts or waits for has not happened between two moments. It is empty if it has,
// or if there are no words for it.
func notYet(began, now replay.View, c cond.Cond) string {
	var kind, node, state string
	switch c := c.(type) {
	case cond.Count:
		kind, node, state = c.Kind, c.Node, c.State
	case cond.MachineIs:
		kind, node, state = c.Machine.Kind, c.Machine.Node, c.State
	}
	for _, a := range achievements {
		switch {
		case a.kind.Name() != kind || !strings.EqualFold(a.state, state):
		case now.CountOn(a.kind, node, a.state) > began.CountOn(a.kind, node, a.state):
		case node == "":
			return "no node has " + a.words + " since the task began"
		default:
			return node + " has not " + a.words + " since the task began"
		}
	}
	return ""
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
	case cond.Safe:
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

// describeInstead is View.DescribeActual without the names of machines and attributes. m is the machine of c, if there is one.
func describeInstead(v replay.View, c cond.Cond, m replay.MachineView) string {
	switch c := c.(type) {
	case cond.Not:
		return describeInstead(v, c.C, m)
	case cond.Or:
		a, b := describeInstead(v, c.A, v.Find(machineOf(c.A))), describeInstead(v, c.B, v.Find(machineOf(c.B)))
		if a == b || a == "" || b == "" || reflect.TypeOf(c.A) != reflect.TypeOf(c.B) { // the first one is the usual way
			return a
		}
		return a + ", and " + b
	case cond.Order:
		var steps []string
		texts := stepTexts(c.Steps)
		for _, s := range c.Steps {
			steps = append(steps, texts[s])
		}
		return "the order must be that " + strings.Join(steps, ", then ")
	case cond.Violation:
		if v.Holds(c) {
			return "this run has broken " + cmp.Or(c.Rule, "an invariant")
		}
		return v.DescribeActual(c)
	case cond.Index, cond.Leader, cond.NodeState, cond.LogsEqual, cond.StatesEqual, cond.CanWin, cond.Safe:
		return v.DescribeActual(c)
	}
	if !m.Known() {
		return ""
	}
	name := narrate.LabelOf(v, m.Machine).What
	if attr, ok := c.(cond.Attr); ok && attr.Key == cond.Label && requests[m.Kind().Name()] != "" {
		return fmt.Sprintf("the newest %s is %s", requests[m.Kind().Name()], name)
	}
	if fate, ok := c.(cond.Fate); ok && v.Holds(lost(fate.Machine)) {
		if fate.Fate == replay.FateTruncated && v.Holds(fates(fate.Machine, replay.FateLost)) {
			return name + " is lost, but not truncated yet"
		}
		return name + " is lost"
	}
	switch write, late := tooLateToLose(v, c); {
	case late && facts.IsCommitted(write.Fate):
		return name + " is committed, so it can no longer be lost"
	case late:
		return name + " is safe, so it can no longer be lost"
	}
	if requests[m.Kind().Name()] == "" {
		name += " on " + m.Node()
	} else if m.Open() {
		return name + " has no response"
	}
	if attr, ok := c.(cond.Attr); ok {
		if result, ok := m.Attr(attr.Key); ok && attr.Key == catalog.AttrResult {
			return fmt.Sprintf("%s returned %s", name, result)
		}
		c = cond.Told{Machine: attr.Machine}
	}
	return strings.NewReplacer(m.Name(), name, m.StateName(), strings.ToLower(m.StateName())).Replace(v.DescribeActual(c))
}
