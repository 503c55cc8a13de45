package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/cond/words"
	"raftscope/replay/grammar"
	"raftscope/replay/window"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
)

// Notes and slides keep a grammar.Place. Unlike a waypoint, it has what the screen shows and not what the user has wished for. The
// cockpit shows it in new panes, so the picture cannot depend on where the user comes from.

// keptPage is a page of a kept place, in the cockpit's terms.
type keptPage struct {
	name grammar.Page
	view viewNumber
	page viewPage // of view 1
}

var keptPages = []keptPage{
	{grammar.PageTree, viewTree, pageTree},
	{grammar.PageVoters, viewTree, pageVoters},
	{grammar.PageList, viewTree, pageLists},
	{grammar.PageLive, viewTree, pageLive},
	{grammar.PageOutcome, viewTree, pageRecap},
	{grammar.PageLogs, viewLogs, noPage},
	{grammar.PageMessages, viewMessages, noPage},
	{grammar.PageTime, viewTime, noPage},
	{grammar.PageEvents, viewEvents, noPage},
	{grammar.PageSource, viewSource, noPage},
}

var keptPanes = [regionsEnd]grammar.Pane{regionCluster: grammar.PaneNodes, regionExplain: grammar.PaneInspector, regionWords: grammar.PaneWords}

// listBehindView says that view 1 has no subject while another view is on the screen.
const listBehindView = "main"

// keptPlace returns the place that is on the screen. Server logs and files have none.
func (d *display) keptPlace() (p grammar.Place) {
	if d.derived() || d.onFiles() {
		return p
	}

	s, page := d.scene, d.page()
	isShown := func(k keptPage) bool { return k.view == d.view && (d.view != viewTree || k.page == page) } // only view 1 has pages
	p.Page = keptPages[slices.IndexFunc(keptPages, isShown)].name
	p.Pane = keptPanes[d.focus]
	p.HasTimers = s.Heartbeats
	p.From, p.To = s.Range.From, s.Range.To
	p.IsWhole = s.Unmoved && d.view == viewTime

	opened := s.Subject
	if opened == d.subjects.chosen {
		opened = cmp.Or(d.subjects.copy, opened)
	}
	p.Subject = refOf(s.View, opened)
	if path := s.Origin(); len(path) > 1 {
		p.Via = path[0].Ref()
	}

	isOnRoot := d.view == viewTree && s.Selected == opened
	isNoChoice := d.view == viewTime && d.panes.times.IsOnPeriod()
	switch {
	case (cond.Scope{}).HasNode(words.Word{Text: s.Node}):
		p.Node = s.Node
	case page == pageLists && s.ListsAll: // they also have later rows
		p.Row = refOf(s.Last, s.Selected)
	case !isOnRoot && !isNoChoice:
		p.Row = refOf(s.View, s.Selected)
	}

	if d.view != viewTree && s.Subject == 0 && s.View.Calls() > 0 { // else the newest request would become the subject
		p.List = listBehindView
	}
	if keeper, ok := d.viewPane().(pane.PlaceKeeper); ok {
		keeper.Keep(s, &p)
	}
	return p
}

// refOf returns the name of a machine, or zero if a view lacks it.
func refOf(v replay.View, id sm.ID) cond.Ref {
	if m := v.Machine(id); m.Known() {
		return m.Ref()
	}
	return cond.Ref{}
}

// showKept shows a kept place at the moment on the screen, which must be loaded. It says so if the run lacks one of its operations, and
// shows the rest.
func (m *Model) showKept(p grammar.Place, then restOfLine) {
	if p.IsZero() || m.display.derived() {
		then()
		return
	}

	v := m.scene.View
	mayBeOld := func(name cond.Ref) bool { return name.Form != cond.ByID && v.Timeline().FirstEvent() > 0 }
	if !slices.ContainsFunc(p.Operations(), mayBeOld) {
		m.showKeptIn(v, p, then)
		return
	}

	load := func(ctx context.Context) (err error) {
		v, _, err = window.With(ctx, v, p.Operations()...)
		return err
	}
	m.awaitRead(load, func() { m.showKeptIn(v, p, then) })
}

