package tui

import (
	"errors"
	"path/filepath"
	"slices"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/incident/evidence"
	"raftscope/replay/cond/words"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/files"
	"raftscope/tui/internal/theme"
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
	view     *files.View // nil if there are no files
	alone    bool        // there is no run
	starting bool        // Files.Start is running
}

// showFiles makes the files view 2, and shows it.
func (m *Model) showFiles(f *Files) {
	m.files.view = files.New(f.Cluster)
	m.panes.views[viewLogs], m.view = m.files.view, viewLogs
	if f.Keep != nil {
		m.files.view.Recover(f.Keep)
	}
}

// onFiles reports whether the files are on the screen.
func (m *Model) onFiles() bool { return m.files.view != nil && m.view == viewLogs }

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

// filesKey handles a key while the files are on the screen.
func (m *Model) filesKey(key string) tea.Cmd {
	for _, v := range []keys.Verb{filesKeys.Verb(key), pane.Motion.Verb(key), globalVerb(key)} {
		if v != "" {
			return m.filesVerb(v)
		}
	}
	return nil
}

// filesVerb carries out any verb while the files are on the screen.
func (m *Model) filesVerb(v keys.Verb) tea.Cmd {
	view := m.files.view
	if m.files.starting && v != verbInterrupt { // the cockpit is about to end
		return nil
	}
	m.message.clear()
	switch v {
	case verbRun:
		return m.startFiles()
	case verbRecover:
		view.Recover(nil)
	case verbLeave:
		view.Back()
	case verbClose:
		if !view.Close() {
			m.zoom = false
		}
	case verbInterrupt:
		m.quits = !view.Stop()
	case verbFocus:
		view.Jump(1)
	case verbFocusBack:
		view.Jump(-1)
	case verbHome:
		view.Do(pane.Top, &m.scene)
	case verbEnd:
		view.Do(pane.Bottom, &m.scene)
	case verbSearch:
		view.BeginSearch()
		m.open(dialog.NewSearch("a text in the contents of entries", view.Hits))
	case verbNext:
		view.Next(1)
	case verbPrevious:
		view.Next(-1)
	case verbTree, verbLogs, verbMessages, verbTime, verbEvents, verbZoom:
		m.lookAround(v)
	case verbPrompt, verbCopy, verbHelp, verbWords, verbQuit, verbSuspend:
		return m.runVerb(v)
	default:
		if pane.Motion.Has(v) {
			return m.act(view.Do(v, &m.scene))
		}
		m.message.say(m.noRun())
	}
	return nil
}

// noRun says why a key or a view needs more than files.
func (m *Model) noRun() string {
	switch {
	case !m.files.alone:
		return "the files only show how the servers ended. Press 1 to see what their logs say about the time before"
	case m.src.Files.Start == nil:
		return "that needs a run, and these are only files"
	}
	return "that needs a run, and these are only files. Press space to start the servers from them"
}

// readFiles starts what the files view wants to read, and shows what it has to say.
func (m *Model) readFiles() tea.Cmd {
	if m.files.view == nil {
		return nil
	}
	var all []tea.Cmd
	for _, job := range m.files.view.Jobs(m.ctx) {
		all = append(all, guarded(func() tea.Msg {
			done := job()
			return resumeMsg(func() tea.Cmd { done(); return nil })
		}))
	}
	if _, typing := m.top().(*dialog.Search); !typing && m.onFiles() {
		if text, err := m.files.view.News(); !m.message.fail(err) {
			m.message.say(text)
		}
	}
	return tea.Batch(all...)
}

// startFiles ends the cockpit for a cluster that runs from the files.
func (m *Model) startFiles() tea.Cmd {
	start := m.src.Files.Start
	keep, recovers := m.files.view.Kept()
	switch {
	case start == nil:
		m.message.fail(errors.New("these servers cannot be started here"))
		return nil
	case recovers && len(keep) == 0:
		m.message.fail(errors.New("no server is kept. Select one, and press enter"))
		return nil
	}
	m.files.starting = true
	return guarded(func() tea.Msg {
		err := start(keep)
		return resumeMsg(func() tea.Cmd {
			m.files.starting, m.quits = false, !m.message.fail(err)
			return nil
		})
	})
}

