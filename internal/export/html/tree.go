package html

import (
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

// tree is a machine with what it caused, and what there is to say about it.
type tree struct {
	Ref      *ref
	Root     *row
	Headline string
	Explain  string
	Steps    []report.Step
	Parts    []amount // of a write's time
	Picture  picture
	Axis     axis
	Others   bool // it leaves out the entries of other writes

	place int // in its group
	rows  []*row
	seen  map[*replay.Machine]bool
}

func (b *builder) tree(root *replay.Machine, featured bool) *tree {
	h := b.headlineOf(root)
	t := &tree{Ref: b.ref(root), Headline: clean(h.Text), Explain: sentences(h.More, narrate.Explain(b.v, root)), seen: make(map[*replay.Machine]bool)}
	t.Parts = partsOf(latency.Parts(b.v, root))
	events := storyEvents
	if featured {
		events, t.Picture = b.v.Events(), b.pictureOf(root)
	}
	if s := report.StoryOf(b.v, root, events); len(s.Steps) > 1 { // a single step would repeat the headline
		for _, step := range s.Steps {
			step.Text = clean(step.Text)
			t.Steps = append(t.Steps, step)
		}
	}
	t.Root = b.grow(t, b.v.Of(root), 0, nil)
	t.Axis = b.axisOf(t.rows)
	for _, r := range t.rows {
		r.Pieces, r.Beyond = b.piecesOf(r.m, t.Axis)
		r.Folded = r.Depth > 0 && (r.Beyond == beginsLater || len(t.rows) > rowsOpen && catalog.IsMessage(r.m.Kind().Model()))
	}
	t.Root.Says = "" // it is above the tree
	return t
}

// grow returns the row of a machine, with what it caused. As in the cockpit, a machine with several causes is below the first one.
// about is the nearest entry above the row, or nil.
func (b *builder) grow(t *tree, m replay.MachineView, depth int, about *replay.Machine) *row {
	r := b.row(m, depth)
	t.rows, t.seen[m.Machine] = append(t.rows, r), true
	if m.BornEvent() < t.rows[0].m.BornEvent() {
		return r // a removed entry has a story of its own
	}
	if m.Kind().Model() == catalog.Entry {
		about = m.Machine
	}
	before := len(t.rows)
	for _, l := range m.Effects() {
		b.read++
		switch e := b.v.Of(l.Machine); {
		case !e.Known() || t.seen[e.Machine]:
		case about != nil && e.Kind().Model() == catalog.Entry && !replay.SameEntry(about, e.Machine):
			t.Others = true
		case len(t.rows) == rowsMax || len(r.Children) == childrenMax || depth == depthMax:
			r.Omitted++
		default:
			child := b.grow(t, e, depth+1, about)
			if last := len(r.Children) - 1; e.Node() != m.Node() || last >= 0 && r.Children[last].leaves(e.Node()) {
				child.NewNode = true
			}
			if child.Why == r.Why {
				child.Why = "" // its details have it
			}
			r.Children = append(r.Children, child)
		}
	}
	r.Below = len(t.rows) - before
	return r
}
