package tui

import (
	"fmt"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/theme"
)

// This file shows where a joined run comes from: the time of day, the error of its clocks, and what is missing from it.

const verbClocks keys.Verb = "clocks"

// joinedKeys only work in a run that is joined from the recordings of real servers.
var joinedKeys = keys.Map{Name: "real servers", Bindings: []keys.Binding{
	{Verb: verbClocks, Keys: []string{"c"}, Short: "clocks", Help: "show the servers' files and clocks, what is missing, and the marks"},
}}

// The widths from which the header of a joined run has the time of day, and the date.
const widthTimed, widthDated = 80, 120

// joinedParts returns the first parts of the header, given the state of the run.
func (st *status) joinedParts(state headerPart) (parts []headerPart) {
	switch c, now := st.run.Calendar(), st.scene.View.Now(); {
	case st.width >= widthDated:
		parts = []headerPart{{c.Full(now) + " " + c.Zone(), theme.Ink}}
	case st.width >= widthTimed:
		parts = []headerPart{{c.Short(now) + " " + c.Zone(), theme.Ink}}
	case state.text == atRest:
		return []headerPart{state}
	}
	if state.text != atRest {
		state.text = strings.TrimPrefix(state.text, atRest+", ")
		parts = append(parts, state)
	}
	return parts
}

// trustParts returns the parts of the header that say how far you can trust a joined run. Other runs have none.
func (st *status) trustParts() (parts []headerPart) {
	j := st.run.Join()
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
	j := d.scene.Last.Timeline().Join()
	var b strings.Builder
	for _, warning := range narrate.JoinWarnings(j) {
		for i, line := range grid.Wrap(grid.Clean(warning), d.size.W-10, d.size.H) {
			if i == 0 {
				b.WriteString("! " + line + "\n")
			} else {
				b.WriteString("  " + line + "\n")
			}
		}
	}
	b.WriteString("\n" + narrate.JoinSummary(j, d.scene.Last.Now()))
	d.dialogs.showText("Servers and clocks", strings.TrimSpace(b.String()))
}

// openAtMark goes to the last mark of a joined run. If a flight recorder wrote the files, the trouble is just before it. It returns
// false if there is none, or if a later one may still be read.
func (m *Model) openAtMark() bool {
	t := m.run
	j := t.Join()
	if j == nil || len(j.Marks) == 0 || !m.loading.Done {
		return false
	}
	mark := j.Marks[len(j.Marks)-1]
	m.moment, m.opening = m.at(t.EndOfInstant(t.AtSeq(mark.Seq).Events()-1)), false
	if !m.message.bad {
		m.message.say(fmt.Sprintf("this is the last mark, from %s: %s", mark.Node, mark.Text))
	}
	return true
}

// openAtSlowest goes to the answer to the slowest write of a joined run. It returns false if there is none, or if a slower one may
// still be read.
func (m *Model) openAtSlowest() bool {
	t := m.run
	w := t.View().SlowestWrite()
	if !w.Known() || !m.loading.Done {
		return false
	}
	answered, _, _ := w.Entered(w.State())
	m.moment, m.opening = m.at(t.EndOfInstant(answered)), false
	m.pick(w.ID())
	if !m.message.bad {
		m.message.say("this is the slowest write. Press 4 to see where the time of all writes went")
	}
	return true
}
