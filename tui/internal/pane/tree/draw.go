package tree

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/grammar/recorded"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// columns are the positions of the columns. They only depend on the width, so nothing moves when
// the tree grows.
type columns struct {
	label, indent int
	bar, barW     int // barW is 0 if there is no room for bars
	took          int // the column after the numbers. Then there is a mark if the bar has none
}

const (
	tookWidth  = 8
	nameMax    = pane.NameMax
	barMin     = 12
	barMax     = 72
	indentFrom = 80 // from this width on, rows are indented by two columns, not one
)

func layOut(s *pane.Scene, w int) columns {
	c := columns{label: 2, indent: 1}
	for _, n := range s.View.Nodes() {
		c.label = max(c.label, min(nameMax, grid.Width(s.NodeName(n, nameMax))))
	}
	c.label += 3
	c.bar = w*45/100 + c.label - 5
	if w >= indentFrom {
		c.indent, c.bar = 2, c.label+min(33+(w-indentFrom)/5, 45) // most of the extra room is for the bars
	}
	c.barW = min(w-c.bar-tookWidth-3, barMax)
	if c.barW < barMin {
		c.bar, c.barW = w-tookWidth-2, 0 // only the numbers
	}
	c.took = c.bar + c.barW + tookWidth
	return c
}

// Draw implements pane.Pane.
func (t *Tree) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	t.size.W, t.size.H = c.Size()
	if s.Subject == 0 {
		t.roots.draw(c, s, focused)
		return
	}
	t.sync(s)
	t.list.Fit(t.lines(), t.window())
	t.drawRows(c, s, t.list.Top, focused)
}

// drawRows draws the axis and the rows, beginning with row top.
func (t *Tree) drawRows(c grid.Canvas, s *pane.Scene, top int, focused bool) {
	w, h := c.Size()
	if len(t.rows) == 0 {
		if m := s.View.Timeline().Machine(s.Subject); m != nil {
			c.Cut(1, 0, w-1, theme.Soft, "This begins at "+human.Duration(m.Born())+".")
		}
		return
	}
	cols := layOut(s, w)
	a := newAxis(s.View, t.rows, cols.barW)
	if t.showsNode() {
		a = workAxis(s.View, t.rows, cols.barW)
	}
	y := axisRows(h)
	if y > 0 {
		a.draw(c, cols.bar)
		c.Right(cols.took, 0, theme.Soft, a.unit.Name)
		if n := t.lines(); n > h-t.head(h) {
			c.Text(cols.label, 0, theme.Soft, fmt.Sprintf("rows %d–%d of %d", top+1, min(n, top+h-t.head(h)), n))
		}
	}
	if y > 0 && t.showsNode() {
		t.drawLane(c, cols, &a, y)
		y++
	}
	node := ""
	for line := top; line < t.lines() && y < h; line++ {
		at := t.rowAt(line)
		n := t.rows[at].Node()
		if wait := t.waitAt(line); wait != nil {
			n = cmp.Or(wait.Where(), n)
			t.drawWait(c, s, cols, &a, y, wait)
		} else {
			t.drawLabel(c, s, cols, y, &t.rows[at])
			t.drawTime(c, s, cols, &a, y, at)
		}
		if n != node {
			node = n
			c.Cut(1, y, cols.label-2, theme.Strong, s.NodeName(node, cols.label))
		}
		if focused && line == t.list.At {
			pane.MarkRow(c, y)
		}
		y++
	}
}

// drawTime draws the bar of a row, and how long its machine took.
func (t *Tree) drawTime(c grid.Canvas, s *pane.Scene, cols columns, a *axis, y, at int) {
	r := &t.rows[at]
	marked := r.Open()
	motion, took := t.v.Motion(r.MachineView)
	timeless := motion == replay.NeverMoved || took == 0 || isAged(r.MachineView, a.from)
	if cols.barW > 0 {
		if a.now >= 0 {
			c.Rune(cols.bar+a.now, y, theme.Line, theme.Edge)
		}
		room := grid.Rect{X: cols.bar, Y: y, W: cols.barW + 1, H: 1}
		if timeless { // without a number, there is more room for a reason
			room.W = cols.took + 2 - cols.bar
		}
		b := bar{c: c.Sub(room), a: a, v: t.v, m: r.MachineView}
		if pane.IsWrite(r.MachineView) {
			b.parts = s.Path(r.MachineView).Stretches
		}
		marked = b.draw(t.next(at, b.parts)) || marked
	}
	if timeless {
		return
	}
	c.Right(cols.took, y, theme.Ink, a.unit.Text(took))
	if !marked {
		mark, style, _ := endMark(t.v, r.MachineView)
		c.Rune(cols.took+1, y, style, mark)
	}
}

