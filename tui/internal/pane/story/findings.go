package story

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// findingList is the list of the findings. The chronology comes before them, and a row about the logs themselves follows them.
type findingList struct {
	chronology chronology
	all        []*replay.Machine
	list       pane.ListCursor

	// Of the selected one, as it was last drawn.
	page        []findingRow
	columns     lineColumns
	top, height int
}

// findingRow is a row of a finding's page.
type findingRow struct {
	text string
	line *replay.Machine // nil for prose
	raw  bool            // it has sources, or the server's own words
	bad  bool            // it is a cause, or a time without a leader
}

func (f *findingList) rows() int { return f.first() + len(f.all) + 1 }

// first returns the row of the first finding.
func (f *findingList) first() int {
	if f.chronology.Page == nil {
		return 0
	}
	return 1
}

func (f *findingList) onChronology() bool { return f.list.At < f.first() }

// scroll moves the page by some rows.
func (f *findingList) scroll(rows int) {
	if shown := f.chronology.shown; f.onChronology() && shown > 0 {
		f.chronology.back -= max(-shown, min(rows, shown)) // its header and sentences stay
	} else {
		f.top += rows
	}
}

// selected returns the finding under the cursor, or nil.
func (f *findingList) selected() *replay.Machine {
	return itemAt(f.all, f.list.At-f.first())
}

// moment returns the number of events at the moment of the selected finding. Lines can have the same time, so its own last one counts.
// That of the chronology is the end. Without a finding, it is the moment of the first leader, or else the end.
func (f *findingList) moment(run replay.View) int {
	if f.onChronology() {
		return run.Events()
	}

	t, m := run.Timeline(), f.selected()
	if m == nil {
		for i := t.NextNotable(-1, 1); i >= 0; i = t.NextNotable(i, 1) {
			if then := t.At(t.EndOfInstant(i)); len(then.LoggedLeaders()) > 0 {
				return then.Events()
			}
		}
		return run.Events()
	}
	at := sm.Time(m.Now().Number(catalog.AttrMoment))
	for l := range m.Now().EffectsBack {
		if l.At >= at && l.At-at < sameTime {
			return t.EndOfInstant(l.Event)
		}
	}
	return t.AtTime(max(at+sameTime, m.Born())).Events()
}

// sameTime is how far apart lines with the same time are in the run, at most.
const sameTime = 100_000

// about says what was read, and what is known about the clocks. Each paragraph is a line.
func about(run replay.View) string {
	var b strings.Builder
	t := run.Timeline()
	for i := range t.EndOfInstant(0) {
		if e := t.Event(i); e.Type == sm.Note {
			b.WriteString(e.Text + "\n")
		}
	}
	logged := slices.DeleteFunc(slices.Clone(run.ByKind(catalog.LoggedServer)), func(m *replay.Machine) bool { return !hasLog(m) })
	if len(logged) > 1 {
		for _, text := range narrate.Clocks(logged) {
			b.WriteString(text + "\n")
		}
	}
	for _, m := range logged {
		b.WriteString(m.Node() + ": " + m.AtBirth().Text(catalog.AttrFiles) + "\n")
	}
	return b.String()
}

// detailMax is how many characters of a paragraph a page shows.
const detailMax = 2000

// layOut returns the rows of the selected finding: what it adds to its headline, and its lines.
func (f *findingList) layOut(s *pane.Scene, w, h int) (page []findingRow) {
	if f.onChronology() {
		return f.chronology.layOut(s, w, h)
	}

	m, prose := f.selected(), ""
	if m == nil {
		prose = about(s.Last)
	} else {
		prose = m.Now().Text(catalog.AttrDetail)
	}
	for paragraph := range strings.Lines(prose) {
		for _, text := range grid.Wrap(s.Shown(human.Clip(strings.TrimSpace(paragraph), detailMax)), min(w-2, proseMax), 0) {
			page = append(page, findingRow{text: text})
		}
	}
	if m == nil {
		return page
	}
	lines := f.layOutLines(s, m.Now().Effects(), w, h-len(page)-1)
	if len(page) > 0 && len(page)+len(lines) < h {
		page = append(page, findingRow{})
	}
	return append(page, lines...)
}

