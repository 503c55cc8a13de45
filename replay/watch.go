package replay

import (
	"cmp"
	"strings"

	"raftscope/replay/cond"
)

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
