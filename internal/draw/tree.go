package draw

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
)

// Tree draws a machine and everything that it caused. Each machine has a row, which
// shows what it did over time. Machines of other nodes have another background.
func Tree(v replay.View, root *replay.Machine, opt Options) *Scene {
	t := &treePicture{Scene: &Scene{W: pageWidth}, treeRows: treeRowsOf(v, v.Of(root), opt)}
	t.measure()
	note := "Each row is a step, below the one that caused it."
	switch {
	case v.Timeline().Derived():
		note = "Derived from server logs: each row below the first is a line. Time 0 is " + root.Calendar().Full(root.Born()) + "."
	case root.Born() > 0:
		note += " Time 0 is " + seconds(root.Born(), 3) + " into the run."
	}
	h, why := narrate.Describe(v, root, t.path)
	y := drawHeading(t.Scene, opt.title(h), why, note, opt.File)
	t.top = t.waits(y) + 34
	t.background()
	t.ticks()
	t.causes()
	for i := range t.rows {
		t.label(i)
		t.bar(i)
	}
	t.H = t.legend(t.top+t.size.row*float64(len(t.rows))+30) + 18
	t.Desc = t.words.String()
	return t.Scene
}

// treePicture is a picture of a tree while it is drawn.
type treePicture struct {
	*Scene
	*treeRows
	size        rowSizes
	labels      float64 // left edge of the labels
	left, right float64 // edges of the time axis
	top         float64 // of the first row
	axis        latency.TimeAxis
	used        [latency.Network + 1]bool // what the legend explains
	hasFlight   bool                      // it explains messages without a head
	hasLoss     bool                      // it explains lost messages
	continues   bool                      // it explains what continues after the picture
	words       strings.Builder           // the picture in words
}

// rowSizes are the sizes of a row, its text and its bar. Large trees are drawn smaller.
type rowSizes struct{ row, text, bar float64 }

// The columns of a tree.
const (
	indent      = 12.0
	depthShown  = 14    // deeper rows have the same indent
	nodeMax     = 110.0 // widths
	labelMin    = 165.0
	labelMax    = 350.0
	tookWidth   = 70.0
	besideBar   = 20.0  // from a bar to the words after it
	besideWidth = 204.0 // for these words: the last three states of an entry fit
	reasonMax   = 220.0 // for them if they say why something failed
)

// measure decides on the sizes, the columns and the length of the time axis.
func (t *treePicture) measure() {
	switch n := len(t.rows); {
	case n <= 16:
		t.size = rowSizes{34, 14, 20}
	case n <= 40:
		t.size = rowSizes{25, 12.5, 15.5}
	default:
		t.size = rowSizes{17, 10.5, 10.5}
	}
	node, label := 0.0, labelMin
	plain, bold := Style{Size: t.size.text}, Style{Size: t.size.text, Bold: true}
	for i := range t.rows {
		r := &t.rows[i]
		node = max(node, bold.Width(clean(r.Node())))
		l := t.labelOf(i)
		label = max(label, t.indent(i)+bold.Width(l.What)+7+plain.Width(l.Detail))
	}
	t.labels = margin + min(node, nodeMax) + 24
	t.left = t.labels + min(label, labelMax) + 18
	t.axis = latency.AxisOf(t.v, t.machines())
	t.right = t.W - margin - tookWidth - besideWidth
	for i := range t.rows {
		t.makeRoom(i)
	}
}

// makeRoom moves the end of the time axis so far that the reason of a failure fits after its bar.
func (t *treePicture) makeRoom(i int) {
	reason := t.reasonOf(i)
	if reason == "" {
		return
	}
	_, end := t.finishTime(t.rows[i].last())
	part := t.axis.Place(end)                                               // of the axis, up to the words
	words := min((Style{Size: t.size.text - 2}).Width(reason)+1, reasonMax) // 1 more, because of rounding
	room := t.W - margin - tookWidth - besideBar - words - t.left
	t.right = min(t.right, t.left+room/min(max(part, 0.1), 1))
}

