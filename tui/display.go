package tui

import (
	"strings"

	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/code"
	"raftscope/tui/internal/pane/election"
	"raftscope/tui/internal/pane/events"
	"raftscope/tui/internal/pane/figure"
	"raftscope/tui/internal/pane/inspector"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/pane/messages"
	"raftscope/tui/internal/pane/recap"
	"raftscope/tui/internal/pane/times"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/pane/words"
	"raftscope/tui/internal/place"
	"raftscope/tui/internal/theme"
)

// display is the screen: its size, its panes and dialogs, where the cursor is, and the last frame. It draws the scene
// and a status, and knows nothing else about the run.
type display struct {
	truncation shownTruncation

	scene    *pane.Scene
	subjects *subjectTracker // of the current branch
	size     grid.Rect
	view     viewNumber
	focus    screenRegion
	zoom     bool

	presents   bool // heartbeats take the place of most words, and the figure that of the logs view
	printsLogs bool // the page of a lesson has asked for the logs, so the figure shows them
	tabbing    bool // the last key has moved the cursor to another region

	panes   panes
	live    pane.View // the pane of the live view, which outlasts a switch of branches
	logged  derivedPanes
	files   openFiles
	dialogs dialogStack

	theme      string // as the user has chosen it
	background string // the theme that fits the terminal: dark until it reports its background

	layout screenLayout
	frame  frameCache
}

func newDisplay(s *pane.Scene, u *subjectTracker, live pane.View, opt Options) display {
	d := display{scene: s, subjects: u, live: live, view: viewTree, focus: regionSubject, panes: newPanes(), background: theme.Dark}
	if opt.ASCII {
		d.frame.useASCII()
	}
	d.chooseTheme(opt.Theme)
	return d
}

// panes are the parts of the screen.
type panes struct {
	timeline pane.TimelineBar
	cluster  *cluster.Pane
	times    *times.Pane           // also if a message has its place
	regions  [regionsEnd]pane.Pane // without the subject, which depends on the view
	views    [viewsEnd]pane.View   // what a view shows without a page; view 1 always has one

	pages  [viewsEnd]viewPage // the current one of each view, which the recap may cover
	tree   *tree.Tree
	voters *election.Pane
	recap  *recap.Pane
	events *events.Events
	figure *figure.View
}

// forBranch returns new panes, which only keep the chosen list, and the sums of the past that another branch has too.
func (p *panes) forBranch(run *window.Run) panes {
	next := newPanes()
	next.times.Inherit(p.times, run)
	next.tree.Inherit(p.tree, run)
	next.events.Inherit(p.events)
	return next
}

func newPanes() panes {
	t, c, periods, all := tree.New(), &cluster.Pane{}, &times.Pane{}, events.New()
	return panes{
		pages:   [viewsEnd]viewPage{viewTree: pageLists},
		figure:  &figure.View{},
		cluster: c,
		tree:    t,
		voters:  election.New(t),
		times:   periods,
		recap:   &recap.Pane{},
		events:  all,
		regions: [regionsEnd]pane.Pane{regionCluster: c, regionExplain: &inspector.Explain{}, regionWords: &words.Pane{}},
		views:   [viewsEnd]pane.View{viewLogs: logs.New(), viewMessages: &messages.Pane{}, viewTime: periods, viewEvents: all, viewSource: &code.Pane{}},
	}
}

// paneIn returns the pane in a region.
func (d *display) paneIn(r screenRegion) pane.Pane {
	if r == regionSubject {
		return d.viewPane()
	}
	return d.panes.regions[r]
}

// withoutRoles replaces the views that need to know which node leads and what is in the logs.
func (p *panes) withoutRoles() {
	if _, done := p.views[viewLogs].(*pane.EmptyView); done {
		return
	}
	p.views[viewLogs] = &pane.EmptyView{Why: "This recording does not say where the entries are in the logs. Press 5 to see all events."}
	p.views[viewMessages] = &pane.EmptyView{Why: "This recording does not contain the messages between the nodes. Press 5 to see all events."}
}