// parser returns the parser for the prompt.
func (m *Model) parser() command.Parser {
	p := command.ParserOf(m.run)
	if m.files.view != nil {
		p.NoRun = m.files.alone
		for _, s := range m.src.Files.Cluster.Servers {
			p.Servers = append(p.Servers, words.Choice{Text: s.Name, Doc: files.About(s)})
		}
	}
	return p
}

// filesHelp returns the help for the files.
func (m *Model) filesHelp(about string) *dialog.Help {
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
	if !m.files.alone {
		look.Bindings = bindings(verbTree, verbMessages, verbTime, verbEvents)
	}
	look.Bindings = append(look.Bindings, bindings(filesShared...)...)
	return dialog.NewFilesHelp(about, []keys.Map{filesKeys, move, look}, m.parser().Verbs())
}

// likelyFilesKeys returns the keys for the last row.
func (m *Model) likelyFilesKeys() (all []keys.Binding) {
	add := func(v keys.Verb, does string) {
		b := filesKeys.Bindings[slices.IndexFunc(filesKeys.Bindings, func(b keys.Binding) bool { return b.Verb == v })]
		if does != "" {
			b.Short = does
		}
		all = append(all, b)
	}
	view := m.files.view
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
	if m.src.Files.Start != nil && (!recovers || len(keep) > 0) {
		add(verbRun, "")
	}
	if !recovers {
		add(verbSearch, "")
	}
	if !m.files.alone {
		all = append(all, keys.Binding{Verb: verbTree, Keys: []string{"1"}, Short: "story"})
	}
	add(verbFocus, "")
	if !recovers {
		add(verbCopy, "")
	}
	return append(all, binding(verbQuit))
}

// filesHeader returns the first word of the header, and its other parts.
func (m *Model) filesHeader() (string, []headerPart) {
	parts := []headerPart{{"offline, nothing is written", theme.Ink}}
	switch {
	case m.files.starting:
		parts[0] = headerPart{"starting the servers", theme.Strong}
	case m.files.view.Searching():
		parts[0] = headerPart{"searching, esc stops", theme.Strong}
	}
	if m.src.Name != "" {
		parts = append(parts, headerPart{grid.Clean(filepath.Base(m.src.Name)), theme.Soft})
	}
	return "files", parts
}

// drawFiles draws everything between the header and the keys.
func (m *Model) drawFiles(c grid.Canvas) {
	l := &m.layout
	m.focus = regionSubject
	m.drawFilesNote(c.Sub(l.timeline))
	m.drawHeadline(c.Sub(l.headline))
	m.drawPane(&m.frame.regions[regionSubject], m.files.view, l.subject, true)
	if len(l.rules) > 0 {
		at := grid.Rect{Y: l.rules[0], W: m.size.W, H: l.keys.Y - l.rules[0] - len(m.message.lines(m.size))}
		m.files.view.DrawWords(c.Sub(at))
	}
}

// drawFilesNote draws the second row. If server logs are open too, it has their most important problem.
func (m *Model) drawFilesNote(c grid.Canvas) {
	const key = "  1 tells the story"
	for _, f := range m.scene.Last.Findings() {
		if f.Now().State() == catalog.FindingProblem {
			x := c.Text(1, 0, theme.Soft, "server logs: ")
			room := m.size.W - 1 - x - len(key)
			x = c.Cut(x, 0, room, theme.Ink, grid.CleanFor(f.Label(), room))
			c.Text(x, 0, theme.Soft, key)
			c.Mark(x+2, 0, 1, theme.Strong)
			return
		}
	}
	c.Text(1, 0, theme.Soft, "This is what the servers have on their disks.")
}

// aboutHits says what the search in a run has found. Without a hit, it points to the files.
func (m *Model) aboutHits() string {
	if h := m.hits; m.files.view != nil && h.index != nil && !h.seeking && h.at < 0 {
		return h.String() + " To search the entries in the files, press 2 first."
	}
	return m.hits.String()
}