// showKeptIn is showKept with a view in which to look up the names.
func (m *Model) showKeptIn(v replay.View, p grammar.Place, then restOfLine) {
	d, s := &m.display, &m.scene
	page := keptPages[slices.IndexFunc(keptPages, func(k keptPage) bool { return k.name == p.Page })]
	subject, via := m.operationNamed(v, p.Subject), m.operationNamed(v, p.Via)
	if later := s.Last.Find(p.Row); page.page == pageLists && p.Row.Form == cond.ByID && later.Known() {
		v = s.Last
	}
	selection := pane.Select{Machine: cmp.Or(m.operationNamed(v, p.Row), subject)}
	if node, err := s.View.ResolveNode(p.Node); p.Node != "" && err == nil && slices.Contains(s.View.Roster(), node) {
		selection = pane.SelectNode(s.View, node)
	}

	m.placed = nowhere
	if p.IsWhole {
		m.placed = m.currentBranch().Moment()
	}
	m.liveView.pane.Follow()
	d.renewPanes(m.currentBranch().Whole())
	d.showUsualLayout()
	d.showCulprit(false)

	to := place.Place{
		View: int(page.view), Wish: page.viewRequestFor(subject, p.List, s.View), Via: via, Range: pane.TimeRange{From: p.From, To: p.To},
		Cursor: place.Cursor{Is: place.Given, Selected: selection},
	}
	m.goTo(to)
	m.whenLoaded(func() {
		s.Request = via // another subject may have stood in during the load
		d.resumeKept(p, selection)
		then()
	})
}

// nowhere is no moment of any run.
var nowhere = debugger.Moment{Events: -1}

// operationNamed returns the ID for a name in a kept place. If there is no such operation, it says so, and returns 0.
func (m *Model) operationNamed(v replay.View, name cond.Ref) sm.ID {
	found, id := v.Find(name), sm.ID(name.ID)
	isUnloaded := name.Form == cond.ByID && uint64(id) == name.ID && !v.Machine(id).Known() && debugger.IsOlder(id, v.Timeline())
	switch {
	case name.Form == 0:
	case found.Known():
		return found.ID()
	case isUnloaded:
		return id
	default:
		m.message.fail(fmt.Errorf("this page is about %s, but there is no such operation at this moment", name))
	}
	return 0
}

// viewRequestFor returns the request that gives the page with a subject, which may be 0.
func (k keptPage) viewRequestFor(subject sm.ID, list string, v replay.View) place.ViewRequest {
	w := place.ViewRequest{Chosen: subject, IsCovered: k.page == pageRecap}
	switch {
	case k.page == pageLists, k.page == pageTree && subject != 0:
		w.Page = place.Page(k.page)
	case k.page == pageLive, k.page == pageVoters && subject == 0:
		w.Page, w.Since = place.Page(k.page), v.Events()
	case k.view != viewTree && subject == 0 && list == listBehindView:
		w.Page = place.Page(pageLive) // without a load, that gives the lists
	}
	return w
}

// renewPanes forgets all cursors, folds and scrolling.
func (d *display) renewPanes(run *window.Run) {
	d.replacePanes(run)
	if d.files.view != nil {
		d.panes.showFiles(d.files.view)
	}
	d.adaptPanes(d.timeline())
	d.placePage()
}

// resumeKept gives the new panes the cursor of a place.
func (d *display) resumeKept(p grammar.Place, selection pane.Select) {
	s := d.scene
	hasOwnRow := p.Row.Form != 0 || p.Node != ""
	s.Choose(pane.Select{Machine: cmp.Or(selection.Machine, s.Subject), Node: selection.Node})
	if keeper, ok := d.viewPane().(pane.PlaceKeeper); ok {
		keeper.Resume(s, p)
	}
	if !hasOwnRow && d.view != viewTree {
		d.enterRegion(regionSubject)
	}
	if p.Pane != "" && !d.page().has(timeless) {
		d.focus = screenRegion(slices.Index(keptPanes[:], p.Pane))
	}
}
