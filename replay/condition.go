package replay

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/replay/election"
	"raftscope/sm"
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

// countOpen counts the machines of these kinds that have not finished. Abandoned ones do not count:
// they get no answer anymore.
func (v View) countOpen(kinds []*sm.Kind) (n int) {
	for _, kind := range kinds {
		if k := v.t.Kind(kind.Name()); k != nil {
			n += k.openings.count(v.n)
		}
	}
	return n
}

// Find returns the machine that r names.
func (v View) Find(r cond.Ref) MachineView {
	switch r.Form {
	case cond.ByID:
		return ofKind(v.Machine(sm.ID(r.ID)), r.Kind)
	case cond.Newest:
		switch r.Kind {
		case catalog.Exec.Name():
			return v.Of(stepAt(&v.t.lastExecs, v.n))
		case catalog.Read.Name():
			return v.Of(stepAt(&v.t.lastReads, v.n))
		}
		return v.newest(r.Kind, "")
	case cond.Nth:
		if catalog.IsCall(v.t.Kind(r.Kind).Model()) {
			return ofKind(v.client(r.N), r.Kind)
		}
		return v.nthOn(r.Kind, "", r.N)
	case cond.NewestOn:
		return v.newest(r.Kind, r.Node)
	case cond.NthOn:
		return v.nthOn(r.Kind, r.Node, r.N)
	case cond.EntryAt:
		return v.Entry(r.Node, r.Term, r.Index)
	}
	return MachineView{}
}

func ofKind(m MachineView, kind string) MachineView {
	if !m.Known() || m.kindName() != kind {
		return MachineView{}
	}
	return m
}

func (v View) holdsLeader(c cond.Leader) bool {
	if c.Node == "" {
		return v.agreedLeader().nodeLife != nil
	}
	return v.life(c.Node).leads()
}

func (v View) holdsIndex(c cond.Index) bool {
	if c.Node != cond.AllNodes {
		l := v.life(c.Node)
		return l.nodeLife != nil && cond.Compare(l.comparedNumber(c.What), c.Op, c.N)
	}
	any := false
	for l := range v.eachMember {
		if !l.up() {
			continue
		}
		any = true
		if !cond.Compare(l.comparedNumber(c.What), c.Op, c.N) {
			return false
		}
	}
	return any
}

// compared returns the value that a condition about an attribute compares.
func (m MachineView) compared(key string) (a Value, ok bool) {
	if a, ok = m.Attr(key); !ok && key == cond.Label {
		return Value{IsText: true, Text: m.Label()}, true
	}
	return a, ok
}

// attrCompares reports whether the machine has the attribute and the comparison holds.
func (m MachineView) attrCompares(key string, op cond.Op, with cond.Value) bool {
	a, ok := m.compared(key)
	switch {
	case !ok:
		return false
	case a.IsText:
		return (op == cond.Equal && a.Text == with.Text) || (op == cond.NotEqual && a.Text != with.Text)
	case !with.IsNum:
		return op == cond.NotEqual
	}
	return cond.Compare(a.Num, op, with.Num)
}

// clientAnswer returns what the client of m was told.
func (v View) clientAnswer(m MachineView) cond.Answer {
	o := v.outcome(m)
	switch {
	case !o.Answered:
		return cond.ToldNothing
	case o.Told == catalog.ToldOK, o.Told == "" && !m.group.kind.Is(m.State(), sm.Failure):
		return cond.ToldOK
	}
	return cond.ToldError
}

// sameFate compares a fate with its spelling in a condition, which has no spaces.
func sameFate(fate, asked string) bool {
	return fate == asked || fate == FateNeverStored && asked == "never-stored"
}

// holdsOrder compares the positions of events, not their times: events of the same time are still
// in order of cause and effect.
func (v View) holdsOrder(c cond.Order) bool {
	before := -1
	for i := range c.Steps {
		event, _, ok := v.entered(&c.Steps[i])
		if !ok || event <= before {
			return false
		}
		before = event
	}
	return true
}

// entered returns the event at which the step's machine last entered the step's state.
func (v View) entered(s *cond.OrderStep) (event int, at sm.Time, ok bool) {
	m := v.Find(s.Machine)
	if !m.Known() {
		return 0, 0, false
	}
	state, ok := m.group.kind.State(s.State)
	if !ok {
		return 0, 0, false
	}
	return m.Entered(state)
}

func (v View) holdsCanWin(c cond.CanWin) bool {
	v = v.beforeRestarts()
	all := v.electorate(entryAtRisk{})
	candidate := all.Candidate(c.Node)
	return !all.Incomplete && (candidate.CanWin() || v.WinsByTornVote(candidate))
}

func (v View) describeCanWin(c cond.CanWin) string {
	v = v.beforeRestarts()
	all := v.electorate(entryAtRisk{})
	if all.Incomplete {
		return "the log of a voter is not known"
	}

	candidate := all.Candidate(c.Node)
	if v.WinsByTornVote(candidate) {
		return c.Node + " can only win by the bug torn-vote"
	}
	if !candidate.CanWin() {
		return c.Node + " cannot win: " + candidate.Obstacle.String()
	}
	return fmt.Sprintf("%s can win with the %s of %s", c.Node, human.Pick(len(candidate.Voters), "vote", "votes"), human.JoinAnd(candidate.Voters))
}

