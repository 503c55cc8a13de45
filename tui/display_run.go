package tui

import (
	"raftscope/sm"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/code"
	"raftscope/tui/internal/walk"
)

// mainScreen is what a display shows below its dialogs: a run, server logs, or the files of servers. It has no state.
type mainScreen interface {
	// header returns the first word of the first row, and its other parts.
	header(*display, *runStatus) (string, []headerPart)
	// draw draws everything between the first row and the last.
	draw(*display, grid.Canvas, *runStatus, walk.PageLayout)
	// steadyKeys returns the last row for the kind of run, and those of its keys that this run never has.
	steadyKeys(*display, *runStatus) (row *keyRow, lacks string)
	// neededKeys returns the candidates for the last place of that row: see draw_footer_keys.go.
	neededKeys(*display, *runStatus) []keyHint
	// help returns the help, open at a topic or a command.
	help(d *display, st *runStatus, about string) *dialog.Help
}

func (d *display) screen() mainScreen {
	switch {
	case d.onFiles():
		return filesScreen{}
	case d.derived():
		return logsScreen{}
	}
	return runScreen{}
}

// runScreen is the mainScreen for a run with all its events, live or recorded.
type runScreen struct{}

func (runScreen) header(_ *display, st *runStatus) (string, []headerPart) {
	return st.time(), st.headerParts()
}

func (runScreen) draw(d *display, c grid.Canvas, st *runStatus, sheet walk.PageLayout) {
	if untouched := d.view == viewTree && d.focus == regionSubject && d.scene.Selected == d.scene.Subject; untouched && st.stage.OnlyNodes() && !d.layout.cluster.Empty() {
		d.frame.regions[regionCluster].drawPane(d, d.panes.regions[regionCluster], d.layout.cluster, false)
	} else {
		d.panes.drawTimeline(c.Sub(d.layout.timeline), d.scene, d.page(), st.rowTime)
		d.drawRun(c, st)
	}
	sheet.Draw(c, d.layout.page)
}

// drawTimeline draws the second row above a page. For rowTime, see Model.rowTime.
func (p *panes) drawTimeline(c grid.Canvas, s *pane.Scene, page viewPage, rowTime *sm.Time) {
	p.timeline.Outcome = p.times.Marks(s)
	p.timeline.IsTimeless = page.has(timeless)
	p.timeline.RowTime = rowTime
	p.timeline.Draw(c, s)
}

func (runScreen) steadyKeys(d *display, st *runStatus) (row *keyRow, lacks string) {
	isLive := d.page() == pageLive
	switch {
	case st.stage.Walk.IsOfNotes():
		return &notesRow, ""
	case st.stage.Walk.IsTalk():
		return &notesRow, "P" // that does not end its slides
	case d.page() == pageRecap && !st.stage.Walk.IsOnStill():
		return &recapRow, ""
	case st.bug.GalleryEntry != nil:
		return &bugRow, ""
	case st.stage.Answering():
		return &questionRow, ""
	case st.stage.Walk.IsLesson():
		return &lessonRow, ""
	case st.stage.Walk != nil:
		return &scenarioRow, ""
	case st.Wall:
		return &wallRow, ""
	case st.Cluster && isLive:
		return &liveClusterRow, ""
	case st.Cluster:
		return &clusterRow, ""
	case st.Run.Joined() && isLive:
		return &liveJoinedRow, ""
	case st.Run.Joined():
		return &joinedRow, ""
	case isLive:
		return &liveRecordingRow, ""
	}
	return &recordingRow, ""
}

func (runScreen) neededKeys(d *display, st *runStatus) []keyHint { return d.neededKeys(st) }

func (runScreen) help(d *display, st *runStatus, about string) *dialog.Help {
	works := func(k *keyBinding) bool {
		hasNoCluster := d.derived() || st.Run.Joined()
		return !(st.Wall && k.notOnWall != nil) && !(hasNoCluster && k.has(usesCluster|acts))
	}
	time, act := timeKeys.doc(), actKeys.only(works).doc()
	maps := []keys.Map{time, act}
	switch {
	case d.derived():
		maps = []keys.Map{storyKeys, time}
	case st.Wall:
		maps = []keys.Map{wallKeys, act, {Name: "in the past", Bindings: time.Bindings}}
	case st.Run.Joined():
		maps = []keys.Map{joinedKeys.doc(), time}
	case st.bug.GalleryEntry != nil:
		maps = []keys.Map{bugKeys.doc(), time, act}
	}
	if k := d.focused().Keys(); len(k.Bindings) > 0 {
		maps = append(maps, *k)
	}
	if d.view == viewSource {
		maps = append(maps, code.Keys)
	}
	maps = append(maps, pane.Motion, lookKeys.doc(), rareKeys.only(works).doc())
	help := dialog.NewHelp(about, cockpitVerbs().syntax(), withMainJobFirst(maps), firstKeys(maps), mouseActions)
	if st.Run.Joined() {
		help.RealServers()
	}
	help.Nodes(d.scene.Alias.Legend())
	return help
}
