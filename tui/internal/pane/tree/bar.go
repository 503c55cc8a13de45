package tree

import (
	"strings"
	"unicode"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// bar draws what a machine did along the axis.
type bar struct {
	c    grid.Canvas // one row, from the first column of the axis on
	a    *axis
	v    replay.View
	m    replay.MachineView
	free int // the column after everything drawn so far

	named string // the state that the last piece shows in words

	parts []latency.Stretch // of a write; nil for other machines
}

// draw draws the bar. due is when a running machine continues, 0 if that is unknown. It reports whether the
// bar shows how the machine ended.
func (b *bar) draw(due sm.Time) (ended bool) {
	motion, took := b.v.Motion(b.m)
	end := b.m.Born() + took
	switch {
	case b.m.Born() > b.a.to:
		text := b.at(b.m.Born())
		b.c.Text(max(0, b.a.w+1-len(text)), 0, theme.Soft, text)
		return false
	case end < b.a.from:
		b.c.Text(0, 0, theme.Soft, b.at(end))
		return false
	case motion == replay.NeverMoved:
		b.say(b.a.column(end), b.a.column(end), b.m.StateName())
		return true
	}
	if b.parts != nil {
		for _, p := range b.parts {
			b.piece(p.From, p.From+p.Took, ownClass(p), "")
		}
	} else {
		b.states(end)
	}
	if motion != replay.Running {
		if end <= b.a.to {
			b.end(end)
		}
		return end <= b.a.to
	}
	now := b.a.column(b.v.Now())
	if why, lost := b.v.Lost(b.m.Machine); lost {
		b.say(now, b.c.Rune(now, 0, theme.Bad, theme.Failed)+1, why)
	} else if due <= b.v.Now() {
		b.present(max(now, b.free-1) + 2)
	} else {
		style := theme.Line
		class := latency.StateClass(b.m.Kind().Model(), b.m.StateName())
		if len(b.parts) > 0 {
			class = ownClass(b.parts[len(b.parts)-1])
		}
		if class != latency.Waiting {
			style = pane.BarStyles[class]
		}
		b.c.Fill(now, 0, max(1, b.a.column(due)-now), style, theme.NextBar)
	}
	return false
}

// ownClass returns how a stretch looks in the bar of a write. The work of others has its own rows.
func ownClass(s latency.Stretch) latency.Class {
	if !s.Own {
		return latency.Waiting
	}
	return s.Class()
}

// at returns where a time is that the axis does not show: "at 510 ms".
func (b *bar) at(t sm.Time) string {
	if t < b.a.from {
		return "at −" + human.Duration(b.a.from-t)
	}
	return "at " + human.Duration(t-b.a.from)
}

// states draws the machine's states up to a time. Only the last one in a column is visible.
func (b *bar) states(end sm.Time) {
	visible := func(from, to sm.Time) bool { return b.a.column(to) > b.a.column(from) }
	latency.BarSpans(b.m, end, visible, func(s latency.BarSpan) { b.piece(s.From, s.To, s.Class, s.Name) })
}

// piece draws a part of the bar. Work is visible even if it is very short.
func (b *bar) piece(from, to sm.Time, class latency.Class, name string) {
	x, end := max(b.free, b.a.column(from)), b.a.column(to)
	if class != latency.Waiting && to > from {
		end = max(end, b.a.column(from)+1)
	}
	if end <= x || from >= b.a.to {
		return
	}
	b.free, b.named = end, ""
	if class != latency.Waiting {
		pane.DrawBar(b.c, x, 0, end-x, class)
		return
	}
	b.c.Fill(x, 0, end-x, theme.Line, theme.Waiting) // so that work stands out
	if name = grid.CleanFor(name, end-x); name != "" && grid.Width(name) < end-x {
		b.c.Rune(b.c.Text(x, 0, theme.Soft, name), 0, theme.Line, ' ')
		b.named = name
	}
}

// present names the state of a running machine, unless its bar already shows it. x is the first free column.
func (b *bar) present(x int) {
	name := b.m.StateName()
	if b.m.IsHeld() {
		name = catalog.AttrHeld
	} else if latency.StateClass(b.m.Kind().Model(), name) != latency.Waiting {
		return
	}
	end, _ := b.c.Size()
	switch now, w := b.a.column(b.v.Now()), grid.Width(name); {
	case b.parts != nil || name == b.named:
	case x+w > end && w+2 <= now-b.a.column(b.m.Born()): // before the bar, it would look like the first state
		b.overwrite(now, grid.Clean(name))
	default:
		b.say(now, x, name)
	}
}

// end draws how the machine ended.
func (b *bar) end(at sm.Time) {
	mark, style, why := endMark(b.v, b.m)
	x := max(b.free, b.a.column(at))
	b.say(x, b.c.Rune(x, 0, style, mark)+1, why)
}

// endMark returns the mark for how a machine ended, and what there is to say about it.
func endMark(v replay.View, m replay.MachineView) (mark rune, style grid.Style, why string) {
	switch ending, why := latency.EndingOf(v, m); ending {
	case latency.BarInterrupted:
		return theme.Unknown, theme.Soft, ""
	case latency.BarFailed:
		return theme.Failed, theme.Bad, why
	case latency.BarRemoved:
		return theme.Removed, theme.Bad, answerOf(v, m)
	case latency.BarHeld:
		return theme.Fault, theme.Strong, catalog.AttrHeld
	case latency.BarStored:
		return theme.Edge, theme.Line, why
	}
	return theme.Done, theme.Good, ""
}

// answerOf says what the client of an entry was told, or returns "" if it has none.
func answerOf(v replay.View, entry replay.MachineView) string {
	if told := v.Outcome(v.Writer(entry.Machine).Machine).Told; told != "" {
		return "told " + catalog.ShortError(told)
	}
	return pane.ToldOfEntry(v, entry)
}

// shortReason returns the part of a text about a machine's end that matters most.
func shortReason(m replay.MachineView, text string) string {
	if err, _, failed := m.Failure(); failed && !m.IsHeld() && replay.Refusal(err) != "" {
		text = err // an error is shorter than its explanation
	}
	return catalog.ShortReason(grid.CleanFor(text, 2*barMax))
}

// say writes a text next to the mark in column mark: from column x on, or else before the bar, or else over the bar's end.
// It prefers a shorter text to a cut one, because a reason often ends with what matters.
func (b *bar) say(mark, x int, text string) {
	if text == "" {
		return
	}
	end, _ := b.c.Size()
	text = grid.CleanFor(text, 2*end)
	short, start := shortReason(b.m, text), min(mark, b.a.column(b.m.Born()))
	for _, text := range [...]string{text, short} {
		if grid.Fits(text, end-x) {
			b.c.Text(x, 0, theme.Soft, text)
			return
		}
	}
	switch w := grid.Width(short); {
	case w < start:
		b.c.Right(start-1, 0, theme.Soft, short)
	case w+2 <= mark:
		b.overwrite(mark, short)
	case end-x >= textMin:
		b.c.Text(x, 0, theme.Soft, wholeWords(short, end-x))
	}
}

// overwrite writes a text over the end of the bar, up to the mark. It leaves no stump of a state's name.
func (b *bar) overwrite(mark int, text string) {
	x := mark - grid.Width(text) - 2
	for stump := x - 1; stump >= 0 && unicode.IsLetter(b.c.At(stump, 0)); stump-- {
		b.c.Rune(stump, 0, theme.Line, theme.Waiting)
	}
	b.c.Text(x, 0, theme.Soft, " "+text+" ")
}

// textMin is the smallest room for a text that is cut, in columns.
const textMin = 8

// wholeWords cuts a text that is wider than w columns after a word that says something: "lost…", not "lost on a …".
// Of two words like "connection refused", it keeps the second. It returns "" if no such word fits.
func wholeWords(text string, w int) string {
	if grid.Fits(text, w) {
		return text
	}
	if _, verb, _ := strings.Cut(text, " "); verb != "" && !strings.Contains(verb, " ") && grid.Fits(verb, w) {
		return verb
	}
	const wordMin = 4
	for end := strings.LastIndexByte(text, ' '); end > 0; {
		before := strings.LastIndexByte(text[:end], ' ')
		if end-before > wordMin && grid.Fits(text[:end], w-1) {
			return strings.TrimRight(text[:end], ",:") + string(grid.Ellipsis)
		}
		end = before
	}
	return ""
}