// showFiles puts the files of servers in the place of the logs.
func (p *panes) showFiles(files pane.View) { p.views[viewLogs] = files }

// adaptPanes replaces the panes that need more than a run has.
func (d *display) adaptPanes(t *replay.Timeline) {
	switch {
	case d.derived():
	case t.Derived():
		d.showDerived()
	case !t.Records().Roles:
		d.panes.withoutRoles()
	}
}

func (d *display) timeline() *replay.Timeline { return d.scene.Last.Timeline() }

// moveToTimeline lets go of all timelines but one.
func (d *display) moveToTimeline(to *replay.Timeline) {
	move := func(p pane.Pane) {
		if p, ok := p.(pane.TimelineMover); ok {
			p.Move(to)
		}
	}
	move(d.panes.tree)
	move(d.panes.voters)
	move(d.panes.figure)
	for r := range regionsEnd {
		move(d.panes.regions[r])
	}
	for v := viewTree + 1; v < viewsEnd; v++ {
		move(d.panes.views[v])
	}
	d.frame.forget()
	d.scene.Move()
}

// tooSmall reports whether the screen is too small to show anything useful.
func (d *display) tooSmall() bool { return d.size.W < widthMin || d.size.H < heightMin }

// showsTimers reports whether the view has the rows of the nodes, and leaves the source.Target to them.
func (d *display) showsTimers() bool {
	return d.view.hasCluster() && d.view != viewSource && !d.zoom && !d.page().has(timeless)
}

// resize gives the screen another size. It reports whether the terminal still has a frame of the old one.
func (d *display) resize(to grid.Rect) (needsRepaint bool) {
	// Before the first frame, and after the screen was suspended, a repaint would move the shell's cursor to the top.
	needsRepaint = d.size != (grid.Rect{}) && d.size != to
	d.size = to
	return needsRepaint
}

// showBranch switches to the subjects of another branch, with new panes.
func (d *display) showBranch(u *subjectTracker, run *window.Run) {
	d.subjects = u
	d.replacePanes(run)
}

// replacePanes starts new panes for a run, and lets go of the old ones.
func (d *display) replacePanes(run *window.Run) {
	d.panes = d.panes.forBranch(run)
	d.frame.forget()
}

// switchView shows a view, and leaves the cursor in its region.
func (d *display) switchView(v viewNumber) { d.view = v }

// openView shows a view, and moves the cursor into it.
func (d *display) openView(v viewNumber) { d.view, d.focus = v, regionSubject }

// showUsualLayout ends a zoom, and the figure that a lesson has asked for.
func (d *display) showUsualLayout() { d.zoom, d.printsLogs = false, false }

// noteKey ends a series of tabs at any other key.
func (d *display) noteKey(name string) { d.tabbing = d.tabbing && strings.HasSuffix(name, "tab") }

// focusOn moves the cursor into a region. Unlike enter, it keeps the selection.
func (d *display) focusOn(r screenRegion) { d.focus = r }

// focusSubject moves the cursor to a new subject, because it shows what is selected.
func (d *display) focusSubject() { d.focus = regionSubject }

// readOn shows the next rows of a page that is too long for the screen. It returns false if there are none.
func (d *display) readOn(st *runStatus) bool {
	sheet := d.lessonPageLayout(st)
	return sheet.ReadOn(arrange(d.layoutInputs(st, sheet)).page.H)
}

// hasMoreToRead reports whether readOn would show more rows.
func (d *display) hasMoreToRead(st *runStatus) bool {
	sheet := d.lessonPageLayout(st)
	return sheet.HasMore(arrange(d.layoutInputs(st, sheet)).page.H)
}