func (v View) holdsSafe(c cond.Safe) bool {
	v = v.beforeRestarts()
	entry := v.entryAtRiskNamed(c.Machine)
	return entry.exists() && v.safety(entry).Risk == election.Safe && v.whyNothingIsSafe() == ""
}

// whyNothingIsSafe names a broken premise of the proof of safety, or returns "".
func (v View) whyNothingIsSafe() string {
	all := v.electorate(entryAtRisk{})
	for _, n := range all.Nodes {
		if v.WinsByTornVote(all.Candidate(n.Name)) {
			return "a torn vote can elect " + n.Name
		}
	}
	if m := v.ForgedMismatch(); m.Exists() {
		return m.String()
	}
	return ""
}

func (v View) describeSafe(c cond.Safe) string {
	v = v.beforeRestarts()
	entry := v.entryAtRiskNamed(c.Machine)
	if !entry.exists() {
		return v.describeRef(c.Machine, func(m MachineView) string { return m.Name() + " has no entry" })
	}

	name := fmt.Sprintf("entry %d of term %d", entry.Index, entry.Term)
	switch safety := v.safety(entry); safety.Risk {
	case election.Safe:
		if why := v.whyNothingIsSafe(); why != "" {
			return name + " is not known to be safe: " + why
		}
		return name + " can no longer be lost"
	case election.AtRisk:
		if rival := safety.Rivals[0]; safety.NeedsPowerCut() {
			return "after a power cut of " + human.JoinAnd(rival.Cuts) + ", " + rival.Name + " can win without " + name
		}
		return human.JoinOr(election.Names(safety.Rivals)) + " can win without " + name
	}
	return name + " is not known to be safe"
}

// entryAtRiskNamed returns the entry that a reference names, or that of the call that it names. It is zero if there is none.
func (v View) entryAtRiskNamed(r cond.Ref) entryAtRisk {
	m := v.Find(r)
	switch {
	case m.Known() && m.model() == catalog.Entry:
		return entryAtRiskOf(m.Machine)
	case m.Known():
		return entryAtRiskOf(v.outcome(m).Entry)
	case r.Form == cond.EntryAt && v.voterLogs(r.Node, entryAtRisk{}).termAt(r.Index) == r.Term:
		return v.entryAtRiskAt(catalog.Position{Term: r.Term, Index: r.Index})
	}
	return entryAtRisk{}
}

// beforeRestarts returns the last moment at which all logs were visible. The cluster's own timeline hides a log while its node
// restarts (see OnlyReadLogs), and that must not end a wait.
func (v View) beforeRestarts() View {
	if !v.t.onlyReadLogs.Load() {
		return v
	}
	for l := range v.eachLife {
		isReading := l.number > 1 && l.up() && stepAt(&l.unread, l.n) != nil
		if isReading {
			return v.t.At(l.machine().BornEvent()).beforeRestarts()
		}
	}
	return v
}

// beforeStep returns the last settled moment before v.
func (v View) beforeStep() View {
	from := max(v.Events()-1, 0)
	for !v.t.IsSettled(from) {
		from--
	}
	return v.t.At(from)
}

// holdsChanged counts the events of an instant as one change, like FieldChange.
func (v View) holdsChanged(c cond.Changed) bool {
	return v.n > 0 && v.t.IsSettled(v.Events()) && v.beforeStep().Field(c.Node, NodeField(c.Field)) != v.Field(c.Node, NodeField(c.Field))
}

// describeChanged gives the old value, the new one and, if the events have it, the cause.
func (v View) describeChanged(c cond.Changed) string {
	f := NodeField(c.Field)
	name, is := c.Node+"'s "+f.Noun(), v.Field(c.Node, f)
	if !v.holdsChanged(c) {
		return name + " is still " + is
	}
	before := v.beforeStep()
	text := name + " went from " + before.Field(c.Node, f) + " to " + is
	if before.Node(c.Node).Life != v.Node(c.Node).Life {
		return text + " when it started"
	}
	if cause := v.CauseSince(before, c.Node, []NodeField{f}); cause.Known() {
		return text + ", because of " + strings.TrimSpace(cause.Name()+" "+cause.Label())
	}
	return text
}

// DescribeHit says why a condition that holds stops a run: the change, the event, or what has become true.
func (v View) DescribeHit(c cond.Cond) string {
	if !cond.AboutEvent(c) {
		return v.DescribeActual(c)
	}
	return cmp.Or(v.changeIn(c), v.t.Describe(v.Events()-1, false))
}

// changeIn describes the first change that makes c hold, or returns "".
func (v View) changeIn(c cond.Cond) string {
	if !v.Holds(c) {
		return ""
	}
	switch c := c.(type) {
	case cond.And:
		return cmp.Or(v.changeIn(c.A), v.changeIn(c.B))
	case cond.Or:
		return cmp.Or(v.changeIn(c.A), v.changeIn(c.B))
	case cond.Changed:
		return v.describeChanged(c)
	}
	return ""
}
