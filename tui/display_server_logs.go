package tui

import (
	"strings"

	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/story"
	"raftscope/tui/internal/walk"
)

// logsScreen is the mainScreen for a run that is derived from server logs.
type logsScreen struct{ runScreen }

// derivedPanes are the panes for such a run. Both are nil for other runs.
type derivedPanes struct {
	story   *story.Story
	servers *story.ServerPane
}

func newDerivedPanes() derivedPanes { return derivedPanes{&story.Story{}, &story.ServerPane{}} }

// derived reports whether the run is derived from server logs.
func (d *display) derived() bool { return d.logged.story != nil }

// showDerived replaces the panes that need all events of a run.
func (d *display) showDerived() {
	d.logged = newDerivedPanes()
	d.subjects.hideRecap() // the findings take the place of the recap
	d.setRange(pane.TimeRange{})
	d.placePage()
	d.panes.showDerived(d.logged, d.files.view != nil)
}

// showDerived puts the panes for server logs in their places. Views that need more say so.
func (p *panes) showDerived(logged derivedPanes, hasFiles bool) {
	p.regions[regionCluster] = logged.servers
	p.regions[regionWords] = story.DetailPane{Story: logged.story}
	p.views[viewMessages] = &pane.EmptyView{Why: "Server logs do not show the messages, only some that failed. Press 1 to see those lines."}
	p.views[viewTime] = &pane.EmptyView{Why: "Server logs do not show writes, or how long they took. Press 1 to see what they show."}
	p.views[viewSource] = &pane.EmptyView{Why: "Server logs do not show raft's stacks or variables. Press 1 to see what they show."}
	if !hasFiles {
		p.views[viewLogs] = &pane.EmptyView{Why: "Server logs do not name the entries. To see them, open the servers' data directories together with their logs."}
	}
}

// followStory keeps the story up to date. Only view 1 has the findings.
func (d *display) followStory() {
	if d.view != viewTree && !d.onFiles() && d.logged.story.Listing() {
		d.logged.story.ShowLines()
	}
	d.logged.story.Follow(d.scene)
}

// storyKeys explains the keys that mean something else in a derived run. In the help, they take the place of those for the cluster.
var storyKeys = keyTable{"server logs", []keyBinding{
	{keys: "backspace", help: "show the findings"},
	{keys: "enter", help: "show the lines around a finding, or only those of a server"},
	{keys: "tab", help: "select a server, to see its clock and its files"},
	{keys: ":", help: "type a command. :save FILE writes a recording, with the findings"},
}}.doc()

func (logsScreen) steadyKeys(d *display, _ *runStatus) (row *keyRow, lacks string) {
	if d.files.view == nil {
		lacks = "2"
	}
	return &logsRow, lacks
}

func (logsScreen) neededKeys(d *display, st *runStatus) []keyHint {
	switch {
	case st.pace.on:
		return []keyHint{hintFor("space"), paceKeys}
	case d.focus == regionCluster:
		return []keyHint{{"enter", "only its lines"}, {"enter", "its lines"}}
	case d.logged.story.Listing():
		return []keyHint{{"enter", "lines around it"}, {"enter", "its lines"}}
	}
	return []keyHint{{"backspace", "findings"}}
}

func (logsScreen) header(_ *display, st *runStatus) (string, []headerPart) {
	c, now := st.Part.Calendar(), st.scene.View.Now()
	when := c.Short(now)
	if st.width >= widthUsual {
		when = strings.TrimSuffix(c.Full(now)+" "+c.Zone(), " ") // some logs have no zone
	}
	return when, st.headerParts()
}

// showFindings shows the list of the findings, and returns the moment of the selected one.
func (d *display) showFindings(run *replay.Timeline) (events int) {
	d.scene.Last = run.View()
	d.view, d.focus = viewTree, regionSubject
	d.scene.Choose(pane.Select{})
	return d.logged.story.ShowFindings(d.scene)
}

// draw gives the timeline the same columns as the roles below it.
func (logsScreen) draw(d *display, c grid.Canvas, st *runStatus, _ walk.PageLayout) {
	x, w := d.logged.servers.Span(d.scene, d.size.W)
	d.panes.timeline.DrawDated(c.Sub(d.layout.timeline), d.scene, x, w)
	d.drawRun(c, st)
}
