package tui

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/story"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// frame is the last drawn screen, and what it was drawn from.
type frame struct {
	stale bool // a message has arrived since
	now   sm.Time
	nodes int
	seen  int // number of events at the last tick

	screen   grid.Grid
	text     string
	regions  [regionsEnd]drawn
	explain  drawn
	messages drawn // next to the tree
	headline headline
	keys     []keySpan     // of the last row
	views    [viewsEnd]int // columns of the views in the header
	cursor   *tea.Cursor
}

// drawn is the last drawing of a pane.
type drawn struct {
	grid grid.Grid
	from drawnFrom
}

// drawnFrom is everything that a drawing depends on. If it is unchanged, the pane is not
// drawn again.
type drawnFrom struct {
	events, last int
	scene, pane  uint64
	view         view
	w, h         int
	focused      bool
}

// View implements tea.Model.
func (m *Model) View() tea.View {
	if m.frame.stale || m.frame.text == "" {
		end := m.stats.view()
		m.draw()
		end()
		m.frame.stale = false
	}
	v := tea.NewView(m.frame.text)
	v.AltScreen = true
	v.MouseMode = tea.MouseModeCellMotion
	v.WindowTitle = m.title()
	v.Cursor = m.frame.cursor
	return v
}

// title returns the title of the terminal window.
func (m *Model) title() string {
	if m.src.Name != "" {
		return "raftscope " + grid.Clean(m.src.Name)
	}
	if m.src.Files != nil {
		return "raftscope files"
	}
	return fmt.Sprintf("raftscope seed %d", m.src.Seed)
}

// shape returns everything that the layout depends on.
func (m *Model) shape() shape {
	s := shape{w: m.size.W, h: m.size.H, view: m.view, nodes: m.frame.nodes, explain: m.explain, zoom: m.zoom, noRoles: !m.run.HasRoles()}
	s.files = m.onFiles()
	if s.derived = m.derived(); s.derived && !s.files {
		s.nodes, s.band = m.logged.servers.Rows(&m.scene, s.h), story.Band{Story: m.logged.story}.Rows(&m.scene)
	}
	if !s.tooSmall() {
		s.headline = m.headline().height()
		s.page, s.reading = len(m.sheet().Rows), m.stage().Reading()
		s.quiet = s.reading && !m.explain && m.scene.Selected == m.scene.Subject
	}
	return s
}

// draw draws the whole screen.
func (m *Model) draw() {
	f := &m.frame
	f.cursor = nil
	if w, h := f.screen.Size(); w != m.size.W || h != m.size.H {
		f.screen.Resize(m.size.W, m.size.H)
	} else {
		f.screen.Clear()
	}
	c := f.screen.All()
	shape := m.shape()
	switch {
	case m.size.Empty():
	case shape.tooSmall():
		text := fmt.Sprintf("raftscope needs at least %dx%d. This terminal is %dx%d.", widthMin, heightMin, m.size.W, m.size.H)
		for y, line := range grid.Wrap(text, m.size.W, m.size.H) {
			c.Cut(0, y, m.size.W, theme.Ink, line)
		}
	default:
		m.layout = arrange(shape)
		m.drawAll(c)
	}
	f.text = f.screen.String(&m.scene.Theme.Palette)
}

func (m *Model) drawAll(c grid.Canvas) {
	l := &m.layout
	if l.region(m.focus).Empty() {
		m.focus = regionSubject
	}
	m.drawHeader(c.Sub(l.header))
	for _, y := range l.rules {
		c.Fill(0, y, m.size.W, theme.Line, theme.Shaft)
	}
	if m.onFiles() {
		m.drawFiles(c)
	} else {
		m.drawRun(c)
	}
	m.drawMessage(c)
	if len(m.dialogs) > 0 {
		m.drawDialogs(c)
	}
	m.drawKeys(c.Sub(l.keys)) // those of a dialog depend on what fits into it
}

// drawRun draws everything between the header and the keys.
func (m *Model) drawRun(c grid.Canvas) {
	l := &m.layout
	m.drawTimeline(c.Sub(l.timeline))
	m.drawHeadline(c.Sub(l.headline))
	for r := range regionsEnd {
		at := l.region(r)
		if r == regionWords {
			at.H = max(0, at.H-len(m.message.lines(m.size)))
		}
		m.drawPane(&m.frame.regions[r], m.panes.of(r, m.view), at, r == m.focus && !m.stage().Answering())
	}
	m.drawPane(&m.frame.explain, m.panes.explain, l.explain, false)
	m.drawPane(&m.frame.messages, m.panes.views[viewMessages], l.messages, false)
	m.sheet().Draw(c, l.page)
}

