package explain

import (
	"slices"
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/human"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// listMax is the largest number of states, fields and links in a list.
const listMax = 30

// title writes what something is, and its name to type.
func (p *page) title(text string, m replay.MachineView) {
	p.pair(theme.Strong, text, theme.Soft, m.Name())
}

// label returns what a machine does, in full.
func label(p *page, m replay.MachineView) string {
	l := narrate.LabelOf(p.v, m.Machine)
	switch {
	case strings.HasSuffix(l.What, "…"):
		return m.Label()
	case strings.HasSuffix(l.Detail, "…"):
		return l.What + " " + m.Label()
	}
	return strings.TrimSpace(l.What + " " + l.Detail)
}

// why writes what matters about a machine, and then why. The headline already has the former for the subject. It leaves out
// what the meaning of the machine's state says too.
func (p *page) why(m replay.MachineView) {
	p.gap()
	meaning := stateDoc(m)
	add := func(text string) {
		if !strings.HasPrefix(meaning, strings.TrimSuffix(text, ".")) {
			p.text(theme.Ink, text)
		}
	}
	h, why := p.s.Describe(m.Machine)
	if m.ID() != p.s.Subject {
		add(strings.TrimSpace(h.Text + " " + h.More))
	}
	add(why)
}

// stateDoc returns what the machine's state means.
func stateDoc(m replay.MachineView) string {
	if states := m.Kind().States(); int(m.State()) < len(states) {
		return states[m.State()].Doc
	}
	return ""
}

// unitOf returns the unit that the tree has too: milliseconds below 10 s.
func unitOf(took sm.Time) human.Unit {
	if took < 10e9 {
		return human.UnitOf(1e6)
	}
	return human.UnitOf(took)
}

// states lists when the machine entered each state, and what the last one means.
func (p *page) states(m replay.MachineView) {
	_, took := p.v.Motion(m)
	unit := unitOf(took)
	p.heading("states", "from ("+unit.Name+")")
	var moves []replay.Move
	for mv := range m.EachMove {
		if len(moves) == listMax {
			moves = slices.Delete(moves, 1, 2) // keep the first and the last ones
		}
		moves = append(moves, mv)
	}
	for _, mv := range moves {
		p.pair(theme.Ink, m.Kind().StateName(mv.State), theme.Soft, unit.Text(mv.At-m.Born()))
		if mv.Reason != "" {
			p.text(theme.Soft, mv.Reason)
			p.text(theme.Soft, replay.Refusal(mv.Reason))
		}
	}
	began := human.Micros(m.Born()) + " s"
	if p.v.Timeline().Derived() {
		began = m.Calendar().Short(m.Born())
	}
	p.pair(theme.Soft, "began at", theme.Soft, began)
	if _, late := p.v.Late(m.Machine); !late { // it would say that the message may be lost
		p.gap()
		p.text(theme.Soft, stateDoc(m))
	}
}

// fields lists the machine's attributes.
func (p *page) fields(m replay.MachineView) {
	attrs := slices.DeleteFunc(m.Attrs(), func(a replay.Attr) bool { return sm.IsReal(a.Key) || a.Key == catalog.AttrDue })
	if len(attrs) == 0 {
		return
	}
	p.heading("fields", "")
	for _, a := range attrs[:min(len(attrs), listMax)] {
		value := a.String()
		if !a.IsText && catalog.IsTime(a.Key) {
			value = human.Duration(sm.Time(a.Num))
		}
		p.pair(theme.Soft, a.Key, theme.Ink, value)
	}
}

// links lists what a machine caused, or what caused it.
func (p *page) links(heading string, m replay.MachineView, effects bool) {
	links := m.Causes
	if effects {
		links = m.Effects
	}
	all := links()
	if len(all) == 0 {
		return
	}
	p.heading(heading, "")
	if more := len(all) - listMax; more > 0 {
		p.text(theme.Soft, human.Thousands(more)+" earlier ones")
		all = all[more:]
	}
	for _, l := range all {
		if w := p.v.Of(l.Machine); w.Known() {
			p.pair(theme.Ink, narrate.LabelOf(p.v, l.Machine).What, theme.Soft, w.Name())
		}
	}
}

// parts shows where the time of a write went, the longest part first.
func (p *page) parts(m replay.MachineView) {
	parts := p.s.Path(m).Totals
	if len(parts) == 0 {
		return
	}
	_, all := p.v.Motion(m)
	unit, names := unitOf(all), 0
	texts, total := make([]string, len(parts)), unit.Text(all)
	for i, x := range parts { // with the digits that the tree has, even if they then do not add up
		if text := unit.Text(x.Took); strings.Trim(text, "0.") != "" {
			texts[i] = text
		}
	}
	end := min(p.w, pairWidth)
	fits := func(name string) bool { return grid.Width(name)+7 <= end }
	for i, x := range parts {
		if name := p.clean(x.Name); texts[i] != "" && fits(name) {
			names = max(names, grid.Width(name)+2)
		}
	}
	p.gap()
	for i, x := range parts {
		if texts[i] == "" {
			continue // it would be zero
		}
		if name := p.clean(x.Name); fits(name) {
			p.c.Text(0, p.y, theme.Ink, name)
		} else { // it has a line of its own
			p.text(theme.Ink, x.Name)
		}
		if room := end - names - 7; room > 1 { // in one cell, all bars would be equal
			pane.DrawBar(p.c, names, p.y, int(sm.Time(room)*x.Took/max(1, parts[0].Took)), x.Class)
		}
		p.c.Right(end, p.y, theme.Ink, texts[i])
		p.line()
	}
	word := "total"
	if m.Open() {
		word = "so far"
	}
	p.pair(theme.Soft, word, theme.Strong, total+" "+unit.Name)
}

// blockers writes the whole chain of each wait of a write that matters. For the operation that blocks the subject, it writes
// that wait.
func (p *page) blockers(m replay.MachineView) {
	if w := p.s.WaitFor(m.Machine); w != nil {
		p.gap()
		p.text(theme.Ink, label(p, p.v.Machine(p.s.Subject))+" "+w.Sentence()+".")
	}
	for _, w := range p.s.Path(m).Waits {
		p.gap()
		p.text(theme.Ink, "It "+w.Sentence()+".")
	}
}