func (t *treePicture) indent(i int) float64 {
	return indent * float64(min(t.rows[i].Depth, depthShown))
}

// finishTime returns whether a machine has finished, and when.
func (t *treePicture) finishTime(m replay.MachineView) (replay.Motion, sm.Time) {
	return latency.BarEnd(t.v, m, t.rows[0].Born())
}

// x returns the place of a time. It can be outside of the axis.
func (t *treePicture) x(at sm.Time) float64 {
	return t.left + t.axis.Place(at)*(t.right-t.left)
}

// isLate reports whether a machine begins after the end of the axis.
func (t *treePicture) isLate(m replay.MachineView) bool { return m.Born()-t.axis.From > t.axis.Length }

// middle returns the height of a row's middle.
func (t *treePicture) middle(i int) float64 { return t.top + t.size.row*(float64(i)+0.5) }

// rowBackground returns the color behind a row.
func (t *treePicture) rowBackground(i int) Role {
	if t.rows[i].Node() != t.rows[0].Node() {
		return Band
	}
	return Paper
}

// background draws a bracket along the rows of a node, and a band behind those of other nodes.
func (t *treePicture) background() {
	t.Line(Rule, 1, Pt(margin-8, t.top), Pt(t.W-margin+8, t.top))
	style := Style{Size: t.size.text, Bold: true}
	for from, to := 0, 0; from < len(t.rows); from = to {
		for to < len(t.rows) && t.rows[to].Node() == t.rows[from].Node() {
			to++
		}
		y, end := t.top+t.size.row*float64(from), t.top+t.size.row*float64(to)
		if t.rowBackground(from) == Band {
			t.Fill(rect(margin-8, y+1, t.W-2*margin+16, end-y-2), 4, Band, "")
		}
		name := style.Cut(clean(t.rows[from].Node()), nodeMax)
		if name == "" {
			continue
		}
		t.Text(margin, t.middle(from)+t.size.text*0.36, name, style)
		t.Upright(Ink, 2, t.labels-13, y+4, end-4)
	}
}

// ticks draws the time axis.
func (t *treePicture) ticks() {
	t.Text(t.W-margin, t.top-11, "took", Style{Size: 12, Role: Soft, Align: Right})
	bottom := t.middle(len(t.rows)-1) + t.size.row/2 + 6
	if t.axis.Sections != nil {
		t.sections(bottom)
		return
	}

	step := human.Step(t.axis.Length / 8)
	unit := human.UnitOf(t.axis.Length)
	for at := sm.Time(0); at <= t.axis.Length; at += step {
		x := t.x(t.axis.From + at)
		t.Upright(Rule, 1, x, t.top-6, bottom)
		t.Text(x, t.top-11, unit.Tick(at, step), softCenter)
	}
}

// sections draws a folded axis. Only the heading of a pause is shaded, because a shade in the rows means another node.
func (t *treePicture) sections(bottom float64) {
	for _, s := range t.axis.Sections {
		left := t.x(s.From)
		right := t.x(s.To)
		if s.Pause {
			t.Fill(rect(left, t.top-22, right-left, 21), 0, Band, "")
			t.Text((left+right)/2, t.top-11, t.axis.Label(s), softCenter)
		} else {
			t.Text(left+3, t.top-11, t.axis.Label(s), Style{Size: 10.5, Role: Soft})
		}
		t.Upright(Rule, 1, left, t.top-22, bottom)
	}
}

// causes draws a line from each row down to what it caused.
func (t *treePicture) causes() {
	for i, r := range t.rows {
		if r.Parent >= 0 && r.Born() >= t.rows[0].Born() && !t.isLate(r.MachineView) {
			x := t.x(r.Born())
			t.Upright(Edge, 1, x, t.middle(r.Parent), t.middle(i))
		}
	}
}
