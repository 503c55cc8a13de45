package tree

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/injected"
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
	t.drawLines(c, s, t.size.H, t.list.Top, focused)
}

// drawLines draws the axis, and the lines from top on. height decides whether the axis has room.
func (t *Tree) drawLines(c grid.Canvas, s *pane.Scene, height, top int, focused bool) {
	w, h := c.Size()
	if len(t.rows) == 0 {
		if m := s.View.Timeline().Machine(s.Subject); m != nil {
			c.Cut(1, 0, w-1, theme.Soft, "This begins at "+human.Duration(m.Born())+".")
		}
		return
	}
	cols := layOut(s, w, t.need)
	t.axis.fit(t.v, cols.barW)
	t.axis.lacksHeading = axisRows(height) == 0
	t.drawHead(c, cols, height, top)

	node := ""
	steps := t.transaction.columns(w)
	for line, y := top, t.head(height); line < t.lines() && y < h; line, y = line+1, y+1 {
		switch {
		case y == h-1 && t.isTitle(line): // it would stand alone
		case line >= t.tableEnd():
			t.drawDiskLine(c, s, cols, y, t.diskLineAt(line))
		case line >= t.firstLost():
			t.lost.drawRow(c, s, y, line-t.firstLost())
		case line >= t.tableStart():
			if line == t.firstLost()-1 {
				t.lost.drawHead(c, y)
			}
		case line >= t.treeLines():
			t.transaction.draw(c, s, steps, y, line-t.treeLines())
		default:
			t.drawLine(c, s, cols, y, line)
			t.axis.shade(c, cols.bar, y)
			if here := t.nodeAt(line); here != node || t.body[line].depth == 0 {
				node = here
				c.Cut(1, y, cols.label-2, theme.Strong, s.NodeName(node, cols.label))
			}
		}
		if focused && line == t.list.At {
			pane.MarkRow(c, y)
		}
	}
}

// drawHead draws the headings of the columns.
func (t *Tree) drawHead(c grid.Canvas, cols columnLayout, height, top int) {
	if axisRows(height) == 0 {
		return
	}

	_, h := c.Size()
	const y = 0
	followers := t.followersNote()
	lines, room := t.lines(), h-t.head(height)
	lessonShowsTree := facts.InLesson(t.v) && top == 0 && t.treeLines() <= room // the count would seem to be about the tree
	if lines > room && !lessonShowsTree {
		rows := joinNotes(followers, fmt.Sprintf("rows %d–%d of %d", top+1, min(lines, top+room), lines), cols.labelW-stateWidth-1)
		withOthers := rows + ", " + human.Count(len(t.request.neighbors), "other write")
		if t.hidesNeighbors() && !t.request.crowded && grid.Fits(withOthers, cols.labelW-stateWidth-1) {
			rows = withOthers
		}
		x := c.Text(cols.label, y, theme.Soft, rows)
		c.Cut(x+1, y, cols.label+cols.labelW-stateWidth-x-2, theme.Change, t.newsOutside(top, room))
	} else {
		c.Cut(cols.label, y, cols.labelW-stateWidth-1, theme.Soft, joinNotes(followers, t.otherWrites(), cols.labelW-stateWidth-1))
	}
	c.Text(cols.label+cols.labelW-stateWidth, y, theme.Soft, "state")
	t.axis.draw(c.Rows(y, 1), cols.bar)
	t.axis.shade(c, cols.bar, y)
	c.Right(cols.took, y, theme.Soft, t.axis.tookHeading())
	if t.showsNode() {
		t.drawLane(c, cols, &t.axis, y+1)
	}
}

// joinNotes joins two notes of the heading, each of which can be empty. If they do not fit a width, the first one stays.
func joinNotes(first, second string, width int) string {
	both := first + ", " + second
	if first != "" && second != "" && grid.Fits(both, width) {
		return both
	}
	return cmp.Or(first, second)
}

// followersNote counts the followers that have no line. It is empty if all have one.
func (t *Tree) followersNote() string {
	hidden := t.hiddenFollowers()
	if len(hidden) == 0 {
		return ""
	}
	return "+" + human.Count(len(hidden), "follower")
}

