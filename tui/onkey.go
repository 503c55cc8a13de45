package tui

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// onKey passes a key to the uppermost dialog, else to the focused pane, else to the
// cockpit.
func (m *Model) onKey(key, text string) tea.Cmd {
	global := globalVerb(key)
	if global == verbSuspend { // in dialogs, too
		return tea.Suspend
	}
	if top := m.top(); top != nil {
		m.message.clear()
		return m.result(top.Key(key, text))
	}
	if m.onFiles() {
		return m.filesKey(key)
	}
	if actions, ok := m.stage().Key(key); ok {
		return m.play(m.walk(), actions...)
	}
	p := m.focused()
	for _, keyMap := range []*keys.Map{p.Keys(), &pane.Motion} {
		if v := keyMap.Verb(key); v != "" {
			if m.pagesExplanation(v) {
				p = m.panes.explain
			}
			return m.act(p.Do(v, &m.scene))
		}
	}
	if m.run.Joined() && global == "" {
		global = joinedKeys.Verb(key)
	}
	if m.src.Bug != nil && global == "" {
		global = bugKeys.Verb(key)
	}
	if global == "" || m.lookAround(global) {
		return nil
	}
	m.message.clear()
	return m.verb(global)
}

// pagesExplanation reports whether a verb scrolls the explanation next to the tree. The tree itself is
// rarely longer than a page.
func (m *Model) pagesExplanation(v keys.Verb) bool {
	return (v == pane.PageUp || v == pane.PageDown) && m.focus == regionSubject && m.view == viewTree &&
		m.scene.Subject != 0 && !m.layout.explain.Empty()
}

// top returns the uppermost dialog, or nil.
func (m *Model) top() dialog.Dialog {
	if n := len(m.dialogs); n > 0 {
		return m.dialogs[n-1]
	}
	return nil
}

// open opens a dialog above all others. If the user is typing a line, the line stays
// on top, so that no key gets lost.
func (m *Model) open(d dialog.Dialog) {
	switch m.top().(type) {
	case *dialog.Prompt, *dialog.Search:
		m.dialogs = slices.Insert(m.dialogs, len(m.dialogs)-1, d)
		return
	}
	m.dialogs = append(m.dialogs, d)
}

// result handles the result of a dialog.
func (m *Model) result(r dialog.Result) tea.Cmd {
	if r.Close {
		m.dialogs = m.dialogs[:len(m.dialogs)-1]
	}
	return m.act(r.Action)
}

// focused returns the pane that gets the keys. On a narrow screen, the explanation can be in the
// place of the subject.
func (m *Model) focused() pane.Pane {
	if m.focus == regionSubject && m.layout.subject.Empty() && !m.layout.explain.Empty() {
		return m.panes.explain
	}
	return m.panes.of(m.focus, m.view)
}

// onPaste passes pasted text to a dialog. Elsewhere it is ignored, because its characters
// are not meant as keys.
func (m *Model) onPaste(text string) tea.Cmd {
	if top := m.top(); top != nil {
		return m.result(top.Paste(text))
	}
	m.message.say("you can only paste into the prompt. Press : to open it")
	return nil
}

// act carries out an action of a pane or a dialog.
func (m *Model) act(a pane.Action) tea.Cmd {
	switch a := a.(type) {
	case pane.Select:
		m.choose(a)
	case pane.Subject:
		m.openSubject(a.Machine)
	case pane.GoTo:
		m.jump(a.Events)
	case pane.Command:
		return m.line(a.Line)
	case pane.Prompt:
		m.prompt(a.Text)
	case pane.Search:
		if m.onFiles() {
			m.files.view.Search(a.Text)
			return nil
		}
		return m.searchFor(a.Text)
	case pane.Copy:
		text := clip(a.Text)
		if len(text) < len(a.Text) {
			m.message.say(fmt.Sprintf("copied the first %s of %s bytes", pane.Count(len(text)), pane.Count(len(a.Text))))
		} else {
			m.message.say("copied " + plural(strings.Count(strings.TrimSpace(text), "\n")+1, "line"))
		}
		return tea.SetClipboard(text)
	case pane.Quit:
		if a.Save == "" {
			m.quits = true
			return nil
		}
		return m.save(command.Save{File: a.Save, All: a.All}, m.quit) // which looks again, because waiting commands may have run
	case pane.Truncate:
		return m.here(func() tea.Cmd { return m.truncate(a.Node) })
	}
	return nil
}

// verb carries out a verb of the cockpit.
func (m *Model) verb(v keys.Verb) tea.Cmd {
	if m.onFiles() {
		return m.filesVerb(v)
	}
	return m.runVerb(v)
}

// runVerb carries out a verb while a run is on the screen.
func (m *Model) runVerb(v keys.Verb) tea.Cmd {
	if m.queue.postpone(v) {
		return nil
	}
	if m.seekingBug() && v != verbQuit && v != verbInterrupt {
		return nil
	}
	if m.derived() && m.derivedVerb(v) {
		return nil
	}
	if m.onWallClock() {
		if m.message.fail(notOnWallClock(v, m.atNow())) {
			return nil
		}
	}
	if cmd, ok := m.travel(v); ok {
		return cmd
	}
	if m.lookAround(v) {
		return nil
	}
	if cmd, ok := m.changeRun(v); ok {
		return cmd
	}
	if m.openDialog(v) {
		return nil
	}
	switch v {
	case verbMark:
		m.markHere()
	case verbBreak:
		m.breakHere()
	case verbNext:
		return m.next(1)
	case verbPrevious:
		return m.next(-1)
	case verbCopy:
		return m.copy()
	case verbAgain:
		return m.again()
	case verbToBug:
		return m.showBug()
	case verbSolution:
		return m.solve(walk.SolveStepwise)
	case verbNextLesson:
		m.showPage(walk.NextLesson{})
	case verbClose:
		return m.close()
	case verbQuit:
		return m.quit()
	case verbSuspend:
		return tea.Suspend
	case verbInterrupt:
		if m.interrupt() {
			return nil
		}
		return m.quit()
	}
	return nil
}