// drawDialogs draws the dialogs over the rest of the screen.
func (m *Model) drawDialogs(c grid.Canvas) {
	l := &m.layout
	if _, searching := m.top().(*dialog.Search); !searching { // dim the subject
		for y := l.headline.Y; y < l.subject.Y+max(l.subject.H, l.explain.H); y++ {
			c.Repaint(0, y, m.size.W, theme.Pale)
		}
	}
	if l.page.Empty() { // a dialog takes the place of the words, but not of a scenario's page
		c.Sub(grid.Rect{Y: l.words.Y - 1, W: m.size.W, H: l.words.H + 1}).Clear()
	}
	top := m.size.H // the first covered row
	for _, d := range m.dialogs {
		if x, y, ok := d.Draw(c); ok {
			m.frame.cursor = tea.NewCursor(x, y)
			m.frame.cursor.Blink = false // each blink would need a frame
		}
		top = min(top, dialog.BandTop(c))
	}
	if m.walk().IsLesson() {
		top = min(top, m.liftPage(c, m.sheet()))
	}
	if _, text := m.top().(*dialog.Text); text && m.bugRows() != nil && top >= l.page.Y { // it would end in mid-sentence
		c.Sub(grid.Rect{Y: l.page.Y - 1, W: m.size.W, H: top - l.page.Y + 1}).Clear()
	}
	if at := l.cluster; top > at.Y && top < at.Y+at.H { // a part of it would look like a smaller cluster
		at.H = top - at.Y
		c.Sub(at).Clear()
		if at.H >= clusterMin {
			m.panes.of(regionCluster, m.view).Draw(c.Sub(at), &m.scene, m.focus == regionCluster)
			m.frame.regions[regionCluster].from = drawnFrom{} // clicks are about the pane's last drawing
		}
	}
}

// drawPane draws a pane. It reuses the last drawing if nothing has changed.
func (m *Model) drawPane(d *drawn, p pane.Pane, at grid.Rect, focused bool) {
	if at.Empty() {
		return
	}
	from := drawnFrom{
		events: m.scene.View.Events(), last: m.scene.Last.Events(), scene: m.scene.Version, pane: p.Version(),
		view: m.view, w: at.W, h: at.H, focused: focused,
	}
	if d.from != from {
		d.grid.Resize(at.W, at.H)
		p.Draw(d.grid.All(), &m.scene, focused)
		from.pane = p.Version() // drawing may scroll the pane
		d.from = from
	}
	m.frame.screen.Copy(&d.grid, at.X, at.Y)
}

// sheet returns the page on the screen.
func (m *Model) sheet() walk.Sheet {
	if m.walk() == nil {
		return walk.Sheet{}
	}
	const others = 14 // rows for the frame and a small tree
	r := walk.Room{
		Width: min(pane.ProseWidth, m.size.W-2), Rows: m.size.H - m.frame.nodes - others, Tall: m.size.H >= heightTall, Low: m.size.H < heightSmall,
		Unsaved: len(m.branches.unsaved(m.branch, m.queue.commanding())) > 0,
	}
	if r.Tall {
		r.Rows -= 6 // for blank rows
	}
	sheet := m.stage().Sheet(r)
	if rows := m.bugRows(); rows != nil {
		sheet.Rows = rows
	}
	return sheet
}

// liftPage draws the page of a lesson again, above the prompt or menu that hides it. Learners need
// to read a task while they solve it. Without room, it leaves out the first rows. It returns the first row
// that it covers, or the height of the screen.
func (m *Model) liftPage(c grid.Canvas, sheet walk.Sheet) int {
	top := m.layout.timeline.Y + 2
	switch m.top().(type) {
	case *dialog.Prompt:
	case *dialog.Menu: // it acts on the selected node, so that must stay visible
		top = m.layout.headline.Y
	default:
		return m.size.H
	}
	end, all := dialog.BandTop(c), len(sheet.Rows)
	const rowsMin = 3
	if rows := min(all, end-top); all > 0 && rows >= min(all, rowsMin) && end < m.layout.page.Y+m.layout.page.H {
		c.Sub(grid.Rect{Y: end - rows - 1, W: m.size.W, H: rows + 1}).Clear()
		c.Fill(0, end-rows-1, m.size.W, theme.Line, theme.Shaft)
		sheet.DrawEnd(c, grid.Rect{Y: end - rows, W: m.size.W, H: rows})
		return end - rows - 1
	}
	return m.size.H
}
