package tui

import (
	"slices"
	"strings"

	"raftscope/internal/explain/injected"
	"raftscope/replay/grammar"
	"raftscope/replay/resolve"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
)

// lineOrChoice runs a line, once the user has chosen a meaning for each of its commands that has two.
func (m *Model) lineOrChoice(a pane.RunCommand) {
	if m.dbg.CanAct() != nil { // every second meaning acts
		m.runEnteredLine(a.Line, a.Picked)
		return
	}
	all, _ := m.parser().Line(1, a.Line)
	keyed := m.parser().Keyed(a.Line)
	for i, c := range all {
		other, ok := resolve.OtherMeaning(m.scene.View, c, keyed, m.display.sourceNode())
		if !ok || c.Position().Column <= a.Chosen {
			continue
		}
		usual := slices.DeleteFunc(all, func(o grammar.Command) bool { return o.Position() != c.Position() })
		if i == 0 && len(usual) == 1 { // the state for later commands is not known yet
			if standard, err := resolve.Command(m.scene.View, c); err == nil {
				usual = standard
			}
		}
		m.display.dialogs.open(meaningsMenu(a.Line, c.Position().Column, resolve.Line(usual), other))
		return
	}
	m.runEnteredLine(a.Line, a.Picked)
}

// meaningsMenu offers both meanings of the command at a column of a line.
func meaningsMenu(line string, column int, usual string, other resolve.Meaning) *dialog.Menu {
	runes, spans := []rune(line), prompt.SplitLine(line)
	span := spans[max(0, slices.IndexFunc(spans, func(s prompt.CommandSpan) bool { return column <= s.To }))]
	item := func(key, label, line, effect string) dialog.MenuItem {
		action := pane.RunCommand{Line: line, Chosen: column}
		return dialog.MenuItem{Key: key, Label: grid.Clean(label), Command: grid.Clean(line), Effect: effect, Action: action}
	}
	replaced := string(runes[:span.Words[0].From]) + other.Line + " " + string(runes[span.To:])
	return dialog.NewMenu(dialog.MenuPage{
		Title: "Which one do you mean?",
		Columns: []dialog.MenuColumn{{Items: []dialog.MenuItem{
			item("1", usual, line, other.Usual),
			item("2", other.Line, strings.TrimSpace(replaced), "Choose this to "+other.Purpose+"."),
		}}},
	})
}

// sayUnhealed names the faults that heal has left. It keeps that message true while the rest of the line ends them.
func (m *Model) sayUnhealed(done grammar.Command) {
	outdated := grammar.Acts(done) && m.message.unhealed
	if outdated {
		m.message.clear()
	}
	typedHeal := injected.HealsAll(done) && !m.walk().Busy()
	if outdated || typedHeal {
		m.message.sayUnhealed(injected.Unhealed(m.scene.End))
	}
}
