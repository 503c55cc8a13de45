package inspect

import (
	"cmp"
	"maps"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Cells without a value.
const (
	noField  = "–"
	notKnown = "?"
)

// wholeState names the only field of a state that is one value.
const wholeState = "the state"

// Limits for the inspector, which is drawn in every frame.
const (
	glimpseChanges = 20
	glimpseFields  = 8
)

// changes adds what an entry, a restore or a start has done to the state of an app.
func (in *inspector) changes() {
	recorded, changed := in.takeAttr(catalog.AttrChanges)
	changes, ok := catalog.ParseChanges(recorded.Text)
	switch {
	case changed && !ok:
		in.addText("changed", recorded.Text)
	case !changed && in.m.App() != "" && in.m.Text(catalog.AttrHash) != "":
		in.addText("changed", "no field that raftscope sees")
	}
	shown := changes.List[:min(len(changes.List), glimpseChanges)]
	for _, c := range shown {
		in.add(textField("changed", cmp.Or(c.Path, wholeState)), textField("", cmp.Or(c.Old, noField)+" → "+cmp.Or(c.New, noField)))
	}
	if more := len(changes.List) - len(shown) + changes.More; more > 0 {
		in.addText("changed", human.Count(more, "more field"))
	}
	in.add(in.field("returned", catalog.AttrAnswer))
	if d, ok := catalog.ParseDifferences(in.m.Text(catalog.AttrDiffers)); ok {
		in.takeAttr(catalog.AttrDiffers)
		for _, c := range d.Fields.List {
			in.add(textField("differs", cmp.Or(c.Path, wholeState)), textField("here", cmp.Or(c.Old, noField)), textField("on "+d.Node, cmp.Or(c.New, noField)))
		}
		if d.Fields.More > 0 {
			in.addText("differs", human.Count(d.Fields.More, "more field"))
		}
	}
}

// served adds what has become of a call of a handler.
func (in *inspector) served() {
	in.takeAttr(catalog.AttrServed)
	in.add(in.field("forwarded to", catalog.AttrForwarded))
	if _, ok := in.takeAttr(catalog.AttrChecked); ok {
		in.addText("checked", "a single server gives this answer")
	}
	in.add(in.field("not checked", catalog.AttrUnchecked))
	in.add(in.field("breaks", catalog.AttrBroken))
}

// batch adds where the changes of an entry are, if it was applied in one call with others. All of those begin in the same instant.
func (in *inspector) batch() {
	_, index, _ := in.m.Position()
	_, began, _ := in.m.Entered(catalog.EntryApplying)
	if _, _, applied := in.m.Entered(catalog.EntryApplied); !applied || in.m.App() == "" {
		return
	}
	for _, m := range in.v.AppendLog(nil, in.m.Node(), index-1, index+1) {
		if _, at, ok := in.v.Of(m).Entered(catalog.EntryApplying); ok && m != in.m.Machine && at == began {
			in.remark("in a batch, whose last entry has all changes")
			return
		}
	}
}

// states adds the fields of an app on all nodes, with at most limit rows.
func (s *FieldSheet) states(v replay.View, limit int) {
	for _, b := range v.BrokenRules() {
		if b.Rule == catalog.RuleStateVisible {
			s.remark(narrate.Violation(b)) // the fields that it sees, or saw last, would mislead
			return
		}
	}
	c := compareStates(v)
	paths := slices.Sorted(maps.Keys(c.paths))
	differing := slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return !c.paths[path] })
	paths = append(differing, slices.DeleteFunc(paths, func(path string) bool { return c.paths[path] })...)
	if len(paths) > 0 {
		s.add(Field{Value: c.table(v, paths[:min(len(paths), limit)])})
	}
	if more := len(paths) - limit; more > 0 {
		s.remark("print data has " + human.Count(more, "more field"))
	}
	if len(differing) > 0 {
		s.remark(differsMark + " differs after the same entry")
	} else if c.differ {
		s.remark("The state hashes differ, but the recorded values do not show where.")
	}
	switch {
	case slices.ContainsFunc(c.states, func(s replay.AppState) bool { return s.Clipped }):
		s.remark("Fields are not known: the recording leaves out the payload.")
	case slices.ContainsFunc(c.states, func(s replay.AppState) bool { return s.Partial }):
		s.remark(notKnown + " is not known, and fields may be missing: too many changed at once to record them.")
	case v.Calls() > 0 && !slices.ContainsFunc(c.states, func(s replay.AppState) bool { return s.Changed }):
		s.remark("No field has changed since the nodes started. The data may be where raftscope cannot see it.")
	case len(paths) == 0:
		s.remark("The state is empty.")
	}
}

// appComparison is the state of an app on all nodes.
type appComparison struct {
	nodes  []string
	states []replay.AppState
	paths  map[string]bool // true if the field differs
	differ bool            // two hashes do
}

// compareStates compares each node with what the others held after the same entry. So a node that is only behind does not differ.
func compareStates(v replay.View) appComparison {
	c := appComparison{nodes: v.Nodes(), paths: map[string]bool{}}
	for _, node := range c.nodes {
		s := v.AppState(node)
		c.states = append(c.states, s)
		for path := range s.Fields {
			c.paths[path] = false
		}
	}
	for i, node := range c.nodes {
		n := v.Node(node)
		seen := []string{n.Hash}
		for _, other := range c.nodes {
			if then, hash, ok := v.AfterApply(other, n.Applied); ok && n.Hash != "" && !slices.Contains(seen, hash) {
				seen, c.differ = append(seen, hash), true
				theirs := then.AppState(other)
				c.mark(c.states[i], theirs)
				c.mark(theirs, c.states[i])
			}
		}
	}
	return c
}

// mark marks the fields of a that are known to be different in b.
func (c *appComparison) mark(a, b replay.AppState) {
	for path, value := range a.Fields {
		if other, has := b.Fields[path]; other != value && (has || !b.Partial) {
			c.paths[path] = true
		}
	}
}

func (c *appComparison) table(v replay.View, paths []string) NodeTable {
	names, applied := NodeTableRow{Name: "field"}, NodeTableRow{Name: "after entry"}
	for _, node := range c.nodes {
		n := v.Node(node)
		if !n.Up {
			node += " (down)"
		}
		onDisk := v.Newest(catalog.Node, n.Name)
		if onDisk.Known() {
			n.Applied = max(n.Applied, onDisk.Number(catalog.AttrData))
		}
		names.Cells, applied.Cells = append(names.Cells, node), append(applied.Cells, Number(n.Applied).String())
	}
	t := NodeTable{names, applied}
	for _, path := range paths {
		row := NodeTableRow{Name: cmp.Or(path, wholeState), Differs: c.paths[path]}
		for _, s := range c.states {
			missing := noField
			if s.Partial {
				missing = notKnown
			}
			row.Cells = append(row.Cells, cmp.Or(s.Fields[path], missing))
		}
		t = append(t, row)
	}
	return t
}
