package tui

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/place"
	"raftscope/tui/internal/theme"
)

// breadcrumbs are the path from the list of all subjects, through a request, to the subject:
//
//	all › set x 1 › proposal › entry 3 › disk write
type breadcrumbs []breadcrumb

// breadcrumb is a step of that path.
type breadcrumb struct {
	machine  sm.ID // 0: the list of all
	text     string
	from, to int // its columns, once it is drawn
}

const (
	crumbWidth = 28 // at most
	crumbGap   = 3
)

// breadcrumbs returns the path to the subject. There is none for a request, or for anything else at which paths begin.
func (d *display) breadcrumbs() breadcrumbs {
	if d.page() != pageTree {
		return nil
	}
	s := d.scene
	chain := s.Origin()
	subject := s.View.Machine(s.Subject)
	if len(chain) < 2 && !isEntry(subject) && !facts.UsesDisk(subject) {
		return nil
	}

	all := breadcrumbs{{text: "all"}}
	for _, m := range chain {
		setsStage := facts.InLesson(s.View) && facts.IsKind(s.View.Of(m), catalog.TimeoutNow) && m != subject.Machine
		if !setsStage {
			all = append(all, d.crumbOf(m))
		}
	}
	return all
}

// subjectCrumb returns a path that only has the subject, if there is one.
func (d *display) subjectCrumb() breadcrumbs {
	subject := d.scene.View.Machine(d.scene.Subject)
	if d.page() != pageTree || !subject.Known() {
		return nil
	}
	return breadcrumbs{d.crumbOf(subject.Machine)}
}

func (d *display) crumbOf(m *replay.Machine) breadcrumb {
	s := d.scene
	text := m.Name()
	if !s.Names {
		text = narrate.LabelOf(s.View, m).What
	}
	return breadcrumb{machine: m.ID(), text: s.Shown(text)}
}

func isEntry(m replay.MachineView) bool { return m.Known() && m.Kind().Ordinary() == catalog.Entry }

func (b breadcrumbs) width() int {
	w := -crumbGap
	for _, c := range b {
		w += min(grid.Width(c.text), crumbWidth) + crumbGap
	}
	return w
}

// fit replaces the steps after the request with an ellipsis, until the path fits into w columns. That opens the last of them.
func (b breadcrumbs) fit(w int) breadcrumbs {
	const gap = 2 // the place of the ellipsis
	if b.width() > w && len(b) > gap+1 {
		b[gap].text = string(grid.Ellipsis)
	}
	for b.width() > w && len(b) > gap+2 {
		b = slices.Delete(b, gap, gap+1)
		b[gap].text = string(grid.Ellipsis)
	}
	return b
}

// draw draws the path on a canvas of one row, which may have a hairline.
func (b breadcrumbs) draw(c grid.Canvas) {
	w, _ := c.Size()
	c.Fill(0, 0, b.width()+2, theme.Ink, ' ')

	x := 1
	for i := range b {
		style := theme.Ink | grid.Underline
		if i == len(b)-1 {
			style = theme.Strong
		}
		if i > 0 {
			x = c.Rune(x+1, 0, theme.Soft, theme.LeadsTo) + 1
		}
		b[i].from = x
		x = c.Cut(x, 0, min(crumbWidth, w-1-x), style, b[i].text)
		b[i].to = x
	}
}

// clickCrumb opens the step of the path at a column.
func (m *Model) clickCrumb(x int) {
	for _, c := range m.display.frame.crumbs {
		if c.from <= x && x < c.to {
			m.openCrumb(c.machine)
		}
	}
}

// openCrumb opens a machine, or the list of all for 0.
func (m *Model) openCrumb(id sm.ID) {
	if id != 0 {
		m.leaveQuestion()
		m.runAction(pane.OpenSubject{Machine: id})
		return
	}
	m.showList(tree.MainList())
}

// showList shows a list of subjects.
func (m *Model) showList(l tree.ListChoice) {
	m.message.clear()
	m.leaveQuestion()
	m.goTo(m.display.currentPlace().Overview(place.Page(pageLists), l))
}

// parentKey opens the step of the path before the subject.
func parentKey(m *Model) {
	if m.display.derived() {
		m.back()
		return
	}
	var parent sm.ID
	if chain := m.scene.Origin(); len(chain) > 1 {
		parent = chain[len(chain)-2].ID()
	}
	m.openCrumb(parent)
}

// diskKey lists the disk operations of the selected node, or of the node of what is selected.
func diskKey(m *Model) keyIntent {
	d := &m.display
	if d.derived() {
		return m.declineIntent("server logs do not show disk operations")
	}

	node := cmp.Or(m.scene.Node, m.scene.View.NewestLeader())
	if selected := d.underCursor(); selected.Known() {
		node = selected.Node()
	}

	list := tree.DiskList(node)
	isShown := d.page() == pageLists && d.focus == regionSubject && d.panes.tree.Listing() == list
	return keyIntent{refuses: isShown, do: func() {
		d.selectCursor()
		m.showList(list)
	}}
}

// coverLists lets the lists that the user asks for cover a whole recording. The run is over, so what comes later is no secret.
func (m *Model) coverLists() {
	m.scene.ListsAll = m.subjects().asked == pageLists && m.isFinal() && !m.isGuided()
}
