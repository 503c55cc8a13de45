package tui

import (
	"errors"

	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/files"
)

// filesKeys replace the keys of a run while the files of servers are on the screen.
var filesKeys keyTable

func init() {
	filesKeys = keyTable{"files", []keyBinding{
		{keys: "enter", ask: openInFiles,
			help: "open a server, the entries of a range, or an entry. In a recovery: keep a server, or leave it out"},
		{keys: "backspace", do: onView(func(v *files.View) { v.Back() }),
			help: "go back to the previous page"},
		{keys: "tab", do: onView(func(v *files.View) { v.Jump(1) }),
			help: "move the cursor to the next part of the page, or to the next range of entries"},
		{keys: "shift+tab", do: onView(func(v *files.View) { v.Jump(-1) }),
			help: "the same, in the other direction"},
		{keys: "R", do: onView(func(v *files.View) { v.Recover(nil) }),
			help: "choose the servers to keep after a lost quorum, and see what survives"},
		{keys: "space", ask: startServers,
			help: "start copies of the servers in virtual time. In a recovery: only those that you keep, after it"},
		{keys: "/", do: searchFiles,
			help: "search the contents of all entries"},
		{keys: "y", do: copyInFiles,
			help: "copy the selection as text. In a recovery: copy peers.json"},
		{keys: "esc", ask: closeInFiles,
			help: "end a search, or go back to the previous page"},
		{keys: ":", do: promptHandler(""),
			help: "type a command, like recover SERVER..."},
		{keys: "z", do: func(m *Model) { m.display.toggleZoom() },
			help: "hide the words at the bottom, or show them again"},
		{keys: "n", do: onView(func(v *files.View) { v.Next(1) }),
			help: "go to the next hit"},
		{keys: "N", do: onView(func(v *files.View) { v.Next(-1) }),
			help: "go to the previous hit"},
		{keys: "home", do: filesMotion(pane.Top),
			help: "go to the first row"},
		{keys: "end", do: filesMotion(pane.Bottom),
			help: "go to the last row"},
		{keys: "ctrl+c", do: interruptFiles,
			help: "stop a search. If none is running, quit"},
	}}
}

func (m *Model) onFilesKey(name string) {
	in := m.filesIntent(name)
	if in.do != nil {
		m.message.clear()
		in.do()
	}
}

// filesIntent returns what a key would do on the files. Its do is nil if the key is ignored.
func (m *Model) filesIntent(name string) keyIntent {
	own, motion, ofRun := lookUp(name, filesKeys), pane.Motion.Verb(name), runKey(name)
	isAboutToEnd := m.display.files.starting && name != "ctrl+c"
	switch {
	case isAboutToEnd:
		return keyIntent{refuses: true}
	case own != nil:
		return m.intentOf(own)
	case motion != "":
		return keyIntent{do: func() { filesMotion(motion)(m) }}
	case ofRun == nil:
		return keyIntent{}
	case ofRun.has(needsNoRun):
		return m.intentOf(ofRun)
	}
	return m.declineIntent(m.display.files.noRun())
}

func openInFiles(m *Model) keyIntent {
	return keyIntent{refuses: m.display.files.view.Opens() == "", do: func() { filesMotion(pane.Open)(m) }}
}

func closeInFiles(m *Model) keyIntent {
	d := &m.display
	closes := d.files.view.Closes()
	return keyIntent{words: closes, refuses: closes == "" && !d.zoom, do: func() {
		if hasClosed := d.files.view.Close(); !hasClosed {
			d.endZoom()
		}
	}}
}

func copyInFiles(m *Model) {
	if !m.message.fail(m.display.files.view.Withheld()) {
		copyKey(m)
	}
}

func onView(do func(*files.View)) keyHandler { return func(m *Model) { do(m.display.files.view) } }

func filesMotion(v keys.Verb) keyHandler {
	return func(m *Model) { m.runAction(m.display.files.view.Do(v, &m.scene)) }
}

// interruptFiles quits like q, because the logs next to the files can have unsaved notes.
func interruptFiles(m *Model) {
	stopped := m.display.files.view.Stop()
	if !stopped {
		m.quit()
	}
}

func searchFiles(m *Model) {
	view := m.display.files.view
	view.BeginSearch()
	m.display.dialogs.open(dialog.NewSearchLine("a text in the contents of entries", view.Hits))
}

// startServers ends the cockpit for a cluster that runs from the files.
func startServers(m *Model) keyIntent {
	start := m.src.Files.Start
	keep, recovers := m.display.files.view.Kept()
	switch {
	case start == nil:
		return m.errorIntent(errors.New("these servers cannot be started here"))
	case recovers && len(keep) == 0:
		return m.errorIntent(errors.New("no server is kept. Select one, and press enter"))
	}

	var shown *RecoveryPlan
	if recovers {
		shown = &RecoveryPlan{Keep: m.display.files.view.Named()}
	}
	return keyIntent{do: func() {
		m.display.files.beginStart()
		m.spawnUpkeep(offload(func() func() {
			err := start(keep, shown)
			return func() {
				m.display.files.endStart()
				m.quits = !m.message.fail(err)
			}
		}))
	}}
}
