package replay

import (
	"fmt"
	"slices"
	"strings"

	"raftscope/replay/cond"
	"raftscope/sm/catalog"
)

// Holds reports whether c holds. If c is about an event, it means the newest one. Breakpoints ask
// at every event of a run, so Holds allocates nothing, unless it searches for a text in a line
// longer than 1 KB, or asks for a change, who can win, what is safe, or where the time of a write went.
func (v View) Holds(c cond.Cond) bool { return v.holds(c, MachineView{}) }

// holds is Holds, but if of is known, conditions about an event ask about that machine instead.
func (v View) holds(c cond.Cond, of MachineView) bool {
	switch c := c.(type) {
	case cond.Not:
		return !v.holds(c.C, of)
	case cond.And:
		return v.holds(c.A, of) && v.holds(c.B, of)
	case cond.Or:
		return v.holds(c.A, of) || v.holds(c.B, of)
	case cond.NodeIs, cond.KindIs, cond.StateIs, cond.MoveIs, cond.TypeIs, cond.Slow, cond.HasAttr, cond.Says:
		if of.Known() {
			return of.meetsCondition(c)
		}
		return v.n > 0 && v.t.eventFits(v.n-1, c)
	case cond.Changed:
		return v.holdsChanged(c)
	case cond.Leader:
		return v.holdsLeader(c)
	case cond.NodeState:
		l := v.life(c.Node)
		return l.nodeLife != nil && strings.EqualFold(l.role(), c.Role)
	case cond.Index:
		return v.holdsIndex(c)
	case cond.CommitTerm:
		return cond.Compare(v.commitTerm(), c.Op, c.N)
	case cond.CanWin:
		return v.holdsCanWin(c)
	case cond.LogsEqual:
		_, equal := v.membersEqual(v.t.sameLog)
		return equal
	case cond.StatesEqual:
		_, equal := v.membersEqual(sameHash)
		return equal
	case cond.Answered:
		return v.unanswered() == 0
	case cond.Idle:
		return v.unanswered() == 0 && v.countOpen(busyKinds) == 0
	case cond.Violation:
		return v.CountBroken(c.Rule) > 0
	case cond.Violations:
		return cond.Compare(uint64(v.CountBroken(c.Rule)), c.Op, c.N)
	}
	return v.holdsMachine(c)
}

// holdsMachine is Holds for the conditions about machines.
func (v View) holdsMachine(c cond.Cond) bool {
	switch c := c.(type) {
	case cond.MachineIs:
		m := v.Find(c.Machine)
		return m.Known() && strings.EqualFold(m.StateName(), c.State)
	case cond.Attr:
		m := v.Find(c.Machine)
		return m.Known() && m.attrCompares(c.Key, c.Op, c.Value)
	case cond.Count:
		return cond.Compare(uint64(v.countOn(c.Kind, c.Node, c.State)), c.Op, c.N)
	case cond.Told:
		m := v.Find(c.Machine)
		return m.Known() && v.clientAnswer(m) == c.What
	case cond.Fate:
		m := v.Find(c.Machine)
		return m.Known() && sameFate(v.outcome(m).Fate, c.Fate)
	case cond.Safe:
		return v.holdsSafe(c)
	case cond.Spent:
		return v.holdsSpent(c)
	case cond.Order:
		return v.holdsOrder(c)
	}
	return false
}

// DescribeActual describes what c asks about: "n2 has committed 3". It makes sense whether or not c holds.
func (v View) DescribeActual(c cond.Cond) string {
	switch c := c.(type) {
	case cond.Not:
		return v.DescribeActual(c.C)
	case cond.And:
		return v.describeAnd(c)
	case cond.Or:
		return bothSaw(v.DescribeActual(c.A), v.DescribeActual(c.B))
	case cond.Changed:
		return v.describeChanged(c)
	case cond.Leader:
		return v.describeLeader(c)
	case cond.NodeState:
		return v.describeRole(c.Node)
	case cond.Index:
		return v.describeIndex(c)
	case cond.CommitTerm:
		return v.describeCommitTerm()
	case cond.CanWin:
		return v.describeCanWin(c)
	case cond.LogsEqual:
		if equal, why := v.LogsEqual(); !equal {
			return why
		}
		return "the logs are equal"
	case cond.StatesEqual:
		if equal, why := v.HashesEqual(); !equal {
			return why
		}
		return "the states are equal"
	case cond.Answered:
		return v.describeOpen("every request has its response", catalog.UserRequestKinds())
	case cond.Idle:
		return v.describeOpen("nothing is in flight", slices.Concat(catalog.UserRequestKinds(), busyKinds))
	case cond.Violation:
		return v.describeViolations(c.Rule)
	case cond.Violations:
		return v.describeViolations(c.Rule)
	}
	return v.describeMachine(c)
}

func (v View) describeMachine(c cond.Cond) string {
	switch c := c.(type) {
	case cond.MachineIs:
		return v.describeRef(c.Machine, func(m MachineView) string { return m.Name() + " is " + m.StateName() })
	case cond.Attr:
		return v.describeRef(c.Machine, func(m MachineView) string { return m.describeAttr(c.Key) })
	case cond.Count:
		return fmt.Sprintf("there are %d", v.countOn(c.Kind, c.Node, c.State))
	case cond.Told:
		return v.describeRef(c.Machine, v.describeTold)
	case cond.Fate:
		return v.describeRef(c.Machine, func(m MachineView) string {
			if fate := v.shownFate(v.outcome(m)); fate != "" {
				return fmt.Sprintf("the entry of %s is %s", m.Name(), fate)
			}
			return m.Name() + " has no entry"
		})
	case cond.Safe:
		return v.describeSafe(c)
	case cond.Spent:
		return v.describeRef(c.Machine, func(m MachineView) string { return v.describeSpent(m, c.Part) })
	case cond.Order:
		return v.describeOrder(c)
	case cond.HasAttr:
		return v.describeEventAttr(c.Key)
	}
	if cond.AboutEvent(c) {
		return v.describeNewestEvent()
	}
	return "a condition of an unknown form"
}

// comparedNumber returns the number that a condition compares.
func (l lifeView) comparedNumber(what cond.NodeNumber) uint64 {
	switch what {
	case cond.Commit:
		return l.commit()
	case cond.Applied:
		return l.applied()
	case cond.Term:
		return l.termOnDisk()
	case cond.Last:
		return l.end().Index
	}
	m := l.membersNow()
	switch {
	case m == nil:
		return 0
	case what == cond.Config:
		return m.Index
	}
	return uint64(len(m.Voters))
}

var markWords = map[cond.NodeNumber]string{
	cond.Commit: "committed", cond.Applied: "applied", cond.Last: "last entry", cond.Term: "term",
	cond.Config: "configuration", cond.Voters: "voters:",
}

// busyKinds are the operations that keep a cluster from being idle, besides the requests of users.
var busyKinds = slices.Concat(catalog.DiskKinds(), catalog.ReplicatingKinds())
