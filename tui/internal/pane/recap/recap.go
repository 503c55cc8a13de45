// Package recap shows the outcome of a run, and lists what happened. A recording opens on it.
//
// It reads no events itself. Package times adds up the run, and makes the [RunSummary].
package recap

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Pane is the list. Its cursor selects nothing in the scene, because its rows are at other moments. The zero value is ready.
type Pane struct {
	pane.Base
	headline narrate.Headline

	// The rows are made from these.
	run    *RunSummary
	events int
	notes  notes.List
	within pane.TimeRange

	rows   []outcomeRow
	list   pane.ListCursor
	height int             // of the list, as last drawn
	chosen Bookmark        // the cursor stays on this row when the list fills in
	kept   grammar.Instant // the row of a note's place, until the user chooses one
}

// Bookmark is a row that the user has chosen. With the zero value, the cursor is on the one that matters most.
type Bookmark struct {
	place debugger.SummaryPlace
	text  string
}

func (r outcomeRow) bookmark() Bookmark { return Bookmark{r.place, r.text} }

// Bookmark returns that of the list.
func (p *Pane) Bookmark() Bookmark { return p.chosen }

// Return goes to a bookmark, as soon as the list has its row.
func (p *Pane) Return(b Bookmark) {
	if b != p.chosen {
		p.chosen = b
		p.setRows(p.rows)
	}
}

// Show keeps the list up to date. While run is nil, the headline is pending, and only the rows that need no survey are there.
func (p *Pane) Show(s *pane.Scene, run *RunSummary, pending narrate.Headline) {
	headline := pending
	if run != nil {
		headline = run.Headline(s)
	}
	if headline != p.headline {
		p.headline = headline
		p.Touch()
	}

	isSameRun := p.rows != nil && run == p.run && s.End.Events() == p.events
	if isSameRun && s.Range == p.within && slices.Equal(s.Notes, p.notes) {
		return
	}
	p.run = run
	p.events = s.End.Events()
	p.notes = slices.Clone(s.Notes)
	p.within = s.Range
	p.setRows(rowsOf(run, s.End, s.Notes, s.Range))
}

// leadIn is how many rows above the first selected one are in sight. They often led to it.
const leadIn = 5

func (p *Pane) setRows(all []outcomeRow) {
	p.rows = all
	p.Touch()

	if p.chosen != (Bookmark{}) {
		if i := slices.IndexFunc(all, func(r outcomeRow) bool { return r.bookmark() == p.chosen }); i >= 0 {
			p.list.At = i
		}
		p.list.At = max(0, min(p.list.At, len(all)-1))
		return
	}

	best := p.keptRow()
	if best < 0 {
		best = firstSelected(all)
	}
	p.list = pane.ListCursor{At: best, Top: max(0, best-leadIn)}
}

// firstSelected returns the row on which the cursor begins.
func firstSelected(all []outcomeRow) (best int) {
	for i := range all {
		if all[i].rank >= all[best].rank {
			best = i
		}
	}
	return best
}

func (p *Pane) selected() outcomeRow {
	if len(p.rows) == 0 {
		return outcomeRow{}
	}
	return p.rows[p.list.At]
}

// Choose returns the place of the selected row. The cursor then stays on that row when the list fills in.
func (p *Pane) Choose() debugger.SummaryPlace {
	p.chosen = p.selected().bookmark()
	return p.selected().place
}

// RowTime returns the time that the selected row shows. It is false before the list has rows.
func (p *Pane) RowTime() (sm.Time, bool) { return p.selected().at, len(p.rows) > 0 }

// aroundInstant is how much a row without a duration shows on each side.
const aroundInstant = sm.Time(500 * time.Millisecond)

// RowRange returns the time of the selected row.
func (p *Pane) RowRange() pane.TimeRange {
	on := p.selected()
	if on.span.IsSet() {
		return on.span
	}
	return pane.RangeAround(on.at-aroundInstant, on.at+aroundInstant)
}

// IsOnWrite reports whether the selected row stands for a single write.
func (p *Pane) IsOnWrite() bool { return p.selected().isWrite }

