package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/story"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// frameCache is the last drawn screen, and what it was drawn from.
type frameCache struct {
	stale bool // a message has arrived since
	nodes int
	seen  int // number of events at the last tick

	screen       grid.Grid
	text         string
	regions      [regionsEnd]paneDrawing
	tree         paneDrawing // next to the source
	headline     viewHeadline
	treeHeadline treeHeadline
	notices      styledRows
	crumbs       breadcrumbs
	stuck        worstStuck
	keys         []keySpan     // of the last row
	views        [viewsEnd]int // columns of the views in the header
	cursor       *tea.Cursor
}

// outdate notes that a message may change the screen. It reports whether all earlier changes are drawn.
func (f *frameCache) outdate() (wasFresh bool) {
	wasFresh, f.stale = !f.stale, true
	return wasFresh
}

// keep lets the last frame stay on the screen until the next message.
func (f *frameCache) keep() { f.stale = false }

// useASCII limits all frames to ASCII characters.
func (f *frameCache) useASCII() { f.screen.ASCII = theme.ASCII }

// tick notes how many events the run has at a tick, and reports whether that has changed.
func (f *frameCache) tick(events int) (grown bool) {
	grown, f.seen = events != f.seen, events
	return grown
}

// makeRoomFor lays out the next frames for a number of nodes.
func (f *frameCache) makeRoomFor(nodes int) { f.nodes = nodes }

// begin starts the next frame. It is blank, unless it keeps the cells of the last one.
func (f *frameCache) begin(size grid.Rect, keepsCells bool) grid.Canvas {
	f.cursor = nil
	if w, h := f.screen.Size(); w != size.W || h != size.H {
		f.screen.Resize(size.W, size.H)
	} else if !keepsCells {
		f.screen.Clear()
	}
	return f.screen.All()
}

// finish turns the cells into the text for the terminal.
func (f *frameCache) finish(t *theme.Theme) {
	f.text = f.screen.String(&t.Palette)
	f.stale = false
}

// surroundView places the path above the view, and the notices below it.
func (f *frameCache) surroundView(crumbs breadcrumbs, notices styledRows) {
	f.crumbs, f.notices = crumbs, notices
}

// offerView notes the column of the header from which a click shows a view.
func (f *frameCache) offerView(v viewNumber, x int) { f.views[v] = x }

// offerKeys draws the keys of the last row, and keeps them for clicks.
func (f *frameCache) offerKeys(c grid.Canvas, keys []keySpan) {
	f.keys = keys
	for _, k := range keys {
		k.draw(c)
	}
}

// showCursor puts the terminal's cursor where the user types.
func (f *frameCache) showCursor(x, y int) {
	f.cursor = tea.NewCursor(x, y)
	f.cursor.Blink = false // each blink would need a frame
}

// forget drops what the frame remembers about a timeline and its panes, or they would stay in memory.
func (f *frameCache) forget() {
	f.stuck = worstStuck{}
	f.headline.from = headlineKey{}
	f.treeHeadline.from = headlineKey{}
	f.tree.forget()
	for r := range f.regions {
		f.regions[r].forget()
	}
}

// paneDrawing is the last drawing of a pane.
type paneDrawing struct {
	grid grid.Grid
	from paneDrawingKey
}

// paneDrawingKey is everything that a drawing depends on. If it is unchanged, the pane is not
// drawn again.
type paneDrawingKey struct {
	scene   pane.SceneKey
	pane    pane.Pane
	version uint64 // of the pane
	view    viewNumber
	page    viewPage
	w, h    int
	focused bool
}

func (d *display) drawnFrom(p pane.Pane, at grid.Rect, focused bool) paneDrawingKey {
	return paneDrawingKey{d.scene.Key(), p, p.Version(), d.view, d.page(), at.W, at.H, focused}
}

