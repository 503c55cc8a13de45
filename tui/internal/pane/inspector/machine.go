package inspector

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/inspect"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/states"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// listMax is the largest number of states or links in a list.
const listMax = 30

// title writes what something is, and its name to type.
func (p *pageWriter) title(text string, m replay.MachineView) {
	p.pair(theme.Strong, text, theme.Soft, m.Name())
}

// fieldGap is the space between two fields.
const fieldGap = 2

// packed joins the short lines of a sheet if a wide page has the states below them. At 80x24, those would be out of sight.
func (p *pageWriter) packed(sheet inspect.FieldSheet) (lines inspect.FieldSheet) {
	const widthMin = 70
	if p.statesEnd != noColumn || p.w < widthMin {
		return sheet
	}

	room := 0
	for _, line := range sheet {
		width := p.widthOf(line)
		if width > room {
			lines = append(lines, nil)
			room = p.w
		}
		last := &lines[len(lines)-1]
		*last = append(*last, line...)
		room -= width
	}
	return lines
}

// widthOf returns the width of some fields, with the gap after them. A table takes the whole page.
func (p *pageWriter) widthOf(line []inspect.Field) (width int) {
	for _, f := range line {
		if _, isTable := f.Value.(inspect.NodeTable); isTable {
			return p.w
		}
		width += grid.Width(p.clean(f.Name)) + fieldGap
		if f.Value != nil {
			width += 1 + grid.Width(p.clean(f.Value.String()))
		}
	}
	return width
}

// fields writes each line of a sheet. A line that is too long continues below, between two fields if possible.
func (p *pageWriter) fields(sheet inspect.FieldSheet) {
	for _, line := range sheet {
		if t, ok := line[0].Value.(inspect.NodeTable); ok {
			p.table(t)
			continue
		}
		x := 0
		for _, f := range line {
			name, value := p.clean(f.Name), ""
			if f.Value != nil {
				value = p.clean(f.Value.String())
			}
			if x > 0 && x+grid.Width(name)+1+grid.Width(value) > p.w {
				p.line()
				x = fieldGap
			}
			x = p.field(x, name, value) + fieldGap
		}
		p.line()
	}
}

// table writes the fields of all nodes side by side.
func (p *pageWriter) table(t inspect.NodeTable) {
	for line, differs := range t.Lines(p.w) {
		style := theme.Ink
		if differs {
			style = theme.Strong
		}
		if line = grid.Clean(line); !grid.Fits(line, p.w) {
			p.text(style, line)
			continue
		}
		p.c.Text(0, p.y, style, line)
		p.line()
	}
}

// field writes a field at a column, and returns where it ends. A long value is wrapped next to its name.
func (p *pageWriter) field(x int, name, value string) int {
	if value == "" {
		return p.c.Text(x, p.y, theme.Ink, name)
	}
	if name != "" {
		x = p.c.Text(x, p.y, theme.Soft, name) + 1
	}
	if x+grid.Width(value) <= p.w {
		return p.c.Text(x, p.y, theme.Ink, value)
	}
	if x > p.w/2 {
		p.line()
		x = 0
	}
	for i, line := range grid.Wrap(value, p.w-x, 0) {
		if i > 0 {
			p.line()
		}
		p.c.Text(x, p.y, theme.Ink, line)
	}
	return p.w
}

// doing writes what a node is busy with.
func (p *pageWriter) doing(node string) {
	if is := narrate.ActivityOf(p.v, node).Text; is != "" && p.v.Node(node).Up {
		p.field(0, "doing", p.clean(is))
		p.line()
	}
}

// why writes what matters about a machine, why, and what its state means. The headline already has the first for the subject.
// It leaves out what the meaning says too.
func (p *pageWriter) why(m replay.MachineView) {
	p.gap()
	meaning := narrate.MeaningAt(p.v, m, m.State())
	add := func(text string) {
		if !strings.HasPrefix(meaning, strings.TrimSuffix(text, ".")) {
			p.text(theme.Ink, text)
		}
	}
	h, why := p.s.Describe(m.Machine)
	if m.ID() != p.s.Subject {
		add(strings.TrimSpace(h.Text + " " + h.More))
	}
	if p.isSummary {
		return
	}
	add(why)
	if _, late := p.v.Late(m.Machine); !late { // it would say that the message may be lost
		p.gap()
		p.text(theme.Soft, meaning)
	}
}

// unitOf returns the unit that the tree has too: milliseconds below 10 s.
func unitOf(took sm.Time) human.Unit {
	if took < 10e9 {
		return human.UnitOf(1e6)
	}
	return human.UnitOf(took)
}