// HasOtherItems reports whether the outcome has more items than the one in the headline.
func (p *Pane) HasOtherItems() bool { return p.run != nil && len(p.run.outcome.Items) > 1 }

// Headline implements pane.View.
func (p *Pane) Headline(*pane.Scene) narrate.Headline { return p.headline }

// Draw implements pane.Pane. Below the list is what the selected row has no room for.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	const rules, detailMax = 2, 4
	w, h := c.Size()
	if len(p.rows) == 0 {
		return
	}
	p.height = max(1, min(len(p.rows), h-rules-min(detailMax, h/4)))
	p.list.Fit(len(p.rows), p.height)

	timeEnd := 2 + len(periods.Seconds(p.rows[len(p.rows)-1].at))
	textAt := timeEnd + 4
	c.Fill(0, 0, w, theme.Line, theme.Shaft)
	for i, r := range p.rows[p.list.Top:][:p.height] {
		style := theme.Ink
		if r.isItem() {
			style = theme.Strong
		}
		c.Right(timeEnd, 1+i, theme.Soft, periods.Seconds(r.at))
		c.Rune(timeEnd+2, 1+i, r.signStyle(), cmp.Or(r.sign, ' '))
		c.Line(textAt, 1+i, style, s.Shown(r.shown(s).text))
	}
	if focused {
		pane.MarkRow(c, 1+p.list.At-p.list.Top)
	}

	y := 1 + p.height
	c.Fill(0, y, w, theme.Line, theme.Shaft)
	pane.DrawHidden(c, w-1, y, p.list.Top, len(p.rows)-p.list.Top-p.height)

	on := p.selected()
	says := on.shown(s)
	saysMore := on.isItem() || !grid.Fits(s.Shown(says.text), w-textAt-1)
	if isHeadline := on.rank == worstItem; saysMore && !isHeadline && y+1 < h {
		c.Lines(1, y+1, theme.Ink, grid.Wrap(s.Shown(cmp.Or(says.detail, says.text)), w-2, h-y-1))
	}
}

var ownKeys = keys.Map{Name: "what happened", Bindings: []keys.Binding{
	{Verb: pane.Open, Keys: []string{"enter"}, Help: "go to this moment. Backspace returns to the list"},
	{Verb: pane.Unfold, Keys: []string{"l", "right"}, Help: "select the next problem"},
	{Verb: pane.Fold, Keys: []string{"h", "left"}, Help: "select the previous problem"},
}}

// Keys implements pane.Pane.
func (p *Pane) Keys() *keys.Map { return &ownKeys }

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, _ *pane.Scene) pane.Action {
	var answer pane.Action
	switch v {
	case pane.Open:
		return pane.GoToRow{}
	case pane.Unfold:
		answer = p.selectItem(1, "no later problem")
	case pane.Fold:
		answer = p.selectItem(-1, "no earlier problem")
	default:
		p.list.Do(v, len(p.rows), p.height)
	}
	p.chosen = p.selected().bookmark()
	p.Touch()
	return answer
}

// selectItem moves the cursor to the nearest item in a direction. If there is none, it says so.
func (p *Pane) selectItem(dir int, none string) pane.Action {
	for i := p.list.At + dir; 0 <= i && i < len(p.rows); i += dir {
		if p.rows[i].isItem() {
			p.list.At = i
			return pane.ShowMessage{}
		}
	}
	if p.run == nil { // the items are not known yet
		return nil
	}
	return pane.ShowMessage{Text: none}
}

// Click implements pane.Pane. It opens the row at once.
func (p *Pane) Click(_, y int, _ *pane.Scene) (pane.Action, bool) {
	at := p.list.Top + y - 1
	if y < 1 || y > p.height || at >= len(p.rows) {
		return nil, false
	}
	p.list.At = at
	p.Touch()
	return pane.GoToRow{}, false
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, _ *pane.Scene) pane.Action {
	p.list.Wheel(lines, len(p.rows), max(1, p.height))
	p.chosen = p.selected().bookmark()
	p.Touch()
	return nil
}

// Copy implements pane.Pane.
func (p *Pane) Copy(*pane.Scene) string {
	on := p.selected()
	return grid.Clean(periods.Seconds(on.at) + "  " + cmp.Or(on.detail, on.text))
}