// newsOutside says on which side of the visible lines the step has changed others. It is empty if it has not.
func (t *Tree) newsOutside(top, visible int) string {
	for at := range t.captions {
		switch {
		case t.captions[at].move() == "":
		case at < top:
			return t.captions[at].move() + "above"
		case at >= top+visible:
			return t.captions[at].move() + "below"
		}
	}
	return ""
}

// otherWrites counts the writes that overlap with the root, if not all of them have a line.
func (t *Tree) otherWrites() string {
	n := len(t.request.neighbors)
	switch {
	case t.request.crowded:
		return fmt.Sprintf("overlaps with over %d writes", n)
	case t.hidesNeighbors():
		return "overlaps with " + human.Count(n, "write")
	}
	return ""
}

func (t *Tree) hidesNeighbors() bool {
	hidden := len(t.request.neighbors)
	for i := range t.body {
		if t.body[i].kind == neighborLine {
			hidden--
		}
	}
	return hidden > 0
}

// nodeAt returns where the work of a line is done, or "".
func (t *Tree) nodeAt(at int) string {
	switch l := &t.body[at]; {
	case l.kind == waitLine:
		return cmp.Or(l.wait.Where(), t.rows[0].Node())
	case l.kind == callLine || !l.machine.Known():
		return ""
	default:
		return l.machine.Node()
	}
}

