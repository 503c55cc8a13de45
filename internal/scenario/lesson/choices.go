package lesson

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/sm/catalog"
)

// stepsMax is the largest number of steps to put in order, because each has a digit.
const stepsMax = 9

// about computes the form and the choices of a question from its expect. The condition names one value, and the other
// values of that kind are the other choices.
func (q *Question) about(e grammar.Expect, nodes []string) {
	q.Expect, q.asked = e.Position(), subject(e.Cond)
	switch c := q.asked.(type) {
	case cond.Told:
		q.offer("ok", cond.Told{Machine: c.Machine, What: cond.ToldOK})
		q.offer("an error", cond.Told{Machine: c.Machine, What: cond.ToldError})
		q.offer("nothing", cond.Told{Machine: c.Machine, What: cond.ToldNothing})
	case cond.Fate: // an applied entry is committed too, so these must not be two choices
		q.offer("committed", fates(c.Machine, replay.FateCommitted, replay.FateApplied))
		q.offer("lost", lost(c.Machine))
		q.offer("still undecided", fates(c.Machine, replay.FateUndecided))
		q.offer("never stored", fates(c.Machine, replay.FateNeverStored))
	case cond.NodeState:
		if roles := []string{catalog.Follower, catalog.Candidate, catalog.Leader}; slices.Contains(roles, strings.ToLower(c.Role)) {
			for _, role := range roles {
				q.offer(role, cond.NodeState{Node: c.Node, Role: role})
			}
		}
	case cond.Leader:
		if c.Node != "" {
			for _, node := range nodes {
				q.offer(node, cond.Leader{Node: node})
			}
			q.offer("nobody", cond.Not{C: anyOf(q.conds)})
		}
	case cond.Order:
		if len(c.Steps) <= stepsMax {
			q.offerSteps(c.Steps)
		}
	}
	switch {
	case q.Choices != nil:
	case compared(q.asked, cond.Equal, 0) != nil:
		q.Form = Number
	default:
		q.isYesOrNo = true
		q.offer("yes", q.asked)
		q.offer("no", cond.Not{C: q.asked})
	}
}

func (q *Question) offer(text string, right cond.Cond) {
	q.Choices, q.conds = append(q.Choices, text), append(q.conds, right)
}

// offerSteps lists steps alphabetically, unless that is the right order.
func (q *Question) offerSteps(steps []cond.OrderStep) {
	texts := stepTexts(steps)
	byText := func(a, b cond.OrderStep) int { return strings.Compare(texts[a], texts[b]) }
	q.Form, q.steps = Order, slices.SortedStableFunc(slices.Values(steps), byText)
	if len(steps) > 2 && slices.IsSortedFunc(steps, byText) {
		q.steps = append(q.steps[1:], q.steps[0])
	}
	for _, s := range q.steps {
		q.Choices = append(q.Choices, texts[s])
	}
}

// subject returns what a condition asks about: "not X" and "X and Y" both ask about X.
func subject(c cond.Cond) cond.Cond {
	switch c := c.(type) {
	case cond.Not:
		if _, both := c.C.(cond.And); both { // the opposite of "X and Y" says nothing about X
			return c.C
		}
		return subject(c.C)
	case cond.And:
		return subject(c.A)
	}
	return c
}

// lostFates are the fates of a write that can never be committed.
var lostFates = []string{replay.FateLost, replay.FateTruncated, replay.FateOverwritten, replay.FateReplaced}

// lost holds if a write has one of them.
func lost(write cond.Ref) cond.Cond { return fates(write, lostFates...) }

func fates(write cond.Ref, names ...string) cond.Cond {
	var all []cond.Cond
	for _, name := range names {
		all = append(all, cond.Fate{Machine: write, Fate: name})
	}
	return anyOf(all)
}

func anyOf(all []cond.Cond) cond.Cond {
	if len(all) == 1 {
		return all[0]
	}
	return cond.Or{A: all[0], B: anyOf(all[1:])}
}

// compared turns "X = NUMBER" into "X op n". It returns nil for all other conditions.
func compared(c cond.Cond, op cond.Op, n int) cond.Cond {
	switch c := c.(type) {
	case cond.Index:
		if c.Op == cond.Equal {
			c.Op, c.N = op, uint64(n)
			return c
		}
	case cond.Count:
		if c.Op == cond.Equal {
			c.Op, c.N = op, uint64(n)
			return c
		}
	case cond.Attr:
		if c.Op == cond.Equal && c.Value.IsNum && c.Value.Num >= 0 {
			c.Op, c.Value = op, cond.Number(int64(n))
			return c
		}
	}
	return nil
}

// stepTexts says what happens at each step. Where that is the same for several, it adds the machine's name.
func stepTexts(steps []cond.OrderStep) map[cond.OrderStep]string {
	texts := map[cond.OrderStep]string{}
	for _, s := range steps {
		texts[s] = stepText(s)
		if slices.ContainsFunc(steps, func(other cond.OrderStep) bool { return other != s && stepText(other) == texts[s] }) {
			texts[s] += " (" + machineText(s.Machine) + ")"
		}
	}
	return texts
}

func machineText(m cond.Ref) string {
	if m.Form == cond.Nth && requests[m.Kind] != "" {
		return fmt.Sprint(requests[m.Kind], " ", m.N)
	}
	return m.String()
}

// stepText says what happens at a step. Package narrate cannot say it, because the machine does not exist yet.
func stepText(s cond.OrderStep) string {
	m := s.Machine
	is := func(kind *sm.Kind, state string) bool {
		return m.Kind == kind.Name() && strings.EqualFold(s.State, state)
	}
	entry := "the entry"
	if m.Index > 0 {
		entry = fmt.Sprint("entry ", m.Index)
	}
	switch {
	case is(catalog.Exec, catalog.Done):
		return "the client is told ok"
	case is(catalog.Exec, catalog.Failed):
		return "the client is told an error"
	case is(catalog.Read, catalog.Done):
		return "the read returns"
	case is(catalog.Read, catalog.Read.StateName(catalog.ReadStart)):
		return "the read begins"
	case m.Node == "":
	case is(catalog.Append, catalog.Done), is(catalog.Entry, catalog.Stored):
		return m.Node + " stores " + entry
	case is(catalog.Truncate, catalog.Done), is(catalog.Entry, catalog.Truncated):
		return m.Node + " removes " + entry
	case is(catalog.Entry, catalog.Committed):
		return m.Node + " knows that " + entry + " is committed"
	case is(catalog.Entry, catalog.Applied):
		return m.Node + " applies " + entry
	}
	return m.String() + " is " + s.State
}
