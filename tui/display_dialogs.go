package tui

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay/grammar"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/prompt"
)

// dialogStack are the open dialogs, the uppermost one last.
type dialogStack []dialog.Dialog

// top returns the uppermost dialog, or nil.
func (all dialogStack) top() dialog.Dialog {
	if n := len(all); n > 0 {
		return all[n-1]
	}
	return nil
}

// open opens a dialog above all others. If the user is typing a line, the line stays
// on top, so that no key gets lost.
func (all *dialogStack) open(d dialog.Dialog) {
	at := len(*all)
	switch all.top().(type) {
	case *dialog.Prompt, *dialog.SearchLine:
		at--
	}
	*all = slices.Insert(*all, at, d)
}

func (all *dialogStack) closeTop() { *all = (*all)[:len(*all)-1] }
func (all *dialogStack) closeAll() { *all = nil }

// showText shows a text in a dialog, unless it is empty.
func (all *dialogStack) showText(title, text string) {
	if text != "" {
		all.open(dialog.NewTextViewer(title, text))
	}
}

// aboutToAct reports whether a menu of commands is open, or the prompt holds a command that acts.
func (all dialogStack) aboutToAct() bool {
	switch d := all.top().(type) {
	case *dialog.Prompt:
		return useOf(d.Line()) == toAct
	case *dialog.Menu:
		return true
	}
	return false
}

// searching reports whether the user is typing what to search for.
func (all dialogStack) searching() bool {
	_, ok := all.top().(*dialog.SearchLine)
	return ok
}

// prompt opens the prompt with the beginning of a command.
func (m *Model) prompt(text string) { m.promptOr(text, "") }

// promptOr opens the prompt with the beginning of a command. If the user only presses enter,
// rest completes it.
func (m *Model) promptOr(text, rest string) { m.openPrompt(text, dialog.PromptOptions{Rest: rest}) }

// openPrompt adds the required options, and opens the prompt.
func (m *Model) openPrompt(text string, o dialog.PromptOptions) {
	m.playback.stopInPast() // the moment stays while the user types

	o.Parser = m.parser()
	o.Scope = m.completion
	o.History = m.entered
	o.Notice = m.lineNotice
	m.display.dialogs.open(dialog.NewPrompt(text, o))
}

// parser returns the parser for lines that the user types.
func (m *Model) parser() grammar.Parser {
	p := prompt.ParserOf(m.currentBranch().Run(), m.display.files.verbs().syntax()...)
	p.Roles, p.Only = true, m.display.files.alone
	p.Shown = m.display.sourceNode()
	return p
}

// completion returns what the prompt can complete at this moment.
func (m *Model) completion() prompt.CompletionScope {
	s := prompt.CompletionScope{Parser: m.parser(), View: m.scene.View, Selected: m.scene.Selected, Hides: hiddenVerbs(m)}
	for _, b := range m.scene.Breaks {
		s.Breaks = append(s.Breaks, prompt.NumberedItem{N: b.N, Doc: b.Label()})
	}
	for _, r := range facts.StandingRules(m.scene.View) {
		s.Rules = append(s.Rules, prompt.NumberedItem{N: r.N, Doc: r.Text})
	}
	return s
}

// help opens the help at a topic or a command.
func (m *Model) help(about string) {
	m.display.dialogs.open(m.display.screen().help(&m.display, m.status(), about))
}
