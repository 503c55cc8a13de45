package story

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// lineColumns say where the parts of a line's row begin.
type lineColumns struct {
	calendar                 replay.Calendar
	time, server, sign, text int
	source                   int // 0: no room
	w                        int
}

// Widths of the parts of a row.
const (
	sentenceMin = 56  // with less room, the source is left out
	sentenceMax = 100 // the source is never farther away
	sourceMax   = 32
)

// columnsOf returns the columns for a width. They only depend on the run, so nothing jumps.
func columnsOf(s *pane.Scene, w, sourceW int) lineColumns {
	cols := lineColumns{calendar: s.Last.Timeline().Calendar(), time: 3, w: w}
	cols.server = cols.time + len(cols.calendar.Short(0)) + 2
	cols.sign = cols.server + nameWidth(s, true) + 1
	cols.text = cols.sign + 2
	if room := w - cols.text - min(sourceW, sourceMax) - 3; sourceW > 0 && room >= sentenceMin {
		cols.source = cols.text + min(room, sentenceMax) + 2
	}
	return cols
}

// nameWidth returns the width of the longest name of a server, perhaps only of those with a log.
func nameWidth(s *pane.Scene, logged bool) (w int) {
	for _, m := range s.Last.ByKind(catalog.LoggedServer) {
		if !logged || hasLog(m) {
			w = max(w, grid.Width(name(s, m)))
		}
	}
	return w
}

func hasLog(server *replay.Machine) bool { return server.AtBirth().Text(catalog.AttrFiles) != "" }

// name returns what the screen calls the server of a machine.
func name(s *pane.Scene, m *replay.Machine) string {
	return human.Clip(s.NodeName(m.Node(), pane.NameMax+1), pane.NameMax)
}

// draw draws the row of a line: when, who, and what it means.
func (cols lineColumns) draw(c grid.Canvas, y int, s *pane.Scene, line replay.MachineView, style grid.Style) {
	c.Text(cols.time, y, theme.Soft, cols.calendar.Short(line.Born()))
	c.Text(cols.server, y, style, name(s, line.Machine))
	switch line.State() {
	case catalog.LineProblem:
		c.Rune(cols.sign, y, theme.Bad, theme.Failed)
	case catalog.LineGap:
		c.Rune(cols.sign, y, theme.Soft, theme.Unknown)
	}
	end, times := cols.w-1, ""
	if cols.source > 0 {
		end = cols.source - 2
		c.Text(cols.source, y, theme.Soft, source(line, cols.w-cols.source-1))
	}
	if n := line.Number(catalog.AttrRepeats); n > 1 {
		times = " (" + human.Thousands(int(n)) + " times)"
	}
	room := end - cols.text - len(times)
	text := s.Alias.In(human.Clip(catalog.ParseLine(line.Node(), line.Label()).Sentence, 2*cols.w))
	c.Text(c.Cut(cols.text, y, room, style, grid.Clean(text)), y, theme.Soft, times)
}

// source returns where a line is, in at most w columns. The end matters most, because it has the number.
func source(line replay.MachineView, w int) string {
	text := narrate.Source(line)
	if line.State() == catalog.LineGap && !grid.Fits(text, w) {
		return "" // without the word "after", it would be wrong
	}
	if runes := []rune(grid.Clean(text)); len(runes) > w {
		return string(grid.Ellipsis) + string(runes[len(runes)-max(0, w-1):])
	}
	return grid.Clean(text)
}
