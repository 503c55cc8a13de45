package tui

import (
	"fmt"
	"slices"

	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// whereabouts is where the user is, as far as the screen shows it.
type whereabouts struct {
	view     viewNumber
	page     viewPage
	rows     string // which list, or whether a period is open
	subject  sm.ID
	focus    screenRegion
	selected pane.Select
	events   int
	now      sm.Time
}

func (c *cockpit) whereabouts() whereabouts {
	c.frame()
	d := &c.m.display
	w := whereabouts{view: d.view, page: d.page(), focus: d.focus, selected: c.scene().Selection(), events: c.at().Events(), now: c.at().Now()}
	switch {
	case w.page == pageRecap: // it hides the selection
		w.selected = pane.Select{}
	case w.page == pageLists:
		w.rows = fmt.Sprint(d.panes.tree.Listing())
	case w.page == pageVoters: // its cursor selects nothing until a key needs a node
		w.subject = c.scene().Subject
		w.selected = pane.Select{}
	case w.view == viewTree:
		w.subject = c.scene().Subject
	case w.view == viewTime:
		w.rows = fmt.Sprint(d.panes.times.IsOpen())
	}
	return w
}

// openedAfter pretends that the user has typed all commands but the first ones.
func (c *cockpit) openedAfter(commands int) {
	if all := c.run().View().Commands(); !c.m.currentBranch().IsRecording() && commands < len(all) {
		c.m.subjects().opened = int(all[commands])
		c.refresh()
	}
}

// breadcrumbs returns the path above the tree.
func (c *cockpit) breadcrumbs() breadcrumbs {
	c.frame()
	return slices.Clone(c.m.display.frame.crumbs)
}

// columnOfView returns where the header names a view.
func (c *cockpit) columnOfView(v viewNumber) int {
	c.frame()
	return c.m.display.frame.views[v]
}

// abandon stops a cockpit whose source another one will use.
func (c *cockpit) abandon() {
	c.m.playback.on = false
	c.settle()
	c.m.scene.Pages.Close()
}

// escapeEndsSomething reports whether esc has one of its own meanings.
func (c *cockpit) escapeEndsSomething() bool {
	return c.running() || c.m.searchCursor.list != nil
}