// moveFocus moves the cursor to the next region from top to bottom, or to the previous one if by is -1. From the subject, a
// series of tabs begins at the top, because people look for the nodes first.
func (d *display) moveFocus(by int, st *runStatus) {
	if d.page().has(timeless) { // it covers the other regions
		d.subjects.hideRecap()
	}
	s := d.layoutInputs(st, d.lessonPageLayout(st))
	s.explain = false
	l, to := arrange(s), d.focus
	if d.focus == regionSubject && by > 0 && !d.tabbing && !l.cluster.Empty() {
		to = regionsEnd - 1
	}
	d.tabbing = true
	for range regionsEnd {
		to = (to + screenRegion(by) + regionsEnd) % regionsEnd
		explains := to == regionExplain && s.hasExplanation() && !s.quiet
		if was := d.selectionBeside(); (explains || to == regionSubject) && was.Machine != 0 {
			d.scene.Choose(was) // on its way, the cursor has selected other things
		}
		if explains {
			d.focus = to
			return
		}
		if !l.region(to).Empty() && !(d.derived() && to == regionWords) { // there, the band has the keys of the subject
			break
		}
	}
	d.enterRegion(to)
}

// inspect moves the cursor into the explanation of what it is on, or back.
func (d *display) inspect() {
	switch {
	case d.focus == regionExplain:
		d.focus = regionSubject
		if was, ok := d.subjects.history.Beside(place.InOtherPane); ok {
			d.focus = screenRegion(was.Pane)
		}
	case !d.onFiles() && d.page() != pageStory:
		d.selectCursor()
		d.inspectSelection()
	}
}

// inspectSelection moves the cursor into the explanation of what is selected.
func (d *display) inspectSelection() {
	d.showCulprit(false)
	d.focus = regionExplain
}

// enterRegion moves the cursor into a region, and selects what it is on.
func (d *display) enterRegion(r screenRegion) {
	d.focus = r
	if a, ok := d.focused().Enter(d.scene).(pane.Select); ok {
		d.scene.Choose(a)
	}
}

// selectCursor selects what the cursor is on. Among the messages, the cursor follows the time while the selection
// stays, so that f still finishes the write. Among the voters, the election stays selected until a key needs a node.
func (d *display) selectCursor() {
	if d.view == viewMessages && d.focus == regionSubject {
		d.enterRegion(regionSubject)
	}
	if d.page() == pageVoters && d.focus == regionSubject {
		if a, ok := d.panes.voters.SelectNode(d.scene).(pane.Select); ok {
			d.scene.Choose(a)
		}
	}
}

// underCursor returns the machine that selectCursor would select, or the zero view.
func (d *display) underCursor() replay.MachineView {
	var cursor pane.Action
	switch {
	case d.focus != regionSubject:
	case d.view == viewMessages:
		cursor = d.focused().Enter(d.scene)
	case d.page() == pageVoters:
		cursor = d.panes.voters.Cursor(d.scene)
	}

	if at, ok := cursor.(pane.Select); ok {
		return d.scene.View.Machine(at.Machine)
	}
	return d.scene.Machine()
}

// focused returns the pane that gets the keys.
func (d *display) focused() pane.Pane { return d.paneIn(d.focus) }

// busyPane returns a visible pane with background work, or nil.
func (d *display) busyPane() pane.Worker {
	if w, ok := d.viewPane().(pane.Worker); ok && w.Busy(d.scene) {
		return w
	}
	return nil
}

// chooseTheme changes the theme.
func (d *display) chooseTheme(name string) {
	d.theme = name
	if name == theme.Auto {
		name = d.background
	}
	d.scene.Theme = theme.New(name)
}

// onBackground remembers the background of the terminal, which decides what the theme auto is.
func (d *display) onBackground(dark bool) {
	d.background = theme.Light
	if dark {
		d.background = theme.Dark
	}
	if d.theme == theme.Auto {
		d.chooseTheme(theme.Auto)
	}
}
