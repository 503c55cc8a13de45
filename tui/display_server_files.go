package tui

import (
	"path/filepath"
	"slices"

	"raftscope/internal/stores/evidence"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/files"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// ServerFiles are the files of a cluster's servers. They take the place of the logs in view 2.
type ServerFiles struct {
	Cluster *evidence.Cluster // required
	Plan    *RecoveryPlan     // open at this recovery; nil: at the overview
	First   bool              // open at the files, even if there are logs with a chronology

	// Start prepares a cluster that runs from the files: the servers in keep after a recovery or, if keep is nil, all
	// as they are. shown is the Plan to return to. It is called in the background. If it succeeds, the cockpit ends. It may be nil.
	Start func(keep []string, shown *RecoveryPlan) error
}

// RecoveryPlan is a recovery on the screen.
type RecoveryPlan struct {
	Keep []string // the servers that the user has named. Without any, raftscope chooses them.
}

// openFiles is the state of the cockpit's files.
type openFiles struct {
	*ServerFiles // nil if there are none
	view         *files.View
	alone        bool // there is no run
	starting     bool // ServerFiles.Start is running
}

// open opens the files at their overview, or at their plan.
func (f *openFiles) open(all *ServerFiles, alone bool) {
	*f = openFiles{ServerFiles: all, view: files.New(all.Cluster), alone: alone}
	if all.Plan != nil {
		f.view.Recover(all.Plan.Keep)
	}
}

func (f *openFiles) beginStart() { f.starting = true }
func (f *openFiles) endStart()   { f.starting = false }

// showFiles makes the files view 2, and shows it.
func (d *display) showFiles(f *ServerFiles, alone bool) {
	d.files.open(f, alone)
	d.panes.showFiles(d.files.view)
	d.view = viewLogs
}

// onFiles reports whether the files are on the screen.
func (d *display) onFiles() bool { return d.files.view != nil && d.view == viewLogs }

// filesScreen is the mainScreen for the data directories of servers.
type filesScreen struct{}

// noRun says why a key or a view needs more than files.
func (f *openFiles) noRun() string {
	switch {
	case !f.alone:
		return "the files only show how the servers ended. Press 1 to see what their logs say about the time before"
	case f.Start == nil:
		return "that needs a run, and these are only files"
	}
	return "that needs a run, and these are only files. Press space to start the servers from them"
}

// readFiles starts what the files view wants to read, and shows what it has to say.
func (m *Model) readFiles() {
	d := &m.display
	if d.files.view == nil {
		return
	}
	for _, job := range d.files.view.Jobs(m.ctx) {
		m.spawnUpkeep(offload(job))
	}
	if !d.dialogs.searching() && d.onFiles() {
		if text, err := d.files.view.News(); !m.message.fail(err) {
			m.message.say(text)
		}
	}
}

// verbs returns the commands of the cockpit that the prompt accepts.
func (f *openFiles) verbs() verbTable {
	all := slices.DeleteFunc(cockpitVerbs(), func(v *promptVerb) bool { return f.alone && !v.has(needsNoRun) })
	if f.view == nil || len(f.Cluster.Servers) == 0 {
		return all
	}
	var servers []words.Choice
	for _, s := range f.Cluster.Servers {
		servers = append(servers, words.Choice{Text: s.Name, Doc: files.About(s)})
	}
	return slices.Insert(all, 0, recoverVerb(servers))
}

func (filesScreen) help(d *display, _ *runStatus, about string) *dialog.Help {
	f := &d.files
	move := keys.Map{Name: pane.Motion.Name}
	for _, b := range pane.Motion.Bindings {
		switch b.Verb {
		case pane.Open:
			continue
		case pane.Fold:
			b.Help = "show the servers to the left, if not all fit"
		case pane.Unfold:
			b.Help = "show the servers to the right"
		}
		move.Bindings = append(move.Bindings, b)
	}
	look := keyTable{lookKeys.name, slices.Concat(lookKeys.rows, rareKeys.rows)}.only(func(k *keyBinding) bool {
		isView := "1" <= k.keys && k.keys <= "6"
		return k.has(needsNoRun) && !(isView && (f.alone || k.keys == "2"))
	})
	mouse := keys.Map{Name: mouseActions.Name, Bindings: []keys.Binding{
		{Keys: []string{"click"}, Help: "select a row. A double click opens it"},
		{Keys: []string{"wheel"}, Help: "scroll"},
	}}
	return dialog.NewFilesHelp(about, []keys.Map{filesKeys.doc(), move, look.doc(), mouse}, f.verbs().syntax())
}

func (filesScreen) steadyKeys(d *display, _ *runStatus) (row *keyRow, lacks string) {
	if d.files.alone {
		lacks += " 1"
	}
	if d.files.Start == nil {
		lacks += " space"
	}
	return &filesRow, lacks
}

func (filesScreen) neededKeys(d *display, _ *runStatus) (all []keyHint) {
	view := d.files.view
	if view.Found() {
		all = append(all, keyHint{"n N", "next, previous hit"}, keyHint{"n N", "hits"})
	}
	if opens := view.Opens(); opens != "" {
		all = append(all, keyHint{"enter", opens})
	}
	if keep, _ := view.Kept(); len(keep) > 0 && view.Withheld() == nil {
		all = append(all, keyHint{"y", "copy peers.json"})
	}
	if view.Wide() {
		all = append(all, keyHint{"h l", "more servers"})
	}
	if view.Closes() != "" {
		all = append(all, keyHint{"esc", view.Closes()})
	}
	return append(all, openHint)
}

func (filesScreen) header(d *display, st *runStatus) (string, []headerPart) {
	f, name := &d.files, st.name
	parts := []headerPart{{"offline, nothing is written", theme.Ink}}
	switch {
	case f.starting:
		parts[0] = headerPart{"starting the servers", theme.Strong}
	case f.view.Searching():
		parts[0] = headerPart{"searching, esc stops", theme.Strong}
	}
	if name != "" {
		parts = append(parts, headerPart{grid.Clean(filepath.Base(name)), theme.Soft})
	}
	return "files", parts
}

func (filesScreen) draw(d *display, c grid.Canvas, st *runStatus, _ walk.PageLayout) {
	l := &d.layout
	d.focusOn(regionSubject)
	d.drawFilesNote(c.Sub(l.timeline))
	d.frame.headline.draw(c.Sub(l.headline))
	d.frame.regions[regionSubject].drawPane(d, d.files.view, l.subject, true)
	if len(l.rules) > 0 {
		at := grid.Rect{Y: l.rules[0], W: d.size.W, H: l.keys.Y - l.rules[0] - len(st.message.lines(d.size))}
		d.files.view.DrawWords(c.Sub(at))
	}
}

// drawFilesNote draws the second row. If server logs are open too, it has their most important problem.
func (d *display) drawFilesNote(c grid.Canvas) {
	const key = "  1 tells the story"
	for _, f := range d.scene.Last.Findings() {
		if f.Now().State() == catalog.FindingProblem {
			x := c.Text(1, 0, theme.Soft, "server logs: ")
			room := d.size.W - 1 - x - len(key)
			x = c.Cut(x, 0, room, theme.Ink, grid.CleanFor(f.Label(), room))
			c.Text(x, 0, theme.Soft, key)
			c.Mark(x+2, 0, 1, theme.Strong)
			return
		}
	}
	c.Text(1, 0, theme.Soft, "This is what the servers have on their disks.")
}
