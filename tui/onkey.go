package tui

import (
	"fmt"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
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
	v, cmd := m.screen().verbOf(key)
	if v == "" {
		return cmd
	}
	return m.screen().do(v)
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
		m.message.clear()
		m.openSubject(a.Machine)
	case pane.Visit:
		m.message.clear()
		m.leaveLive(a.Machine)
		m.visit(a)
	case pane.ListFailed:
		m.subjects.openLists(&m.scene, m.display.view, &m.watch)
		m.display.view = viewTree
		m.display.panes.tree.ListFailed()
		m.follow()
		m.scene.Choose(pane.Select{Machine: a.Machine})
	case pane.GoTo:
		m.jump(a.Events)
	case pane.GoToTime:
		m.take(m.cursor().toTime(a.At))
	case pane.GoToIncident:
		m.take(m.cursor().toIncident(a.Incident))
	case pane.Find:
		return m.find(a, nil)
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
			m.message.say(m.src.despitePayload(fmt.Sprintf("copied the first %s of %s bytes", human.Thousands(len(text)), human.Thousands(len(a.Text)))))
		} else {
			m.message.say(m.src.despitePayload("copied " + human.Count(strings.Count(strings.TrimSpace(text), "\n")+1, "line")))
		}
		return tea.SetClipboard(text)
	case pane.Quit:
		if a.Save == "" {
			if m.quits = true; m.src.Keeper != nil {
				m.src.Keeper.Discard()
			}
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
		m.message.clear() // it was about the subject
		m.back()
	case verbZoom:
		m.display.zoom = !m.display.zoom
	case verbPresent:
		m.display.presents = !m.display.presents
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
