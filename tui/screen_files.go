package tui

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/incident/evidence"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/files"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// Files are the files of a cluster's servers. They take the place of the logs in view 2.
type Files struct {
	Cluster *evidence.Cluster // required
	Keep    []string          // open at the recovery that keeps these servers; nil: at the overview

	// Start prepares a cluster that runs from the files: the servers in keep after a recovery or, if keep is nil, all
	// as they are. It is called in the background. If it succeeds, the cockpit ends. It may be nil.
	Start func(keep []string) error
}

// openFiles is the state of the cockpit's files.
type openFiles struct {
	*Files   // nil if there are none
	view     *files.View
	alone    bool // there is no run
	starting bool // Files.Start is running
}

// showFiles makes the files view 2, and shows it.
func (d *display) showFiles(f *Files, alone bool) {
	d.files = openFiles{Files: f, view: files.New(f.Cluster), alone: alone}
	d.panes.views[viewLogs], d.view = d.files.view, viewLogs
	if f.Keep != nil {
		d.files.view.Recover(f.Keep)
	}
}

// onFiles reports whether the files are on the screen.
func (d *display) onFiles() bool { return d.files.view != nil && d.view == viewLogs }

const verbRecover keys.Verb = "recover"

// filesKeys replace the keys of the cockpit while the files are on the screen.
var filesKeys = keys.Map{Name: "files", Bindings: []keys.Binding{
	{Verb: pane.Open, Keys: []string{"enter"}, Help: "open a server, the entries of a range, or an entry. In a recovery: keep a server, or leave it out"},
	{Verb: verbLeave, Keys: []string{"backspace"}, Help: "go back to the previous page"},
	{Verb: verbFocus, Keys: []string{"tab"}, Short: "next part", Help: "move the cursor to the next part of the page, or to the next range of entries"},
	{Verb: verbFocusBack, Keys: []string{"shift+tab"}, Help: "the same, in the other direction"},
	{Verb: verbRecover, Keys: []string{"R"}, Short: "recover", Help: "choose the servers to keep after a lost quorum, and see what survives"},
	{Verb: verbRun, Keys: []string{"space"}, Short: "start copies", Help: "start copies of the servers in virtual time. In a recovery: only those that you keep, after it"},
	{Verb: verbSearch, Keys: []string{"/"}, Short: "search", Help: "search the contents of all entries"},
	{Verb: verbCopy, Keys: []string{"y"}, Short: "copy", Help: "copy the selection as text. In a recovery: copy peers.json"},
	{Verb: verbClose, Keys: []string{"esc"}, Help: "end a search, or go back to the previous page"},
	{Verb: verbPrompt, Keys: []string{":"}, Short: "command", Help: "type a command, like recover SERVER..."},
	{Verb: verbZoom, Keys: []string{"z"}, Help: "hide the words at the bottom, or show them again"},
}}

// filesShared are the verbs that mean the same with files as everywhere else.
var filesShared = []keys.Verb{verbNext, verbPrevious, verbHelp, verbWords, verbQuit, verbInterrupt, verbSuspend}

// filesScreen is the mainScreen for the data directories of servers.
type filesScreen struct{ *Model }

func (filesScreen) verbOf(key string) (keys.Verb, tea.Cmd) {
	return cmp.Or(filesKeys.Verb(key), pane.Motion.Verb(key), globalVerb(key)), nil
}

func (s filesScreen) do(v keys.Verb) tea.Cmd {
	view := s.display.files.view
	if s.display.files.starting && v != verbInterrupt { // the cockpit is about to end
		return nil
	}
	s.message.clear()
	switch v {
	case verbRun:
		return s.startServers()
	case verbRecover:
		view.Recover(nil)
	case verbLeave:
		view.Back()
	case verbClose:
		if !view.Close() {
			s.display.zoom = false
		}
	case verbInterrupt:
		s.quits = !view.Stop()
	case verbFocus:
		view.Jump(1)
	case verbFocusBack:
		view.Jump(-1)
	case verbHome:
		view.Do(pane.Top, &s.scene)
	case verbEnd:
		view.Do(pane.Bottom, &s.scene)
	case verbSearch:
		view.BeginSearch()
		s.display.dialogs.open(dialog.NewSearch("a text in the contents of entries", view.Hits))
	case verbNext:
		view.Next(1)
	case verbPrevious:
		view.Next(-1)
	case verbTree, verbLogs, verbMessages, verbTime, verbEvents, verbZoom:
		s.lookAround(v)
	case verbPrompt, verbCopy, verbHelp, verbWords, verbQuit, verbSuspend:
		return runScreen(s).do(v)
	default:
		if pane.Motion.Has(v) {
			return s.act(view.Do(v, &s.scene))
		}
		s.message.say(s.display.files.noRun())
	}
	return nil
}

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

