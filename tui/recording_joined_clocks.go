package tui

import (
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// This file shows where a joined run comes from: the time of day, the error of its clocks, and what is missing from it.

// The widths from which the header of a joined run has the time of day, and the date.
const widthTimed, widthDated = 80, 120

// joinedParts returns the first parts of the header, given the state of the run.
func (st *runStatus) joinedParts(state headerPart) (parts []headerPart) {
	switch c, now := st.Run.Calendar(), st.now(); {
	case st.width >= widthDated:
		parts = []headerPart{{c.Full(now) + " " + c.Zone(), theme.Ink}}
	case st.width >= widthTimed:
		parts = []headerPart{{c.Short(now) + " " + c.Zone(), theme.Ink}}
	case state.text == atRest:
		return []headerPart{state}
	}
	if state.text != atRest {
		parts = append(parts, state)
	}
	return parts
}

// trustParts returns the parts of the header that say how far you can trust a joined run. Other runs have none.
func (st *runStatus) trustParts() (parts []headerPart) {
	j := st.Part.Join()
	if j == nil {
		return nil
	}
	if text := narrate.ClockError(j); text != "" {
		parts = append(parts, headerPart{text, theme.Ink})
	}
	for _, gap := range narrate.JoinGaps(j) {
		parts = append(parts, headerPart{grid.Clean(gap), theme.Strong})
	}
	return parts
}

// showClocks opens a dialog with the facts about a joined run.
func (d *display) showClocks() {
	j := d.timeline().Join()
	var b strings.Builder
	for _, warning := range narrate.JoinWarnings(j) {
		lines := grid.Wrap(grid.Clean(warning), d.size.W-10, d.size.H)
		b.WriteString("! " + strings.Join(lines, "\n  ") + "\n")
	}
	b.WriteString("\n" + narrate.JoinSummary(j, d.scene.End.Now()))
	d.dialogs.showText("Servers and clocks", strings.TrimSpace(b.String()))
}