// next returns when a machine continues, 0 if that is unknown. A request continues after what it waits for
// now, in the last of its parts.
func (t *Tree) next(at int, parts []latency.Stretch) (due sm.Time) {
	r := &t.rows[at]
	if p, ok := t.v.PendingOf(r.Machine); ok {
		return p.Due
	}
	if !r.Open() || len(parts) == 0 {
		return 0
	}
	current := cmp.Or(parts[len(parts)-1].Operation(), parts[len(parts)-1].Machine)
	if p, ok := t.v.PendingOf(current); ok {
		return p.Due
	}
	if at = t.find(current); at < 0 {
		return 0
	}
	for i := at; i < len(t.rows) && (i == at || t.rows[i].Depth > t.rows[at].Depth); i++ {
		if p, ok := t.v.PendingOf(t.rows[i].Machine); ok {
			due = max(due, p.Due)
		}
	}
	return due
}

// drawLabel draws what a machine does, and what comes after it: a sign if the user caused a fault
// there, and how many rows are folded below it.
func (t *Tree) drawLabel(c grid.Canvas, s *pane.Scene, cols columns, y int, r *row) {
	const depthShown, detailMin = 12, 8 // only the contents of entries may be cut
	fault, folded := "", ""
	if r.Fault().Verb != "" || r.IsHeld() {
		fault = " " + string(theme.Fault)
	}
	if r.InferredLink {
		folded = narrate.InferredMark
	}
	l := t.labels.of(s, r.MachineView)
	if r.Parent >= 0 && r.Kind().Model() != catalog.Meta && strings.HasSuffix(t.labels.of(s, t.rows[r.Parent].MachineView).What, l.Detail) {
		l.Detail = "" // "entry 6", "disk write entry 6"
	}
	from, end := cols.label+cols.indent*min(r.Depth, depthShown), cols.bar-1-grid.Width(fault)-len(folded)
	sign := foldSign(hidden(r), end-from-grid.Width(l.What))
	folded, end = folded+sign, end-len(sign)
	x := c.Cut(from, y, end-from, theme.Ink, keepReceiver(l.What, end-from))
	if !s.Names && !grid.Fits(l.Detail, end-x-1) && r.Kind().Model() != catalog.Entry {
		l.Detail = briefBytes(facts.PayloadOf(s.View, r.MachineView), end-x-1)
	}
	room, detail := end-x-1, grid.Width(l.Detail)
	if isEntry := r.Kind().Model() == catalog.Entry; detail > 0 && (detail <= room || isEntry && room >= detailMin) {
		x = c.Cut(x+1, y, room, theme.Soft, l.Detail)
	}
	if !s.Found.Empty() && s.Found.Machine(r.MachineView) {
		c.Mark(from, y, x-from, theme.Found|grid.Underline)
	}
	c.Text(c.Text(x, y, theme.Strong, fault), y, theme.Soft, folded)
}

// briefBytes returns some bytes without their rate. The progress of a snapshot is a percentage if there is no room for more.
func briefBytes(p recorded.Payload, room int) string {
	if p.Arrived > 0 && !grid.Fits(p.Amount(), room) {
		return fmt.Sprintf("%d %%", 100*p.Arrived/p.Size)
	}
	return p.Amount()
}

// foldSign returns the sign for folded rows. It only has its brackets if they fit into the room after the label.
func foldSign(rows, room int) string {
	switch n := strconv.Itoa(rows); {
	case rows == 0:
		return ""
	case len(" [+]")+len(n) > room:
		return " +" + n
	default:
		return " [+" + n + "]"
	}
}

// keepReceiver shortens the label of a message to w columns, but not who gets it: "AppendE… to n2".
func keepReceiver(text string, w int) string {
	i := strings.LastIndex(text, " to ")
	if i < 0 || grid.Fits(text, w) {
		return text
	}
	room := w - grid.Width(text[i:]) - 1
	if room < 3 {
		return text
	}
	what := []rune(text[:i])
	return string(what[:min(room, len(what))]) + string(grid.Ellipsis) + text[i:]
}

// labels remembers the labels of machines. Between two frames, only a few change.
type labels map[*replay.Machine]label

type label struct {
	narrate.Label
	events int // of the machine
	names  bool
}

const labelsMax = 1000

func (l labels) of(s *pane.Scene, m replay.MachineView) narrate.Label {
	is := label{events: len(m.Events()), names: s.Names}
	if old := l[m.Machine]; old.events == is.events && old.names == is.names {
		return old.Label
	}
	if is.names {
		is.Label = narrate.Label{What: human.Clip(m.Name(), copyWidth), Detail: human.Clip(m.About(), copyWidth)}
	} else {
		is.Label = narrate.LabelOf(s.View, m.Machine)
	}
	is.What, is.Detail = s.Shown(is.What), s.Shown(is.Detail)
	if len(l) >= labelsMax {
		clear(l)
	}
	l[m.Machine] = is
	return is.Label
}