// layOutLines returns the rows for the lines of a finding. If they fit, each line has a second row with its source and the server's
// own words. Else the sources are next to the lines or, on a narrow screen, below them.
func (f *findingList) layOutLines(s *pane.Scene, lines []replay.Link, w, h int) (page []findingRow) {
	var sources []string
	both, sourceW := 2*len(lines) <= h, 0
	for _, l := range lines {
		if page = append(page, findingRow{line: l.Machine}); both {
			page = append(page, findingRow{line: l.Machine, raw: true})
		} else {
			sources, sourceW = append(sources, source(l.Machine.Now(), sourceMax)), max(sourceW, len(l.Machine.Subject()))
		}
	}
	if f.columns = columnsOf(s, w, sourceW); f.columns.source == 0 && len(sources) > 0 {
		for _, text := range grid.Wrap("from "+strings.Join(sources, ", "), w-4, 0) {
			page = append(page, findingRow{text: text, raw: true})
		}
	}
	return page
}

// proseMax is the largest width of a finding's sentences. It is above pane.ProseWidth, so that more of its lines fit.
const proseMax = 100

// drawSelected draws the page of the selected finding.
func (f *findingList) drawSelected(c grid.Canvas, s *pane.Scene) {
	w, h := c.Size()
	f.page, f.height = f.layOut(s, w, h), h
	f.top = max(0, min(f.top, len(f.page)-h))
	cols, now := f.columns, s.View.Newest(catalog.LoggedLine, "")
	for y, r := range f.page[f.top:min(f.top+h, len(f.page))] {
		switch line, more := s.Last.Of(r.line), len(f.page)-f.top-y; {
		case y == h-1 && y > 0 && more > 1:
			c.Text(3, y, theme.Soft, string(grid.Ellipsis)+" "+human.Thousands(more)+" more rows: pgdown")
		case r.line == nil && r.raw:
			c.Line(3, y, theme.Soft, r.text)
		case r.bad:
			c.Line(1, y, theme.Bad, r.text)
		case r.line == nil:
			c.Line(1, y, theme.Ink, r.text)
		case r.raw:
			_, text := line.Logged()
			x := c.Text(cols.server, y, theme.Soft, source(line, sourceMax)) + 2
			c.Line(x, y, theme.Soft, grid.CleanFor(text, w))
		default:
			cols.draw(c, y, s, line, theme.Ink)
			if r.line == now.Machine {
				c.Rune(1, y, theme.Strong, theme.Now)
			}
		}
	}
}

// drawList draws a row for each finding.
func (f *findingList) drawList(c grid.Canvas, s *pane.Scene) {
	w, h := c.Size()
	f.list.Fit(f.rows(), h)
	numberW := len(human.Thousands(len(f.all))) + 1
	for y := range min(h, f.rows()-f.list.Top) {
		i, text, style := f.list.Top+y-f.first(), "The files, the clocks, and what was skipped", theme.Soft
		if i < 0 {
			text, style = "What happened", theme.Ink
		} else if i < len(f.all) {
			m := f.all[i].Now()
			text, style = s.Alias.In(human.Clip(m.Label(), 2*w)), theme.Ink
			c.Right(numberW+1, y, theme.Soft, human.Thousands(i+1))
			if m.State() == catalog.FindingProblem {
				c.Rune(numberW+2, y, theme.Bad, theme.Failed)
			}
		}
		end := w - 1
		if more := len(f.all) - i - 1; y == h-1 && more > 0 {
			end = c.Right(end, y, theme.Soft, human.Thousands(more)+" more") - 2
		}
		c.Cut(numberW+4, y, end-numberW-4, style, grid.Clean(text))
		if f.list.Top+y == f.list.At {
			pane.MarkRow(c, y)
		}
	}
}
