package replay

import (
	"fmt"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay/cond"
	"raftscope/sm"
)

// describedMax is how many machines an answer of View.DescribeActual lists.
const describedMax = 5

// describeAnd explains the part that does not hold. If both or neither hold, it explains both.
func (v View) describeAnd(c cond.And) string {
	a, b := v.Holds(c.A), v.Holds(c.B)
	switch {
	case a && !b:
		return v.DescribeActual(c.B)
	case b && !a:
		return v.DescribeActual(c.A)
	}
	return bothSaw(v.DescribeActual(c.A), v.DescribeActual(c.B))
}

// bothSaw joins two answers. Conditions on the same event have the same answer, which is then given
// once.
func bothSaw(a, b string) string {
	if a == b || strings.HasSuffix(a, "; "+b) {
		return a
	}
	return a + "; " + b
}

func (v View) describeRef(r cond.Ref, say func(MachineView) string) string {
	if m := v.Find(r); m.Known() {
		return say(m)
	}
	return "there is no " + r.String()
}

func (m MachineView) describeAttr(key string) string {
	a, ok := m.compared(key)
	if !ok {
		return fmt.Sprintf("%s has no attribute %s", m.Name(), key)
	}
	return fmt.Sprintf("%s has %s %s", m.Name(), key, a)
}

// describeNewestEvent describes the newest event. For a move, it adds the time in the state before.
func (v View) describeNewestEvent() string {
	if v.n == 0 {
		return "nothing has happened"
	}
	text := fmt.Sprintf("event %d: %s", v.Seq(), v.t.Describe(int(v.n-1), false))
	w, m := v.t.eventAt(v.n - 1)
	if d, ok := timeInState(w, m, v.n-1); ok && d > 0 {
		text += fmt.Sprintf(", after %s in %s", human.Exact(d), m.group.kind.StateName(w.from))
	}
	return text
}

func (v View) describeEventAttr(key string) string {
	if v.n == 0 {
		return "nothing has happened"
	}
	if _, m := v.t.eventAt(v.n - 1); m != nil {
		return v.describeNewestEvent() + "; " + v.Of(m).describeAttr(key)
	}
	return v.describeNewestEvent()
}

func (v View) describeTold(m MachineView) string {
	o := v.outcome(m)
	switch {
	case o.Never:
		return fmt.Sprintf("the client of %s will never get a response", m.Name())
	case !o.Answered && m.Interrupted():
		return fmt.Sprintf("the response to the client of %s is not recorded", m.Name())
	case !o.Answered:
		return fmt.Sprintf("the client of %s was told nothing yet", m.Name())
	case o.Told == "":
		return fmt.Sprintf("%s is %s", m.Name(), m.StateName())
	}
	return fmt.Sprintf("the client of %s was told %s", m.Name(), o.Told)
}

func (v View) describeRole(name string) string {
	if m := v.life(name).machine(); m.Known() {
		return name + " is " + m.StateName()
	}
	return name + " has not started"
}

func (v View) describeLeader(c cond.Leader) string {
	if c.Node != "" {
		return v.describeRole(c.Node)
	}
	var parts []string
	for l := range v.eachLife {
		name := l.node.name
		s := v.describeRole(name)
		if l.up() {
			s += fmt.Sprintf(" in term %d", l.termOnDisk())
			if leader := l.leader(); leader != "" && leader != name {
				s += " of " + leader
			}
		}
		parts = append(parts, s)
	}
	if len(parts) == 0 {
		return "no node has been started"
	}
	if few := v.TooFewVoters(); few != "" && v.NewestLeader() == "" {
		return few + ": " + strings.Join(parts, ", ")
	}
	return strings.Join(parts, ", ")
}

func (v View) describeIndex(c cond.Index) string {
	var parts []string
	for l := range v.eachLife {
		name := l.node.name
		if name == c.Node || c.Node == cond.AllNodes && l.up() && v.Suffrage(name) != Outside {
			parts = append(parts, fmt.Sprintf("%s has %s %d", name, markWords[c.What], l.comparedNumber(c.What)))
		}
	}
	switch {
	case len(parts) > 0:
		return strings.Join(parts, ", ")
	case c.Node == cond.AllNodes:
		return "no node is up"
	}
	return c.Node + " has not started"
}

func (v View) describeOpen(none string, kinds []*sm.Kind) string {
	var names []string
	for _, kind := range kinds {
		for _, m := range v.Unfinished(kind) {
			if len(names) == describedMax {
				return strings.Join(append(names, "and more"), ", ")
			}
			names = append(names, m.Name()+" is "+m.StateName())
		}
	}
	if n := stepAt(&v.t.retrying, v.n); n > 0 {
		names = append(names, fmt.Sprintf("%d failed calls are to be made again", n))
	}
	if len(names) == 0 {
		return none
	}
	return strings.Join(names, ", ")
}

func (v View) describeOrder(c cond.Order) string {
	var parts []string
	for i := range c.Steps {
		s := &c.Steps[i]
		word := s.Machine.String() + " " + s.State
		if _, at, ok := v.entered(s); ok {
			parts = append(parts, fmt.Sprintf("%s at %s", word, human.Exact(at)))
		} else if !v.Find(s.Machine).Known() {
			parts = append(parts, "there is no "+s.Machine.String())
		} else {
			parts = append(parts, word+" never")
		}
	}
	return strings.Join(parts, ", ")
}
