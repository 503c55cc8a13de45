package tui

import (
	"strings"

	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// viewHeadline is the headline of a view without a tree, laid out for the screen.
type viewHeadline struct {
	from  headlineKey
	lines []string // of its text, at least one
	more  string   // empty if there is no room for it
	below []string // instead of more, if that must not be left out
	side  string   // a label at the right end, empty if there is no value
	value []string // its value, wrapped

	truncation styledRows // below all that

	valueWidth int // columns of the value
	valueRow   int // its first row
}

// headlineKey is everything that a headline depends on.
type headlineKey struct {
	paneDrawingKey
	bug string
}

// headlineRows is the largest number of rows of a headline.
const headlineRows = 3

// heightLongHeadline is the height of the screen from which the value of a long headline gets a row of its own.
const heightLongHeadline = 20

// layOut makes h the headline of the current view, and returns it.
func (h *viewHeadline) layOut(d *display, bug bugView) *viewHeadline {
	from := headlineKey{d.drawnFrom(d.viewPane(), d.size, false), bug.headline(d.view)}
	if h.from == from {
		return h
	}
	is := d.viewPane().Headline(d.scene)
	if from.bug != "" {
		is = narrate.Headline{Text: from.bug, More: is.Text}
	}
	shown := d.scene.Shown
	if d.onFiles() { // they have no aliases
		shown = grid.Clean
	}
	*h = viewHeadline{from: from, side: shown(is.Side)}
	h.truncation = d.truncationRows()
	room := d.size.W - 2
	if value := shown(is.Value); value != "" { // an error may be long
		most := max(1, d.size.W/2-grid.Width(h.side))
		h.value = wrapValue(value, most, headlineRows)
		for _, line := range h.value {
			h.valueWidth = max(h.valueWidth, min(grid.Width(line), most)) // the last line can be longer
		}
		room -= h.sideWidth() + 2
	}
	text := shown(is.Text)
	rows := headlineRows
	if d.onFiles() { // its findings can name long paths
		rows = max(rows, d.size.H/6)
	}
	isOutcome := d.page().has(timeless) || d.view == viewTime
	if isOutcome { // it says the same at every size
		rows = max(rows, d.size.H/3)
	}
	if len(h.value) > 0 && !grid.Fits(text, room) && h.endWithValue(text, shown(is.Value), d.size.W-2, rows, d.size.H >= heightLongHeadline) {
		room = d.size.W - 2
	} else {
		h.lines = grid.Wrap(text, room, rows)
		h.valueRow = max(0, len(h.lines)-len(h.value))
	}
	if more := shown(is.More); d.page().has(restless) {
		h.below = liveRowsBelow(more, room, len(h.lines), d.size.H)
		if len(h.truncation) > 0 && more == "" { // it takes the blank row
			h.below = nil
		}
	} else if len(h.lines) == 1 && grid.Width(h.lines[0])+2+grid.Width(more) <= room {
		h.more = more
	} else if more != "" && (d.onFiles() || isOutcome) { // no explanation has it
		h.below = grid.Wrap(more, room, rows)
	}
	return h
}

// liveRowsBelow wraps what follows the first sentence of the live view, which has some rows. Both together have at least two.
func liveRowsBelow(more string, w, above, screenH int) []string {
	const least, most = 2, headlineRows + 1
	rows := max(least, min(screenH/6, most)) - above
	if more != "" && rows > 0 {
		return grid.Wrap(more, w, rows)
	}
	return make([]string, max(0, least-above))
}

// wrapValue wraps a value so that "error:" is never alone on a row.
func wrapValue(value string, w, rows int) []string {
	const space, hard = "error: ", "error:\u00a0"
	lines := grid.Wrap(strings.Replace(value, space, hard, 1), w, rows)
	lines[0] = strings.Replace(lines[0], hard, space, 1)
	return lines
}

// endWithValue lays out a text in all w columns with the value after it, so that the value never interrupts a sentence. It reports
// false if that takes more than the rows, unless the screen is tall.
func (h *viewHeadline) endWithValue(text, value string, w, rows int, tall bool) bool {
	h.lines = grid.Wrap(text, w, rows)
	last, room := len(h.lines)-1, max(1, w-grid.Width(h.side)-2)
	switch {
	case last >= 0 && grid.Fits(value, room-grid.Width(h.lines[last])-2):
		h.valueRow = last
	case tall || len(h.lines) < rows && grid.Fits(value, room):
		h.valueRow = last + 1
	default:
		return false
	}
	h.value, h.valueWidth = append(h.value[:0], value), min(grid.Width(value), room)
	if !grid.Fits(value, room) {
		h.value = wrapValue(value, room, 2)
	}
	return true
}

// height returns the number of rows that the headline needs.
func (h *viewHeadline) height() int { return h.truncationRow() + len(h.truncation) }

func (h *viewHeadline) truncationRow() int {
	return max(h.belowRow()+len(h.below), h.valueRow+len(h.value))
}

// belowRow returns the first row of below. It follows a value that has rows of its own.
func (h *viewHeadline) belowRow() int {
	if h.valueRow >= len(h.lines) {
		return h.valueRow + len(h.value)
	}
	return len(h.lines)
}

// sideWidth returns the number of columns of the value with its label.
func (h *viewHeadline) sideWidth() int { return grid.Width(h.side) + 2 + h.valueWidth }

func (h *viewHeadline) draw(c grid.Canvas) {
	w, _ := c.Size()
	x := 0
	for y, line := range h.lines {
		if isNextToValue := len(h.value) > 0 && y >= h.valueRow; isNextToValue {
			x = c.Cut(1, y, w-3-h.sideWidth(), theme.Strong, line)
		} else {
			x = c.Cut(1, y, w-1, theme.Strong, line)
		}
	}
	c.Text(x+2, 0, theme.Ink, h.more)
	c.Lines(1, h.belowRow(), theme.Ink, h.below)
	h.truncation.draw(c, 1, h.truncationRow())
	if len(h.value) == 0 {
		return
	}
	x = c.Text(w-1-h.sideWidth(), h.valueRow, theme.Soft, h.side) + 2
	c.Lines(x, h.valueRow, theme.Strong, h.value)
}
