package tui

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/grammar"
	"raftscope/tui/internal/command"
	"raftscope/tui/internal/complete"
	"raftscope/tui/internal/dialog"
)

// dialogs are the open dialogs, the uppermost one last.
type dialogs []dialog.Dialog

// top returns the uppermost dialog, or nil.
func (all dialogs) top() dialog.Dialog {
	if n := len(all); n > 0 {
		return all[n-1]
	}
	return nil
}

// open opens a dialog above all others. If the user is typing a line, the line stays
// on top, so that no key gets lost.
func (all *dialogs) open(d dialog.Dialog) {
	at := len(*all)
	switch all.top().(type) {
	case *dialog.Prompt, *dialog.Search:
		at--
	}
	*all = slices.Insert(*all, at, d)
}

// showText shows a text in a dialog, unless it is empty.
func (all *dialogs) showText(title, text string) {
	if text != "" {
		all.open(dialog.NewText(title, text))
	}
}

// offered reports whether a dialog is open whose commands may act.
func (all dialogs) offered() bool {
	switch all.top().(type) {
	case *dialog.Prompt, *dialog.Menu:
		return true
	}
	return false
}

// searching reports whether the user is typing what to search for.
func (all dialogs) searching() bool {
	_, ok := all.top().(*dialog.Search)
	return ok
}

// quit ends the cockpit. If something is not saved, it asks first.
func (m *Model) quit() tea.Cmd {
	if m.queue.busy && m.queue.job.task != nil { // a file may be half written
		return m.whenIdle(m.quit)
	}
	unsaved, name, about := m.branches.unsaved(m.branch, m.queue.commanding()), m.src.fileName(), "This run is not saved."
	if m.src.FromFiles { // the files give the same run again
		unsaved = slices.DeleteFunc(unsaved, (*branch).onlyWatched)
	}
	switch {
	case len(unsaved) == 0 && m.branches.notesUnsaved():
		unsaved, about = m.branches.all, "Your notes are not saved."
		if m.controller == nil {
			name = "notes.rsc"
		}
	case len(unsaved) == 0:
		unsaved = m.branches.those(func(b *branch) bool { return b.newMarks > 0 && m.src.Story != nil })
		name, about = "story"+storyEnd, "Only a scenario keeps what you have marked."
	case m.walk().IsLesson():
		name, about = m.src.Lesson.Name+".rsc", "You only need to save this run if you hand it in."
	case len(unsaved) > 1:
		about = fmt.Sprintf("%d branches are not saved.", len(unsaved))
	case len(m.branches.all) > 1:
		about = fmt.Sprintf("Branch %d is not saved.", unsaved[0].number)
	}
	if m.quits = len(unsaved) == 0; !m.quits {
		m.pace.on = false
		story := strings.HasSuffix(name, storyEnd)
		oneBranchEach := story || m.src.Redacted || m.walk().IsLesson() // homework is checked by the events of a file
		c := m.branches.withUnusedName(command.Save{File: name, All: oneBranchEach && (len(unsaved) > 1 || unsaved[0] != m.branch)})
		if !story && m.src.File != "" && m.controller == nil && len(m.branches.all) == 1 {
			c.File = m.src.File
		}
		d := dialog.NewQuit(c, about)
		if m.src.FromFiles {
			d = d.Returning()
		}
		m.display.dialogs.open(d)
	}
	return nil
}

// prompt opens the prompt with the beginning of a command.
func (m *Model) prompt(text string) { m.promptOr(text, "") }

// promptOr opens the prompt with the beginning of a command. If the user only presses enter,
// rest completes it.
func (m *Model) promptOr(text, rest string) {
	m.pace.on = m.pace.on && m.pace.live // the moment stays while the user types
	m.display.dialogs.open(dialog.NewPrompt(text, dialog.PromptOptions{
		Parser: m.parser(), Scope: m.completion, History: m.entered, Rest: rest, Notice: m.lineNotice,
	}))
}

// parser returns the parser for lines that the user types.
func (m *Model) parser() command.Parser {
	p := m.display.files.parser(m.run)
	p.Roles = true
	return p
}

// completion returns what the prompt can complete at this moment.
func (m *Model) completion() complete.Scope {
	s := complete.Scope{Parser: m.parser(), View: m.scene.View, Selected: m.scene.Selected}
	for _, b := range m.scene.Breaks {
		s.Breaks = append(s.Breaks, complete.Number{N: b.N, Doc: b.Cond.String()})
	}
	for _, r := range m.activeRules(m.scene.View) {
		s.Rules = append(s.Rules, complete.Number{N: r.N, Doc: r.Text})
	}
	s.Without = []string{"cluster"} // the cluster is already running
	if m.canAct() != nil {
		s.Without = slices.DeleteFunc(clusterVerbs(), func(name string) bool { return m.display.files.view != nil && name == command.Recover{}.String() })
	}
	if m.display.derived() {
		s.Without = append(s.Without, "run", "finish", "break", "watch", "enable", "disable", "delete", "print", "expect", "undo", "redo", "branch", "diff", "with", "share")
	}
	if m.onWallClock() {
		s.Without = append(s.Without, notOfferedOnWallClock...)
	}
	if m.src.Lesson == nil {
		s.Without = append(s.Without, command.Again{}.String(), command.Solution{}.String())
	}
	return s
}

// clusterVerbs returns the commands that need a live cluster.
func clusterVerbs() (out []string) {
	for _, v := range grammar.Verbs() {
		if !grammar.ClassOf(v.Name).Passive() {
			out = append(out, v.Name)
		}
	}
	return out
}