// drawLine draws a line of the body, except for its node.
func (t *Tree) drawLine(c grid.Canvas, s *pane.Scene, cols columnLayout, y, at int) {
	words := c.Sub(grid.Rect{X: cols.label, Y: y, W: cols.labelW, H: 1})
	drawGuides(words, t.captions[at].depth, t.guides[at])
	fold := t.captions[at].draw(words)
	t.foldSigns[at] = columnSpan{cols.label + fold.from, cols.label + fold.to}

	switch l := &t.body[at]; l.kind {
	case blankLine:
	case headingLine:
		c.Text(1, y, theme.Soft, storyHeading)
	case waitLine:
		t.drawWait(c, cols, y, l.wait)
	case faultLine:
		t.drawFault(c, cols, y, &l.faults[0])
	case callLine:
		t.drawCall(c, cols, y, t.pathAt(s, at), t.captions[at].ending)
	default:
		t.drawTime(c, s, cols, y, at)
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
func (t *Tree) drawTime(c grid.Canvas, s *pane.Scene, cols columnLayout, y, line int) {
	m, a := t.body[line].machine, &t.axis
	motion, took := latency.BarMotion(t.v, m)
	end := m.Born() + took
	path := t.pathAt(s, line)
	ended := endSign(m, t.captions[line].ending)

	b := newBar(c, cols, a, y)
	if due := t.next(m, path); due > t.v.Now() && t.captions[line].ending != latency.BarLost {
		b.ahead(due, classNow(m, path))
	}
	switch {
	case pane.IsWrite(m):
		b.path(t.v, path)
	case facts.IsMessage(m):
		b.message(t.v, m, end, ended)
	default:
		b.states(m, end)
	}
	t.drawInside(&b, &t.body[line])

	if t.body[line].kind == neighborLine && m.Born() < a.from && cols.barW > 0 {
		c.Rune(cols.bar-1, y, theme.Soft, grid.Ellipsis)
	}

	switch {
	case motion == replay.NeverMoved && ended == reached: // it was born in a final state, so it has finished nothing
	case cols.barW > 0 && a.has(end):
		if !facts.IsMessage(m) {
			ended.draw(b.c, a.column(end), 0)
		}
	case cols.barW > 0 && (ended.mark == theme.Done || t.captions[line].ending == latency.BarCached): // the caption says it. Only a failure needs a sign beyond the axis
	default:
		ended.draw(c, cols.took+1, y)
	}
	if alike := t.body[line].alike; len(alike) > 0 && pane.IsWrite(m) { // attempts follow each other
		for _, attempt := range alike[1:] {
			ended.draw(b.c, a.column(attempt.Since()), 0)
		}
		return
	}

	// Running clocks on all rows would change the whole column at each step.
	hasOwnClock := t.body[line].depth == 0 || pane.IsWrite(m) || m.IsHeld()
	switch {
	case motion == replay.NeverMoved || took == 0 || isAged(m, a.from):
	case !m.Open() || hasOwnClock:
		c.Right(cols.took, y, theme.Ink, a.formatDuration(took))
	case facts.UsesDisk(m) || facts.IsMessage(m):
		c.Right(cols.took, y, theme.Soft, a.formatDuration(took))
	}
}

// pathAt returns the critical path that a line draws, if any. The axis and the bar both need it.
func (t *Tree) pathAt(s *pane.Scene, at int) []latency.PathStretch {
	switch l := &t.body[at]; {
	case t.linePaths[at] != nil:
	case l.kind == callLine:
		t.linePaths[at] = latency.CallPath(t.v, t.request.Last().Machine)
	default:
		t.linePaths[at] = t.pathOf(s, l.machine)
	}
	return t.linePaths[at]
}

// pathOf returns the critical path of a write. The scene only remembers two, and a tree can have many.
func (t *Tree) pathOf(s *pane.Scene, m replay.MachineView) []latency.PathStretch {
	if !pane.IsWrite(m) || m.Open() || m.ID() == s.Subject {
		return s.Path(m).Stretches
	}

	if t.paths == nil || len(t.paths) > rowsMax {
		t.paths = map[*replay.Machine][]latency.PathStretch{}
	}
	if t.paths[m.Machine] == nil {
		t.paths[m.Machine] = latency.Path(t.v, m.Machine)
	}
	return t.paths[m.Machine]
}

// drawCall draws the time of a request from its first attempt to its last.
func (t *Tree) drawCall(c grid.Canvas, cols columnLayout, y int, path []latency.PathStretch, ending latency.BarEnding) {
	q := &t.request
	b := newBar(c, cols, &t.axis, y)
	b.path(t.v, path)
	if !q.Pending {
		endSign(q.Last(), ending).draw(b.c, t.axis.column(q.Last().Since()), 0)
	}
	c.Right(cols.took, y, theme.Ink, t.axis.formatDuration(q.Took))
}

// drawFault draws how long a fault has lasted.
func (t *Tree) drawFault(c grid.Canvas, cols columnLayout, y int, f *injected.Fault) {
	end := min(f.To, t.v.Now())
	b := newBar(c, cols, &t.axis, y)
	b.piece(f.From, end, latency.Waiting)

	if t.axis.has(f.To) {
		b.c.Rune(t.axis.column(f.To), 0, theme.Soft, theme.Fault)
	}
	if t.axis.has(f.From) {
		b.c.Rune(t.axis.column(f.From), 0, theme.Spike, theme.Fault)
	}
	if text := t.axis.formatDuration(end - f.From); end > f.From && grid.Fits(text, tookWidth) {
		c.Right(cols.took, y, theme.Ink, text)
	}
}

// classNow returns what a running machine is doing. path is that of a write, or else empty.
func classNow(m replay.MachineView, path []latency.PathStretch) latency.ResourceClass {
	if len(path) > 0 {
		return path[len(path)-1].OwnClass()
	}
	return latency.StateClass(m.Kind().Model(), m.StateName())
}

// drawWait draws the times of a wait, and their sum.
func (t *Tree) drawWait(c grid.Canvas, cols columnLayout, y int, w *latency.WaitRow) {
	b := newBar(c, cols, &t.axis, y)
	for _, span := range w.Spans {
		b.c.Rune(t.axis.column(span.From), 0, theme.Line, theme.Waiting) // even if it is shorter than a column
		b.piece(span.From, span.To, latency.Waiting)
	}
	c.Right(cols.took, y, theme.Ink, t.axis.formatDuration(w.Took))
}

// next returns when a machine continues, 0 if that is unknown. A request continues after what it waits for
// now, in the last of its parts.
func (t *Tree) next(r replay.MachineView, parts []latency.PathStretch) (due sm.Time) {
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
	rows := t.whole.rows
	at := slices.IndexFunc(rows, func(r machineRow) bool { return r.Machine == current })
	if at < 0 {
		return 0
	}
	for i := at; i < len(rows) && (i == at || rows[i].Depth > rows[at].Depth); i++ {
		if p, ok := t.v.PendingOf(rows[i].Machine); ok {
			due = max(due, p.Due)
		}
	}
	return due
}
