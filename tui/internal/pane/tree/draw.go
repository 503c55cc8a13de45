package tree

import (
	"cmp"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Draw implements pane.Pane.
func (t *Tree) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	t.size.W, t.size.H = c.Size()
	if s.Subject == 0 {
		t.roots.draw(c, s, focused)
		return
	}
	t.prepare(s)
	t.list.Fit(t.lines(), t.window())
	t.drawLines(c, s, t.list.Top, focused)
}

// drawLines draws the progress, the axis, and the lines from top on.
func (t *Tree) drawLines(c grid.Canvas, s *pane.Scene, top int, focused bool) {
	w, h := c.Size()
	if len(t.rows) == 0 {
		if m := s.View.Timeline().Machine(s.Subject); m != nil {
			c.Cut(1, 0, w-1, theme.Soft, "This begins at "+human.Duration(m.Born())+".")
		}
		return
	}
	cols := layOut(s, w, t.need)
	t.axis.fit(t.v, cols.barW)
	t.drawHead(c, cols, top)

	node := ""
	for line, y := top, t.head(h); line < t.lines() && y < h; line, y = line+1, y+1 {
		switch {
		case line >= t.tableEnd():
			t.drawDiskLine(c, s, cols, y, t.diskLineAt(line))
		case line >= t.firstLost():
			t.lost.drawRow(c, s, y, line-t.firstLost())
		case line >= t.treeLines():
			if line == t.firstLost()-1 {
				t.lost.drawHead(c, y)
			}
		default:
			t.drawLine(c, s, cols, y, line)
			if here := t.nodeAt(line); here != node {
				node = here
				c.Cut(1, y, cols.label-2, theme.Strong, s.NodeName(node, cols.label))
			}
		}
		if focused && line == t.list.At {
			pane.MarkRow(c, y)
		}
	}
}

// drawHead draws what stands above the lines.
func (t *Tree) drawHead(c grid.Canvas, cols columns, top int) {
	_, h := c.Size()
	y := t.progressRows(h)
	if y > 0 && t.disk.isDisk {
		drawStates(c, t.rows[0].MachineView)
	} else if y > 0 {
		t.milestones.draw(c, t.v.Now())
	}
	if axisRows(h) == 0 {
		return
	}

	if lines, room := t.lines(), h-t.head(h); lines > room {
		c.Text(cols.label, y, theme.Soft, fmt.Sprintf("rows %d–%d of %d", top+1, min(lines, top+room), lines))
	}
	c.Text(cols.label+cols.labelW-stateWidth, y, theme.Soft, "state")
	t.axis.draw(c.Rows(y, 1), cols.bar)
	c.Right(cols.took, y, theme.Soft, t.axis.unit.Name)
	if t.showsNode() {
		t.drawLane(c, cols, &t.axis, y+1)
	}
}

// nodeAt returns where the work of a line is done.
func (t *Tree) nodeAt(line int) string {
	node := t.rows[t.rowAt(line)].Node()
	if wait := t.waitAt(line); wait != nil {
		return cmp.Or(wait.Where(), node)
	}
	return node
}

// drawLine draws a row or a wait, except for its node.
func (t *Tree) drawLine(c grid.Canvas, s *pane.Scene, cols columns, y, line int) {
	words := c.Sub(grid.Rect{X: cols.label, Y: y, W: cols.labelW, H: 1})
	drawGuides(words, t.captions[line].depth, t.guides[line])
	t.captions[line].draw(words)

	if wait := t.waitAt(line); wait != nil {
		t.drawWait(c, cols, y, wait)
	} else {
		t.drawTime(c, s, cols, y, line)
	}
}

// drawGuides joins a line to the one that caused it. See guides for later.
func drawGuides(c grid.Canvas, depth int, later uint16) {
	depth = min(depth, depthShown)
	for d := 1; d <= depth; d++ {
		continues := later&(1<<d) != 0
		switch x := indent * (d - 1); {
		case d == depth && continues:
			c.Rune(x, 0, theme.Soft, theme.Sibling)
		case d == depth:
			c.Rune(x, 0, theme.Soft, theme.Child)
		case continues:
			c.Rune(x, 0, theme.Soft, theme.Guide)
		}
	}
}

// drawTime draws the bar of a row, and how long its machine took.
func (t *Tree) drawTime(c grid.Canvas, s *pane.Scene, cols columns, y, line int) {
	at, a := t.rowAt(line), &t.axis
	m := t.rows[at].MachineView
	motion, took := t.v.Motion(m)
	end := m.Born() + took
	path := s.Path(m).Stretches

	b := newBar(c, cols, a, y)
	if pane.IsWrite(m) {
		b.path(path)
	} else {
		b.states(m, end)
	}
	if due := t.next(at, path); due > t.v.Now() && t.captions[line].ending != latency.BarLost {
		b.ahead(due, classNow(m, path))
	}

	ended := endSign(m, t.captions[line].ending)
	switch {
	case motion == replay.NeverMoved && ended == reached: // it was born in a final state, so it has finished nothing
	case cols.barW > 0 && a.has(end):
		ended.draw(b.c, a.column(end), 0)
	default:
		ended.draw(c, cols.took+1, y)
	}
	if hasDuration := motion != replay.NeverMoved && took > 0 && !isAged(m, a.from); hasDuration {
		c.Right(cols.took, y, theme.Ink, a.unit.Text(took))
	}
}

// classNow returns what a running machine is doing. path is that of a write, or else empty.
func classNow(m replay.MachineView, path []latency.Stretch) latency.Class {
	if len(path) > 0 {
		return ownClass(path[len(path)-1])
	}
	return latency.StateClass(m.Kind().Model(), m.StateName())
}

// drawWait draws the times of a wait, and their sum.
func (t *Tree) drawWait(c grid.Canvas, cols columns, y int, w *latency.WaitRow) {
	b := newBar(c, cols, &t.axis, y)
	for _, span := range w.Spans {
		b.c.Rune(t.axis.column(span.From), 0, theme.Line, theme.Waiting) // even if it is shorter than a column
		b.piece(span.From, span.To, latency.Waiting)
	}
	c.Right(cols.took, y, theme.Ink, t.axis.unit.Text(w.Took))
}

// next returns when a machine continues, 0 if that is unknown. A request continues after what it waits for
// now, in the last of its parts.
func (t *Tree) next(at int, parts []latency.Stretch) (due sm.Time) {
	r := &t.rows[at]
	if !r.Open() {
		return 0
	}
	if p, ok := t.v.PendingOf(r.Machine); ok {
		return p.Due
	}
	if len(parts) == 0 {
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