// changeRun carries out verbs that act on the cluster, or take that back.
func (m *Model) changeRun(v keys.Verb) (cmd tea.Cmd, ok bool) {
	switch v {
	case verbWrite:
		value := m.scene.View.Calls() + 1 // a new one, so that you can tell the writes apart in the logs
		if !m.message.fail(m.canAct()) {
			m.promptOr("write leader set ", "x "+strconv.FormatUint(value, 10))
		}
	case verbFaults:
		if m.selectCursor(); !m.message.fail(m.canAct()) {
			m.faults()
		}
	case verbTruncate:
		if m.agrees("X") {
			cmd = m.act(pane.Truncate{Node: m.scene.Node})
		}
	case verbHold:
		m.selectCursor()
		cmd = m.hold()
	case verbUndo:
		if m.agrees("u") {
			cmd = m.undo(1, nothing)
		}
	case verbRedo:
		cmd = m.redo(nothing)
	default:
		return nil, false
	}
	return cmd, true
}

// openDialog carries out verbs that only open a dialog.
func (m *Model) openDialog(v keys.Verb) bool {
	switch v {
	case verbBranches:
		m.listBranches()
	case verbBreaks:
		m.breaksDialog()
	case verbPrompt:
		m.prompt("")
	case verbSearch:
		m.openSearch()
	case verbGoTo:
		m.prompt("goto ")
	case verbHelp:
		m.help("")
	case verbAdvice:
		m.showAdvice()
	case verbWords:
		m.help(dialog.WordsPage)
	default:
		return false
	}
	return true
}

// lookAround carries out verbs that only change the view.
func (m *Model) lookAround(v keys.Verb) bool {
	switch v {
	case verbTree, verbLogs, verbMessages, verbTime, verbEvents:
		m.show(view(v[len(v)-1] - '0'))
	case verbFocus:
		m.moveFocus(-1) // people look for the nodes first
	case verbFocusBack:
		m.moveFocus(1)
	case verbLeave:
		m.back()
	case verbZoom:
		m.zoom = !m.zoom
	case verbExplain:
		m.explain = !m.explain
	case verbClocks:
		m.showClocks()
	case verbLabels:
		m.showNames(!m.scene.Names)
	default:
		return false
	}
	return true
}

// show shows a view. The cursor moves to it. If the user has only looked at the last view, its cursor does not
// change what is selected in the others.
func (m *Model) show(v view) {
	if m.files.alone && v != viewLogs {
		m.message.say(m.noRun())
		return
	}
	if m.selection() == m.looked.at {
		m.choose(m.looked.before)
	}
	before := m.selection()
	m.view, m.zoom = v, false
	m.enter(regionSubject)
	m.looked = looked{before, m.selection()}
}

// moveFocus moves the cursor to the visible region below, or above if by is -1.
func (m *Model) moveFocus(by int) {
	if m.leaveQuestion() {
		return
	}
	l := arrange(m.shape())
	to := m.focus
	for range regionsEnd {
		to = (to + region(by) + regionsEnd) % regionsEnd
		if !l.region(to).Empty() && !(m.derived() && to == regionWords) { // there, the band has the keys of the subject
			break
		}
	}
	m.enter(to)
}

// enter moves the cursor into a region, and selects what it is on.
func (m *Model) enter(r region) {
	m.focus = r
	if a, ok := m.focused().Enter(&m.scene).(pane.Select); ok {
		m.choose(a)
	}
}

// selectCursor selects what the cursor is on. Among the messages, the cursor follows the time while the selection
// stays, so that f still finishes the write.
func (m *Model) selectCursor() {
	if m.view == viewMessages && m.focus == regionSubject {
		m.enter(regionSubject)
	}
}

// close ends the first of these that is active: a running command, a search, a plan, a
// zoom, a look at the past.
func (m *Model) close() tea.Cmd {
	switch {
	case m.interrupt():
	case !m.scene.Found.Empty() || !m.scene.Filter.Empty():
		m.setFilter(replay.Filter{})
	case m.walk().IsPlan():
		m.leaveWalk(m.walk())
	case m.explain:
		m.explain = false
	case m.zoom:
		m.zoom = false
	case m.controller != nil && !m.moment.end:
		m.moment = moment{end: true}
	}
	return nil
}

// clipMax is the largest number of bytes to copy. Terminals accept 100,000 characters of
// base64, and drop longer texts or print them.
const clipMax = 74_000

// clip cuts a text to clipMax bytes.
func clip(text string) string {
	if len(text) <= clipMax {
		return text
	}
	n := clipMax
	for n > 0 && !utf8.RuneStart(text[n]) {
		n--
	}
	return text[:n]
}

// copy copies the selection to the terminal's clipboard (OSC 52).
func (m *Model) copy() tea.Cmd {
	text := m.focused().Copy(&m.scene)
	if text == "" {
		m.message.say("there is nothing to copy here")
		return nil
	}
	return m.act(pane.Copy{Text: text})
}