// read starts what the files view wants to read, and shows what it has to say.
func (s filesScreen) read() tea.Cmd {
	if s.display.files.view == nil {
		return nil
	}
	var all []tea.Cmd
	for _, job := range s.display.files.view.Jobs(s.ctx) {
		all = append(all, guarded(func() tea.Msg {
			done := job()
			return resumeMsg(func() tea.Cmd { done(); return nil })
		}))
	}
	if !s.display.dialogs.searching() && s.display.onFiles() {
		if text, err := s.display.files.view.News(); !s.message.fail(err) {
			s.message.say(text)
		}
	}
	return tea.Batch(all...)
}

// startServers ends the cockpit for a cluster that runs from the files.
func (s filesScreen) startServers() tea.Cmd {
	start := s.src.Files.Start
	keep, recovers := s.display.files.view.Kept()
	switch {
	case start == nil:
		s.message.fail(errors.New("these servers cannot be started here"))
		return nil
	case recovers && len(keep) == 0:
		s.message.fail(errors.New("no server is kept. Select one, and press enter"))
		return nil
	}
	s.display.files.starting = true
	return guarded(func() tea.Msg {
		err := start(keep)
		return resumeMsg(func() tea.Cmd {
			s.display.files.starting, s.quits = false, !s.message.fail(err)
			return nil
		})
	})
}

// parser returns the parser for the prompt.
func (f *openFiles) parser(t *replay.Timeline) command.Parser {
	p := command.ParserOf(t)
	if f.view != nil {
		p.NoRun = f.alone
		for _, s := range f.Cluster.Servers {
			p.Servers = append(p.Servers, words.Choice{Text: s.Name, Doc: files.About(s)})
		}
	}
	return p
}

func (s filesScreen) help(about string) *dialog.Help {
	f := &s.display.files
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
	look := keys.Map{Name: lookKeys.Name}
	if !f.alone {
		look.Bindings = bindings(verbTree, verbMessages, verbTime, verbEvents)
	}
	look.Bindings = append(look.Bindings, bindings(filesShared...)...)
	mouse := keys.Map{Name: mouseActions.Name, Bindings: []keys.Binding{
		{Keys: []string{"click"}, Help: "select a row. A double click opens it"},
		{Keys: []string{"wheel"}, Help: "scroll"},
	}}
	return dialog.NewFilesHelp(about, []keys.Map{filesKeys, move, look, mouse}, f.parser(s.run).Verbs())
}

func (s filesScreen) likelyKeys(*status) (all []keys.Binding) {
	f := &s.display.files
	add := func(v keys.Verb, does string) {
		b := filesKeys.Bindings[slices.IndexFunc(filesKeys.Bindings, func(b keys.Binding) bool { return b.Verb == v })]
		if does != "" {
			b.Short = does
		}
		all = append(all, b)
	}
	view := f.view
	keep, recovers := view.Kept()
	if view.Found() {
		all = append(all, keys.Binding{Verb: verbNext, Keys: []string{"n N"}, Short: "next, previous hit"})
	}
	add(pane.Open, view.Opens()) // a key without words is left out
	if view.Wide() {
		all = append(all, keys.Binding{Verb: pane.Unfold, Keys: []string{"h l"}, Short: "more servers"})
	}
	if len(keep) > 0 {
		add(verbCopy, "copy peers.json")
	}
	add(verbClose, view.Closes())
	if !recovers {
		add(verbRecover, "")
	}
	if f.Start != nil && (!recovers || len(keep) > 0) {
		add(verbRun, "")
	}
	if !recovers {
		add(verbSearch, "")
	}
	if !f.alone {
		all = append(all, keys.Binding{Verb: verbTree, Keys: []string{"1"}, Short: "story"})
	}
	add(verbFocus, "")
	if !recovers {
		add(verbCopy, "")
	}
	return append(all, binding(verbQuit))
}

func (s filesScreen) header(st *status) (string, []headerPart) {
	f, name := &s.display.files, st.name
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

func (s filesScreen) draw(c grid.Canvas, st *status, _ walk.Sheet) {
	d, l := &s.display, &s.display.layout
	d.focus = regionSubject
	d.drawFilesNote(c.Sub(l.timeline))
	d.frame.headline.draw(c.Sub(l.headline))
	d.drawPane(&d.frame.regions[regionSubject], d.files.view, l.subject, true)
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