// states writes the table of a machine's states. It also lists the moves if the table cannot show all of them.
func (p *pageWriter) states(m replay.MachineView) {
	_, took := p.v.Motion(m)
	zero := p.s.Zero(m)
	unit := unitOf(m.Born() + took - zero.Born())
	table := stateTableOf(p.v, m)
	p.stateTable(table, zero.Born(), unit)

	if table.isExact {
		reason, _, _ := m.Failure()
		p.reason(reason)
	}
	if p.isSummary {
		return
	}

	if !table.isExact {
		p.heading("moves", "at ("+unit.Name+")")
		p.moves(m, zero.Born(), unit)
	}

	began := human.Micros(m.Born()) + " s"
	if p.v.Records().TimesOfDay {
		began = m.Calendar().Short(m.Born())
	}
	p.pair(theme.Soft, "began at", theme.Soft, began)
	if zero.Born() != m.Born() {
		p.pair(theme.Soft, "times count from", theme.Soft, p.clean(narrate.LabelOf(p.v, zero.Machine).What))
	}
}

// moves lists when a machine entered each state.
func (p *pageWriter) moves(m replay.MachineView, zero sm.Time, unit human.Unit) {
	moves := make([]replay.Move, 0, listMax)
	for mv := range m.EachMove {
		if len(moves) == listMax {
			moves = slices.Delete(moves, 1, 2) // keep the first and the last ones
		}
		moves = append(moves, mv)
	}
	for _, mv := range moves {
		p.pair(theme.Ink, states.Name(m.Kind(), mv.State), theme.Soft, unit.Text(mv.At-zero))
		p.reason(mv.Reason)
	}
}

// reason writes why a move was a failure, as recorded and in plain words. It may be empty.
func (p *pageWriter) reason(text string) {
	if text != "" {
		p.text(theme.Soft, text)
		p.text(theme.Soft, replay.Refusal(text))
	}
}

// links lists what caused a machine, what has removed it from the log, and what it caused.
func (p *pageWriter) links(m replay.MachineView) {
	var removers []replay.Link
	causes := slices.DeleteFunc(m.Causes(), func(l replay.Link) bool {
		removes := l.Role == catalog.Removes || l.Role == catalog.Replaces
		if removes {
			removers = append(removers, l)
		}
		return removes
	})
	p.list("caused by", causes)
	p.list("removed by", withDerived(p.v.Removals(m.Machine), removers))
	if m.Kind().Model() == catalog.Truncate {
		p.list("affects", withDerived(p.v.RemovedEntries(m.Machine), m.Effects()))
	} else {
		p.list("caused", m.Effects())
	}
}

// withDerived puts the machines that no recorded link leads to before those links.
func withDerived(all []replay.MachineView, recorded []replay.Link) (links []replay.Link) {
	isLinked := map[*replay.Machine]bool{}
	for _, l := range recorded {
		isLinked[l.Machine] = true
	}

	for _, m := range all {
		if !isLinked[m.Machine] {
			links = append(links, replay.Link{Machine: m.Machine})
		}
	}
	return append(links, recorded...)
}

func (p *pageWriter) list(heading string, all []replay.Link) {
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
			if l.Inferred {
				p.text(theme.Soft, narrate.InferredNote)
			}
		}
	}
}

// parts shows where the time of a write went, the longest part first.
func (p *pageWriter) parts(m replay.MachineView) {
	parts := p.s.Path(m).Totals
	if len(parts) == 0 {
		return
	}
	_, all := p.v.Motion(m)
	word, isPending := "total", m.Open()
	if facts.HasRetries(p.v, m) {
		call := facts.CallOf(p.v, m.Machine)
		all, isPending = call.Took, call.Pending
		word = human.Plural(len(call.Attempts), "attempt")
	}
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
	if isPending {
		word = "so far"
	}
	p.pair(theme.Soft, word, theme.Strong, total+" "+unit.Name)
}

// blockers writes the whole chain of each wait of a write that matters. For the operation that blocks the subject, it writes
// that wait.
func (p *pageWriter) blockers(m replay.MachineView) {
	if w := p.s.WaitFor(m.Machine); w != nil {
		p.gap()
		p.text(theme.Ink, inspect.Title(p.v, p.v.Machine(p.s.Subject))+" "+w.Sentence()+".")
	}
	for _, w := range p.s.Path(m).Waits {
		p.gap()
		p.text(theme.Ink, "It "+w.Sentence()+".")
	}
}

// source writes the line of each goroutine of a node, or the line at which the source view opens for a machine.
func (p *pageWriter) source() {
	switch a := p.s.Source; {
	case !p.s.SourceIsCurrent() || a.Err != nil || a.Culprit != nil || a.Diff != nil:
	case a.Parked:
		p.heading("goroutines", "")
		for _, g := range a.Places {
			p.pair(theme.Ink, g.Name, theme.Soft, g.Stack[0].Position())
		}
	default:
		at := a.Places[a.Start]
		p.field(0, "source", p.clean(at.Stack[0].String()+" on "+at.Node))
		p.line()
	}
}
