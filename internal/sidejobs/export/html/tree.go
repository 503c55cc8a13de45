package html

import (
	"cmp"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/report"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// Limits of a tree. A recording can contain anything, such as a machine with a million effects.
const (
	rowsMax     = 120
	childrenMax = 24
	depthMax    = 24
	rowsOpen    = 40   // in a larger tree, messages are folded at first
	storyEvents = 5000 // that the sentences of a tree may read, unless it is featured
)

// machineTree is a machine with what it caused, and what there is to say about it.
type machineTree struct {
	Ref      *machineRef
	Root     *treeRow
	Mark     signClass // of what the headline says
	Headline string
	Explain  string
	Steps    []report.StoryStep
	Parts    []chartBar // of a write's time
	Attempts int        // of that write
	Picture  inlineSVG
	Axis     timeAxis
	LeftOut  string // what is outside the story

	rows []*treeRow
}

func (b *pageBuilder) tree(root *replay.Machine, featured bool) *machineTree {
	path := latency.Path(b.v, root)
	h, why := b.explained(root, path)
	t := &machineTree{Ref: b.ref(root), Mark: b.fateOf(b.v.Of(root)), Headline: clean(h.Text), Explain: sentences(h.More, why)}
	if t.Parts = partsOf(latency.CallTotals(b.v, root, path)); len(t.Parts) > 0 {
		t.Attempts = len(facts.CallOf(b.v, root).Attempts)
	}
	events := storyEvents
	if featured {
		events, t.Picture = b.v.Events(), b.pictureOf(root)
	}
	if s := report.CourseOf(b.v, root, events); len(s.Steps) > 1 { // a single step would repeat the headline
		for _, step := range s.Steps {
			step.Text = clean(step.Text)
			t.Steps = append(t.Steps, step)
		}
	}
	b.grow(t, b.v.Of(root))
	t.Axis = b.axisOf(t.rows)
	for _, r := range t.rows {
		r.Pieces, r.Beyond = b.piecesOf(r.m, t.Axis)
		r.Folded = r.Depth > 0 && (r.Beyond == beginsLater || len(t.rows) > rowsOpen && catalog.IsMessage(r.m.Kind().Model()))
	}
	t.Root.Says = "" // it is above the tree
	for i, w := range latency.WaitRows(path) {
		t.Root.Children = slices.Insert(t.Root.Children, i, b.waitRow(t, &w))
		t.Root.Below++
		if next := t.Root.Children[i+1:]; len(next) > 0 && t.Root.Children[i].NewNode {
			next[0].NewNode = true
		}
	}
	t.Root.detach()
	return t
}

// fateOf returns the mark before the headline of a tree. That headline is about the whole call, and not only about the attempt
// at the root.
func (b *pageBuilder) fateOf(root replay.MachineView) signClass {
	if b.accused[root.ID()] {
		return markBad
	}
	if !catalog.IsCall(root.Kind().Model()) {
		mark, _ := b.ending(root)
		return mark
	}

	call := facts.CallOf(b.v, root.Machine)
	mark, _ := b.ending(call.Last())
	switch {
	case facts.IsRetried(call.Last()):
		return markOpen
	case mark == markGood && (len(call.Applied) > 1 || facts.IsStale(b.v, call.Last())):
		return markBad
	}
	return mark
}

// detach lets go of the timeline that a row and those below it were made from.
func (r *treeRow) detach() {
	r.m = replay.MachineView{}
	for _, child := range r.Children {
		child.detach()
	}
}

// walk returns the machines that get rows in a tree.
func walk(root replay.MachineView) *replay.TreeWalk {
	w := new(replay.TreeWalk)
	w.Place = func(at int, effect replay.MachineView, _ int) replay.Placement {
		r := &w.Rows[at]
		isCrowded := r.Shown >= childrenMax && !facts.SpreadsEntry(r.MachineView, effect)
		isRemoval := r.RemovedBy().Machine == effect.Machine // it has a row however many attempts precede it
		lacksRoom := len(w.Rows) >= rowsMax || isCrowded || r.Depth == depthMax
		if lacksRoom && !isRemoval {
			return replay.PlaceOmit
		}
		return replay.PlaceRow
	}
	w.Walk(root)
	return w
}

// grow makes the rows of a machine and what it caused.
func (b *pageBuilder) grow(t *machineTree, root replay.MachineView) {
	w := walk(root)
	for _, step := range w.Rows {
		r := b.row(step.MachineView, step.Depth)
		r.Detail = cleanLabel(narrate.RowLabel(b.v, &step).Detail)
		r.Omitted = step.Omitted
		b.read += step.Shown + step.Omitted + step.Outside
		t.rows = append(t.rows, r)
		if step.Parent >= 0 {
			t.rows[step.Parent].adopt(r)
		}
	}
	for at := len(t.rows) - 1; at > 0; at-- {
		r, parent := t.rows[at], t.rows[w.Rows[at].Parent]
		parent.Below += 1 + r.Below
		if r.Why == parent.Why {
			r.Why = "" // its details have it
		}
	}
	t.Root, t.LeftOut = t.rows[0], human.JoinAnd(w.LeftOut())
}

// adopt adds a child, after the earlier ones have got all of theirs.
func (r *treeRow) adopt(child *treeRow) {
	node, last := child.m.Node(), len(r.Children)-1
	child.NewNode = node != r.m.Node() || last >= 0 && r.Children[last].leaves(node)
	r.Children = append(r.Children, child)
}

// waitRow returns the row of a wait of the root. Its details are those of the operation that blocked it.
func (b *pageBuilder) waitRow(t *machineTree, w *latency.WaitRow) *treeRow {
	r := b.row(b.v.Of(cmp.Or(w.Operation(), t.Root.m.Machine)), 1)
	r.Node, r.What, r.Detail, r.Why = cleanLabel(cmp.Or(w.Where(), r.Node)), clean(w.Label()), "", clean(w.Sentence())
	r.NewNode, r.Took, r.Mark = r.Node != t.Root.Node, human.Duration(w.Took), markNone
	if r.Wait, r.Bare = true, w.Operation() == nil; w.Faulted() {
		r.Mark = markFault
	}
	for _, s := range atMost(listMax, w.Spans) {
		x := t.Axis.at(s.From)
		r.Pieces = append(r.Pieces, barSegment{x, max(t.Axis.at(s.To)-x, workMin), classes[latency.Waiting], cleanLabel(w.Name()), human.Duration(s.To - s.From)})
	}
	return r
}
