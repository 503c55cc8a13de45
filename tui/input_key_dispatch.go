package tui

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/place"
)

// onKey passes a key to the uppermost dialog, else to the page, else to the focused pane, else to the tables of keys.
func (m *Model) onKey(name, text string) {
	d := &m.display
	d.noteKey(name)
	if top := d.dialogs.top(); top != nil && name != "ctrl+z" {
		m.message.clear()
		m.onDialogResult(top.Key(name, text))
		return
	}
	if d.onFiles() {
		m.onFilesKey(name)
		return
	}
	if actions, ok := m.walkState().Key(name); ok {
		m.runWalkActions(m.walk(), actions...)
		return
	}
	if v := d.verbOf(name); v != "" {
		m.doVerb(v)
		return
	}
	if k := m.keyNamed(name); k != nil {
		m.press(k)
	}
}

// doVerb passes a verb to the focused pane.
func (m *Model) doVerb(v keys.Verb) {
	if v == pane.Bottom && m.showsFrozenListsElsewhere() { // they say "G follows again"
		m.liveView.pane.Follow()
		return
	}

	action := m.display.focused().Do(v, &m.scene)
	if _, opens := action.(pane.OpenSubject); !opens && v != pane.Open { // even if the moment or the list follows the cursor
		m.history().Stay()
	}
	m.runAction(action)
}

// intentOfKey returns what onKey would do with a key while no dialog is open. It is for the last row, so its do may be nil.
func (m *Model) intentOfKey(name string) keyIntent {
	d := &m.display
	if d.onFiles() {
		return m.filesIntent(name)
	}

	if v := d.verbOf(name); v != "" {
		s := m.walkState()
		isForPage := s.Answering() || s.OffersNext()
		return keyIntent{refuses: v == pane.Open && !isForPage && d.opensNothing()}
	}
	if k := m.keyNamed(name); k != nil {
		return m.intentNow(k)
	}
	return keyIntent{}
}

// verbOf returns what a key means to the focused pane, or "".
func (d *display) verbOf(name string) keys.Verb {
	return cmp.Or(d.focused().Keys().Verb(name), pane.Motion.Verb(name))
}

// opensNothing reports whether the cursor is in a list that has no row for enter.
func (d *display) opensNothing() bool {
	switch {
	case d.focus != regionSubject:
	case d.page().has(listsMachines):
		return d.panes.tree.Cursor(d.scene) == nil
	case d.page() == pageLive: // it only returns what to open
		action := d.live.Do(pane.Open, d.scene)
		_, onlySelects := action.(pane.Select)
		return action == nil || onlySelects
	}
	return false
}

// keyNamed returns the row for a key in the tables of this run, or nil.
func (m *Model) keyNamed(name string) *keyBinding {
	k := runKey(name)
	if m.currentBranch().Run().Joined() {
		k = cmp.Or(k, lookUp(name, joinedKeys))
	}
	if m.src.Bug != nil {
		k = cmp.Or(k, lookUp(name, bugKeys))
	}
	return k
}

// onDialogResult handles the result of a dialog.
func (m *Model) onDialogResult(r dialog.Result) {
	if r.Close {
		m.display.dialogs.closeTop()
	}
	m.runAction(r.Action)
}

// onPaste passes pasted text to a dialog. Elsewhere it is ignored, because its characters
// are not meant as keys.
func (m *Model) onPaste(text string) {
	if top := m.display.dialogs.top(); top != nil {
		m.onDialogResult(top.Paste(text))
		return
	}
	m.message.say("you can only paste into the prompt. Press : to open it")
}

// runAction carries out an action of a pane or a dialog.
func (m *Model) runAction(a pane.Action) {
	switch a := a.(type) {
	case pane.Select:
		m.scene.Choose(a)
		m.subjects().unpark()
		m.display.showCulprit(false)
	case pane.ShowCulprit:
		m.display.showCulprit(true)
	case pane.OpenSubject:
		m.message.clear()
		m.openRow(a.Machine)
	case pane.VisitSubject:
		m.message.clear()
		m.visit(a)
	case pane.ListFailed:
		to := m.display.currentPlace().Overview(place.Page(pageLists), tree.FailedList())
		to.Cursor.Is = place.Given
		to.Cursor.Selected = pane.Select{Machine: a.Machine}
		m.goTo(to)
	case pane.GoTo:
		m.jump(a.Events)
	case pane.GoToRow:
		m.goToRow(nothing)
	case pane.GoToTime:
		m.runSeek(m.cursor().ToTime(a.At))
	case pane.GoToPlace:
		m.runSeek(m.cursor().ToPlace(a.SummaryPlace))
	case pane.GoToIncident:
		m.runSeek(m.cursor().ToIncident(a.Incident))
	case pane.FindEvent:
		m.findUnloaded(a)
	case pane.RunCommand:
		m.lineOrChoice(a)
	case pane.OpenPrompt:
		m.prompt(a.Text)
	case pane.SaveAndQuit:
		m.openPrompt(a.Text, dialog.PromptOptions{QuitsAfterSave: true})
	case pane.ShowMessage:
		m.message.clear()
		m.message.say(a.Text)
	case pane.SearchText:
		if m.display.onFiles() {
			m.display.files.view.Search(a.Text)
			return
		}
		m.searchFor(a.Text)
	case pane.CopyText:
		text := clip(a.Text)
		said := "copied " + human.Count(strings.Count(strings.TrimSpace(text), "\n")+1, "line")
		if len(text) < len(a.Text) {
			said = fmt.Sprintf("copied the first %s of %s bytes", human.Thousands(len(text)), human.Thousands(len(a.Text)))
		}
		m.message.say(m.src.despitePayload(said))
		m.spawn(tea.SetClipboard(text))
	case pane.Quit:
		m.answerQuit(a)
	case pane.SetLoad:
		m.setLoad(a.Client)
	case pane.InjectTruncation:
		m.chooseTruncation(a)
	}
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
