package pane

import (
	"cmp"
	"strconv"
	"time"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// TimelineBar shows who led when, what failed, and what the user did. The zero value is ready.
type TimelineBar struct {
	Outcome    *TimelineMarks // replaces the marks of the outline, as far as it reaches; may be nil
	IsTimeless bool           // the screen is about no moment, so no part of the run is still to come
	RowTime    *sm.Time       // what a timeless screen marks in place of the moment; may be nil

	run   *replay.Timeline
	short *overview.Outline // of run
	long  *overview.Outline // takes the place of both; may be nil
	left  int               // the first column of the line
	scale overview.Scale    // of the last drawing, which is what clicks are about
	marks []*TimelineMark   // by column; nil without an Outcome
	named []namedMark       // those that are about another node than the leader
}

// start is the label at the left end.
const start = " 0 s "

// Draw draws the row.
func (p *TimelineBar) Draw(c grid.Canvas, s *Scene) {
	w, _ := c.Size()
	begin, end := start, TimelineEnd(s.End)
	if r := s.Range; r.IsSet() {
		begin = " " + human.Rounded(r.From, 3) + " "
		end = human.Rounded(r.To, 3) + " of " + end
	}
	p.draw(c, s, len(begin), w-len(begin)-grid.Width(end)-2, begin, end)
}

// DrawDated draws the row of a run that is derived from server logs. Its line begins at column x, and its ends have times of day.
func (p *TimelineBar) DrawDated(c grid.Canvas, s *Scene, x, width int) {
	calendar := s.End.Timeline().Calendar()
	start := calendar.Rough(0) + " "
	p.draw(c, s, x, width, start, calendar.Rough(s.End.Now()))
	if note := "not to scale"; len(note)+len(start)+2 <= x { // with times of day, people expect an even axis
		c.Text(1, 0, theme.Soft, note)
	}
}

func (p *TimelineBar) draw(c grid.Canvas, s *Scene, left, width int, start, end string) {
	c.Clear()
	if t := s.End.Timeline(); s.Outline != nil {
		p.run, p.short = nil, nil
	} else if p.run != t {
		p.run, p.short = t, new(overview.Outline)
	}
	p.long, p.left, p.scale = s.Outline, left, overview.Scale{Run: s.End, Width: width, From: s.Range.From, To: s.Range.To}
	if p.scale.Width <= 0 {
		return
	}
	c.Right(left, 0, theme.Soft, start)
	c.Text(p.left+p.scale.Width+1, 0, theme.Soft, end)
	line := c.Sub(grid.Rect{X: p.left, W: p.scale.Width, H: 1})
	outline := cmp.Or(p.long, p.short)
	cells, now := outline.Cells(p.scale), p.scale.Column(s.View)
	bright := now
	if p.IsTimeless {
		bright = width
	}

	rowColumn := -1
	if p.RowTime != nil {
		rowColumn = p.columnAt(*p.RowTime)
	}

	outlined := p.spreadOutcome(s, rowColumn)
	p.named = p.named[:0]
	for x, cell := range cells {
		style, sign := lineOf(cell)
		if x > bright {
			style = theme.Line
		}
		line.Rune(x, 0, style, sign)

		switch m, ok := p.markAt(outline, x, outlined); {
		case !ok:
		case isOnOthersLine(cells, x, m.Node):
			name := nameNextTo(shortName(s.Alias, leaderAt(cells, x), width), shortName(s.Alias, m.Node, width))
			p.named = append(p.named, namedMark{TimelineMark: m, name: name, column: x})
		default:
			line.Rune(x, 0, m.Style, m.Sign)
		}
	}

	if s.Fork.Timeline() != nil && s.Range.Has(s.Fork.Now()) { // just before the first thing that happened in the branch
		line.Rune(max(0, p.column(s.Fork)-1), 0, theme.Strong, theme.Fork)
	}
	for _, n := range s.Notes {
		if isLoaded := n.Seq <= s.End.Seq(); isLoaded && s.Range.Has(n.At) {
			line.Rune(p.column(n.In(s.End)), 0, theme.Strong, theme.Note)
		}
	}
	if !p.IsTimeless {
		line.Rune(now, 0, theme.Strong, signOfMoment(s))
	} else if rowColumn >= 0 {
		line.Rune(rowColumn, 0, theme.Strong, theme.Now)
	}
	p.drawNames(line, cells, bright, s.Alias)
	p.drawNamedMarks(line, cells)
}

// markAt returns the mark of a column. The outline only has those from the column outlined on.
func (p *TimelineBar) markAt(outline *overview.Outline, x, outlined int) (m TimelineMark, ok bool) {
	if x < len(p.marks) && p.marks[x] != nil {
		return *p.marks[x], true
	}
	incident, ok := outline.Marked(x)
	if !ok || x < outlined {
		return m, false
	}

	m.Style, m.Sign = signOf(incident.Mark)
	m.Node = incident.Node
	return m, true
}

// spreadOutcome sets the marks beside a taken column, which may be -1. It returns the column from which on the outcome knows nothing.
func (p *TimelineBar) spreadOutcome(s *Scene, taken int) (unknown int) {
	p.marks = nil
	if p.Outcome == nil {
		return 0
	}

	p.marks = p.Outcome.spread(s.Range, p.IsTimeless, p.scale.Width, taken, p.columnAt)
	if p.Outcome.Until >= cmp.Or(s.Range.To, s.End.Now()) {
		return p.scale.Width
	}
	return p.columnAt(p.Outcome.Until)
}

// signOfMoment points to the moment if that is outside the range.
func signOfMoment(s *Scene) rune {
	switch now := s.View.Now(); {
	case s.Range.Has(now):
		return theme.Now
	case now < s.Range.From:
		return theme.Back
	}
	return theme.Head
}

// columnAt returns the column of a time.
func (p *TimelineBar) columnAt(at sm.Time) int {
	if p.long != nil {
		return p.long.Column(p.scale, at)
	}
	return p.scale.Column(p.run.AtTime(at).Later(at))
}

// column returns the column of a view, whose timeline may lack the events around it.
func (p *TimelineBar) column(v replay.View) int {
	if p.long != nil && v.Events() < v.Timeline().FirstEvent() {
		return p.long.Column(p.scale, v.Now())
	}
	return p.scale.Column(v)
}

// signOf returns the sign of a mark.
func signOf(mark overview.Mark) (grid.Style, rune) {
	switch mark {
	case overview.MarkFault:
		return theme.Strong, theme.Fault
	case overview.MarkSlow:
		return theme.Spike, theme.Slow
	case overview.MarkTruncation:
		return theme.Bad, theme.Removed
	case overview.MarkStepDown:
		return theme.Strong, theme.Resigned
	}
	return theme.Bad, theme.Failed
}

// lineOf shows whether a node led in a column.
func lineOf(cell overview.Cell) (grid.Style, rune) {
	if cell.Leader == "" {
		return theme.Line, theme.Waiting
	}
	return theme.Term(cell.Term), theme.Led
}

// shortName returns a node's name for a line of some width.
func shortName(alias *Aliases, node string, width int) string {
	return grid.Clean(human.Clip(alias.Of(node), width))
}

// drawNames names each leader just before its leadership begins. Without room there, the name moves
// right, as long as a part of that leadership follows it.
func (p *TimelineBar) drawNames(c grid.Canvas, cells []overview.Cell, now int, alias *Aliases) {
	free := 0 // the first column after the last name and the line that follows it
	for begin, end := 0, 0; begin < len(cells); begin = end {
		cell := cells[begin]
		for end < len(cells) && cells[end].Leader == cell.Leader && cells[end].Term == cell.Term {
			end++
		}
		if cell.Leader == "" {
			continue
		}
		name := shortName(alias, cell.Leader, len(cells)) + " "
		w := grid.Width(name)
		from := max(free, begin-w)
		if early := p.namedFrom(begin, end) - w; early >= free && c.HasOnly(early, 0, begin-early, theme.Waiting) {
			from = early
		}
		for from+w < end && !c.HasOnly(from, 0, w, theme.Led, theme.Waiting) {
			from++
		}
		if from+w >= end {
			continue
		}
		style := theme.Term(cell.Term) | grid.Strong
		if from > now {
			style = theme.Soft
		}
		c.Text(from, 0, style, name)
		free = from + w + 1
	}
}

// Click goes to the moment at a column. A column of a long run can be minutes wide, so there it goes to what the column is marked for.
func (p *TimelineBar) Click(x int) Action {
	switch x = p.markedColumn(x - p.left); {
	case p.scale.Width <= 0:
		return nil
	case p.scale.To > 0:
		return GoToTime{At: p.scale.TimeAt(x)}
	case p.long == nil:
		return GoTo{Events: p.scale.At(x).Events()}
	case 0 <= x && x < len(p.marks) && p.marks[x] != nil:
		return GoToPlace{p.marks[x].Place}
	}
	switch incident, marked := p.long.Marked(x); {
	case marked:
		return GoToIncident{Incident: incident}
	case x <= 0:
		return GoTo{}
	case x >= p.scale.Width-1:
		return GoTo{Events: p.scale.Run.Events()}
	}
	return GoToTime{At: p.long.Time(p.scale, x)}
}

// TimelineEnd returns the time at the right end of the line, with three digits: 683 µs, 510 ms, 3.32 s, 12.4 s.
func TimelineEnd(last replay.View) string {
	d := time.Duration(max(0, last.Now()))
	if d > 0 && d < time.Millisecond {
		return human.Duration(last.Now())
	}
	if d > 0 && d < time.Second {
		return strconv.FormatInt(d.Milliseconds(), 10) + " ms"
	}
	decimals := 0
	for _, limit := range []time.Duration{100 * time.Second, 10 * time.Second} {
		if d < limit && d > 0 {
			decimals++
		}
	}
	return human.Rounded(sm.Time(d), decimals)
}
