package tui

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/cond/words"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/faults"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// onKey passes a key to the uppermost dialog, else to the focused pane, else to the
// cockpit.
func (m *Model) onKey(key, text string) tea.Cmd {
	global := globalVerb(key)
	m.overshoot = m.overshoot && global == verbRun
	m.display.tabbing = m.display.tabbing && (global == verbFocus || global == verbFocusBack)
	if global == verbSuspend { // in dialogs, too
		return tea.Suspend
	}
	if top := m.display.dialogs.top(); top != nil {
		m.message.clear()
		return m.result(top.Key(key, text))
	}
	if m.display.onFiles() {
		return m.filesKey(key)
	}
	if actions, ok := m.stage().Key(key); ok {
		return m.play(m.walk(), actions...)
	}
	p := m.display.focused()
	for _, keyMap := range []*keys.Map{p.Keys(), &pane.Motion} {
		if v := keyMap.Verb(key); v != "" {
			if m.display.pagesExplanation(v) {
				p = m.display.panes.regions[regionExplain]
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

// result handles the result of a dialog.
func (m *Model) result(r dialog.Result) tea.Cmd {
	if r.Close {
		m.display.dialogs = m.display.dialogs[:len(m.display.dialogs)-1]
	}
	return m.act(r.Action)
}

// onPaste passes pasted text to a dialog. Elsewhere it is ignored, because its characters
// are not meant as keys.
func (m *Model) onPaste(text string) tea.Cmd {
	if top := m.display.dialogs.top(); top != nil {
		return m.result(top.Paste(text))
	}
	m.message.say("you can only paste into the prompt. Press : to open it")
	return nil
}

// act carries out an action of a pane or a dialog.
func (m *Model) act(a pane.Action) tea.Cmd {
	switch a := a.(type) {
	case pane.Select:
		m.scene.Choose(a)
		m.display.blame(false)
	case pane.Blame:
		m.display.blame(true)
	case pane.Subject:
		m.openSubject(a.Machine)
	case pane.Visit:
		m.leaveLive(a.Machine)
		m.visit(a.Machine)
	case pane.GoTo:
		m.jump(a.Events)
	case pane.Command:
		return m.line(a.Line)
	case pane.Prompt:
		m.prompt(a.Text)
	case pane.Search:
		if m.display.onFiles() {
			m.display.files.view.Search(a.Text)
			return nil
		}
		return m.searchFor(a.Text)
	case pane.Copy:
		text := clip(a.Text)
		if len(text) < len(a.Text) {
			m.message.say(fmt.Sprintf("copied the first %s of %s bytes", human.Thousands(len(text)), human.Thousands(len(a.Text))))
		} else {
			m.message.say("copied " + human.Count(strings.Count(strings.TrimSpace(text), "\n")+1, "line"))
		}
		return tea.SetClipboard(text)
	case pane.Quit:
		if a.Save == "" {
			m.quits = true
			return nil
		}
		return m.save(command.Save{File: a.Save, All: a.All}, m.quit) // which looks again, because waiting commands may have run
	case pane.Load:
		return m.setLoad(a.Client)
	case pane.Truncate:
		return m.here(func() tea.Cmd { return m.stageTruncation(a.Goal, nothing) })
	}
	return nil
}

// verb carries out a verb of the cockpit.
func (m *Model) verb(v keys.Verb) tea.Cmd {
	if m.display.onFiles() {
		return m.filesVerb(v)
	}
	return m.runVerb(v)
}

// runVerb carries out a verb while a run is on the screen.
func (m *Model) runVerb(v keys.Verb) tea.Cmd {
	if m.queue.postpone(v) {
		return nil
	}
	if m.bugView().seeking && v != verbQuit && v != verbInterrupt {
		return nil
	}
	if m.display.derived() && m.derivedVerb(v) {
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
		m.prompt("expect " + strings.Join(describe(m.scene.View, m.scene.Node, m.scene.Machine()), " and "))
	case verbBreak:
		m.prompt(breakLike(m.scene.Machine()))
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

// offerWrite opens the prompt with a write that enter completes.
func (m *Model) offerWrite() {
	if m.run.App() == "" {
		value := m.scene.View.Calls() + 1 // a new one, so that you can tell the writes apart in the logs
		m.promptOr("write leader set ", "x "+strconv.FormatUint(value, 10))
	} else if drawn, err := m.src.AppCommand(m.scene.View, m.src.Seed); !m.message.fail(err) {
		m.promptOr("write leader apply ", words.Quote(string(drawn)))
	}
}

// changeRun carries out verbs that act on the cluster, or take that back.
func (m *Model) changeRun(v keys.Verb) (cmd tea.Cmd, ok bool) {
	switch v {
	case verbWrite:
		if !m.message.fail(m.canAct()) {
			m.offerWrite()
		}
	case verbFaults:
		if m.display.selectCursor(); !m.message.fail(m.canAct()) {
			m.faults()
		}
	case verbLoad:
		m.chooseLoad()
	case verbTruncate:
		m.offerTruncation()
	case verbHold:
		m.display.selectCursor()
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
		m.display.dialogs.open(dialog.NewBreaks(m.scene.Breaks))
	case verbPrompt:
		m.prompt("")
	case verbSearch:
		m.openSearch()
	case verbGoTo:
		m.prompt("goto ")
	case verbHelp:
		m.help("")
	case verbAdvice:
		m.display.dialogs.open(m.bugView().advice())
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
	case verbTree, verbLogs, verbMessages, verbTime, verbEvents, verbSource:
		m.show(view(v[len(v)-1] - '0'))
	case verbFocus, verbFocusBack:
		by := 1
		if v == verbFocusBack {
			by = -1
		}
		if !m.leaveQuestion() {
			m.display.moveFocus(by, m.status())
		}
	case verbLeave:
		m.back()
	case verbZoom:
		m.display.zoom = !m.display.zoom
	case verbExplain:
		m.leaveQuestion()
		m.display.inspect()
	case verbClocks:
		m.display.showClocks()
	case verbLabels:
		m.showNames(!m.scene.Names)
	default:
		return false
	}
	return true
}

// show shows a view, unless that needs a run and there are only files.
func (m *Model) show(v view) {
	if m.display.files.alone && v != viewLogs {
		m.message.say(m.display.files.noRun())
		return
	}
	m.display.show(v)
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
	case m.display.focus == regionExplain:
		m.display.inspect()
	case m.display.zoom:
		m.display.zoom = false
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
	text := m.display.focused().Copy(&m.scene)
	if text == "" {
		m.message.say("there is nothing to copy here")
		return nil
	}
	return m.act(pane.Copy{Text: text})
}

// hold holds or releases the selected operation.
func (m *Model) hold() tea.Cmd {
	w := m.scene.Machine()
	if !w.Known() {
		m.message.say("no machine is selected")
		return nil
	}
	if o := faults.Operation(m.scene.View, w); o.Known() {
		w = o
	} else if !w.IsHeld() {
		m.message.say("no message or disk write of this is in flight, so there is nothing to hold")
		return nil
	}
	if !m.agrees("H") {
		return nil
	}
	verb := "hold "
	if w.IsHeld() {
		verb = "release "
	}
	return m.line(verb + w.Name())
}