// layoutInputs returns everything that the layout depends on.
func (d *display) layoutInputs(st *runStatus, sheet walk.PageLayout) layoutInputs {
	s := layoutInputs{w: d.size.W, h: d.size.H, view: d.view, nodes: d.frame.nodes, explain: d.focus == regionExplain, zoom: d.zoom, noRoles: !d.timeline().Records().Roles}
	s.shows = d.page()
	s.files = d.onFiles()
	s.presents = d.presents && !d.onFiles() && !d.derived()
	s.zoom = s.zoom || s.shows.has(timeless)
	if s.derived = d.derived(); s.derived && !s.files {
		s.nodes, s.band = d.logged.servers.Rows(d.scene, s.h), story.DetailPane{Story: d.logged.story}.Rows(d.scene)
	}
	if d.tooSmall() {
		return s
	}

	s.page, s.reading = len(sheet.Rows), st.stage.Reading()
	s.isStill = st.stage.Walk.IsOnStill()
	s.quiet = s.reading && !s.explain && d.scene.Selected == d.scene.Subject
	s.isTree = d.hasTreeFrame()
	if s.isTree {
		return s
	}

	s.headline = d.frame.headline.layOut(d, st.bug).height()
	if !s.derived && s.hasCluster() {
		s.extra = d.panes.cluster.ExtraRows(d.scene, s.w)
	}
	if d.view == viewSource && s.w < widthUsual && s.h >= heightSmall { // it changes with the cursor, and the rows must stay
		s.headline = max(2, s.headline)
	}
	s.figure = d.presentsFigure()
	if s.figure {
		s.headline = 0
	}
	if view, ok := d.viewPane().(pane.Sized); ok {
		s.good = view.GoodHeight(d.scene)
		s.full = view.FullWidth()
	}
	return s
}

// hasTreeFrame reports whether the page on the screen has the frame of layout_tree_frame.go.
func (d *display) hasTreeFrame() bool { return d.page().has(framesTree) && !d.onFiles() }

// layOut divides the screen, and lays out the texts whose rows depend on that.
func (d *display) layOut(st *runStatus, sheet walk.PageLayout) {
	d.layout = arrange(d.layoutInputs(st, sheet))
	if d.focus != regionSubject && d.layout.region(d.focus).Empty() {
		d.enterRegion(regionSubject) // the selection follows the cursor
		d.layout = arrange(d.layoutInputs(st, sheet))
	}
	d.scene.EarlierRows = d.layout.earlier

	var crumbs breadcrumbs
	if d.hasTreeFrame() {
		crumbs = d.layOutTreeHeadline(st.bug)
	}
	d.frame.surroundView(crumbs, d.notices())
	d.layout.takeNotices(len(d.frame.notices))
}

// draw draws the whole screen.
func (d *display) draw(st *runStatus) {
	c := d.frame.begin(d.size, st.waits)
	switch {
	case d.size.Empty():
	case d.tooSmall():
		text := fmt.Sprintf("raftscope needs at least %dx%d. This terminal is %dx%d.", widthMin, heightMin, d.size.W, d.size.H)
		for y, line := range grid.Wrap(text, d.size.W, d.size.H) {
			c.Cut(0, y, d.size.W, theme.Ink, line)
		}
	case st.waits: // the rest stays as it is, because the scene is between two moments
		header := c.Rows(0, 1)
		header.Clear()
		d.drawHeader(header, st)
	default:
		sheet := d.lessonPageLayout(st)
		d.layOut(st, sheet)
		d.drawAll(c, st, sheet)
	}
	d.frame.finish(d.scene.Theme)
}

func (d *display) drawAll(c grid.Canvas, st *runStatus, sheet walk.PageLayout) {
	l := &d.layout
	d.drawHeader(c.Sub(l.header), st)
	for _, y := range l.rules {
		c.Fill(0, y, d.size.W, theme.Line, theme.Shaft)
	}
	d.screen().draw(d, c, st, sheet)
	d.drawStatus(c, st)
	d.drawMessage(c, st)
	if len(d.dialogs) > 0 {
		d.drawDialogs(c, st, sheet)
	}
	d.drawKeys(c.Sub(l.keys), st) // those of a dialog depend on what fits into it
}

// drawRun draws everything between the timeline and the page or the keys.
func (d *display) drawRun(c grid.Canvas, st *runStatus) {
	l := &d.layout
	if d.hasTreeFrame() {
		d.frame.treeHeadline.draw(c.Sub(l.headline))
	} else {
		d.frame.headline.draw(c.Sub(l.headline))
	}
	d.frame.notices.draw(c.Sub(l.notices), 1, 0)

	message := l.keys.Y - len(st.message.lines(d.size)) // its first row
	for r := range regionsEnd {
		at := l.region(r)
		if r == regionWords || d.page().has(timeless) {
			at.H = max(0, min(at.H, message-at.Y))
		}
		d.frame.regions[r].drawPane(d, d.paneIn(r), at, r == d.focus && !st.stage.Answering())
	}
	if d.focus == regionExplain && !st.stage.Answering() {
		c.Rune(l.explain.X-1, l.explain.Y, theme.Strong, theme.Cursor)
	}
	if l.explainsBeside() {
		for y := range l.explain.H {
			c.Rune(l.explain.X-widthBetween, l.explain.Y+y, theme.Line, theme.Guide)
		}
	}
	d.frame.tree.drawPane(d, d.subjectPane(), l.tree, false)
}

// drawDialogs draws the dialogs over the rest of the screen.
func (d *display) drawDialogs(c grid.Canvas, st *runStatus, sheet walk.PageLayout) {
	l := &d.layout
	if !d.dialogs.searching() { // dim the subject
		for y := l.headline.Y; y < l.subject.Y+max(l.subject.H, l.explain.H)+l.notices.H; y++ {
			c.Repaint(0, y, d.size.W, theme.Pale)
		}
	}
	if l.page.Empty() { // a dialog takes the place of the words, but not of a scenario's page
		c.Rows(l.words.Y-1, l.words.H+1).Clear()
	}
	top := d.size.H // the first covered row
	for _, one := range d.dialogs {
		if x, y, ok := one.Draw(c); ok {
			d.frame.showCursor(x, y)
		}
		top = min(top, dialog.BandTop(c))
	}
	if st.stage.Walk.IsLesson() {
		top = min(top, d.liftPage(c, sheet))
	}
	if _, text := d.dialogs.top().(*dialog.TextViewer); text && (st.bug.before || st.bug.after) && top >= l.page.Y { // it would end in mid-sentence
		c.Rows(l.page.Y-1, top-l.page.Y+1).Clear()
	}
	if at := l.cluster; top > at.Y && top < at.Y+at.H { // a part of it would look like a smaller cluster
		at.H = top - at.Y
		c.Sub(at).Clear()
		if at.H >= clusterMin {
			d.paneIn(regionCluster).Draw(c.Sub(at), d.scene, d.focus == regionCluster)
			d.frame.regions[regionCluster].forget() // clicks are about the pane's last drawing
		}
	}
}

// forget makes the next frame draw the pane again.
func (last *paneDrawing) forget() { last.from = paneDrawingKey{} }

// drawPane draws a pane. It reuses the last drawing if nothing has changed.
func (last *paneDrawing) drawPane(d *display, p pane.Pane, at grid.Rect, focused bool) {
	if at.Empty() {
		return
	}
	if last.from != d.drawnFrom(p, at, focused) {
		last.grid.Resize(at.W, at.H)
		p.Draw(last.grid.All(), d.scene, focused)
		last.from = d.drawnFrom(p, at, focused) // drawing may scroll the pane, or find the scene's Request
	}
	d.frame.screen.Copy(&last.grid, at.X, at.Y)
}

// lessonPageLayout returns the page on the screen.
func (d *display) lessonPageLayout(st *runStatus) walk.PageLayout {
	if st.stage.Walk == nil {
		return walk.PageLayout{}
	}
	const others = 14 // rows for the frame and a small tree
	r := walk.PageSpace{
		Width: min(pane.ProseWidth, d.size.W-2), Rows: d.size.H - d.frame.nodes - others, Tall: d.size.H >= heightTall, Low: d.size.H < heightSmall,
		Unsaved: st.unsaved,
	}
	if r.Tall {
		r.Rows -= 6 // for blank rows
	}
	sheet := st.stage.Sheet(r)
	if rows := st.bug.rows(); rows != nil {
		sheet.Rows = rows
	}
	return sheet
}

// liftPage draws the page of a lesson again, above the prompt or menu that hides it. Learners need
// to read a task while they solve it. Without room, it leaves out the first rows. It returns the first row
// that it covers, or the height of the screen.
func (d *display) liftPage(c grid.Canvas, sheet walk.PageLayout) int {
	top := d.layout.timeline.Y + 2
	switch d.dialogs.top().(type) {
	case *dialog.Prompt:
	case *dialog.Menu: // it acts on the selected node, so that must stay visible
		top = d.layout.headline.Y
	default:
		return d.size.H
	}
	end, all := dialog.BandTop(c), len(sheet.Rows)
	const rowsMin = 3
	if rows := min(all, end-top); all > 0 && rows >= min(all, rowsMin) && end < d.layout.page.Y+d.layout.page.H {
		c.Rows(end-rows-1, rows+1).Clear()
		c.Fill(0, end-rows-1, d.size.W, theme.Line, theme.Shaft)
		sheet.DrawEnd(c, grid.Rect{Y: end - rows, W: d.size.W, H: rows})
		return end - rows - 1
	}
	return d.size.H
}
