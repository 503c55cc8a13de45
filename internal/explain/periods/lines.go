package periods

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/sm"
)

// Line is a line of the table as every view shows it: a period, or else the events of one moment.
type Line struct {
	Period *Period
	Events []Event
	More   int // events from here up to the next period that have no room
}

// Lines returns the periods that are not idle, with the events between them. Events that lie within a period follow it.
// Between two periods, there are at most some lines of events. It keeps those that matter most.
func (t *Table) Lines(between int) (all []Line) {
	rest := t.Events
	until := func(end sm.Time) {
		n := slices.IndexFunc(rest, func(e Event) bool { return e.At > end && Seconds(e.At) != Seconds(end) })
		if n < 0 {
			n = len(rest)
		}
		all = append(all, eventLines(rest[:n], between, end)...)
		rest = rest[n:]
	}

	for i := range t.Periods {
		if p := &t.Periods[i]; !p.IsIdle() {
			until(p.From)
			all = append(all, Line{Period: p})
		}
	}
	until(timeMax)
	return all
}

// worstFirst is the order in which events keep their place.
var worstFirst = []Kind{Violation, Restore, Deadlock, Crash, Command, StepDown, Leader, Stop, Members, Install, Start, Truncation, Unrecorded}

// eventLines puts events into at most some lines. Those of the same millisecond share one.
// Those at the border with the next period keep their place first, because they usually explain it.
func eventLines(events []Event, most int, border sm.Time) (all []Line) {
	const perLine = 3
	for _, e := range events {
		last := len(all) - 1
		if last >= 0 && Seconds(all[last].At()) == Seconds(e.At) && len(all[last].Events) < perLine {
			all[last].Events = append(all[last].Events, e)
		} else {
			all = append(all, Line{Events: []Event{e}})
		}
	}
	if len(all) <= most {
		return all
	}

	rank := func(l Line) int {
		if Seconds(l.At()) == Seconds(border) && !l.has(Violation) && !l.has(Restore) {
			return slices.Index(worstFirst, Deadlock)
		}
		worst := slices.MinFunc(l.Events, func(a, b Event) int { return slices.Index(worstFirst, a.Kind) - slices.Index(worstFirst, b.Kind) })
		return slices.Index(worstFirst, worst.Kind)
	}
	slices.SortStableFunc(all, func(a, b Line) int { return rank(a) - rank(b) })
	more := 0
	for _, l := range all[max(1, most):] {
		more += len(l.Events)
	}
	all = all[:max(1, most)]
	slices.SortStableFunc(all, func(a, b Line) int { return cmp.Compare(a.At(), b.At()) })
	all[len(all)-1].More = more
	return all
}

// At returns the time of a line of events.
func (l Line) At() sm.Time { return l.Events[0].At }

func (l Line) has(kind Kind) bool {
	return slices.ContainsFunc(l.Events, func(e Event) bool { return e.Kind == kind })
}

// When returns that in seconds.
func (l Line) When() string { return Seconds(l.At()) }

// Text words a line of events.
func (l Line) Text() string {
	var all []string
	for _, e := range l.Events {
		all = append(all, e.String())
	}
	text := strings.Join(all, "; ")
	if l.More > 0 {
		text += " (+" + human.Count(l.More, "other event") + ")"
	}
	return text
}

// Column is a column of the table.
type Column struct {
	Header string
	Of     func(Cells) string
	IsText bool // else it is aligned to the right
}

// Columns returns the columns that have something to say. The first one is the time, and the last one has the Remarks.
func (t *Table) Columns() []Column {
	has := func(test func(p *Period) bool) bool {
		return slices.ContainsFunc(t.Periods, func(p Period) bool { return test(&p) })
	}
	all := []Column{
		{Header: "when (s)", Of: func(c Cells) string { return c.When }},
		{Header: "ok", Of: func(c Cells) string { return c.OK }},
		{Header: "failed", Of: func(c Cells) string { return c.Failed }},
	}
	if has(func(p *Period) bool { return p.Retried > 0 }) {
		all = append(all, Column{Header: "retried", Of: func(c Cells) string { return c.Retried }})
	}
	if has(func(p *Period) bool { return p.Reads+p.FailedReads > 0 }) {
		all = append(all, Column{Header: "reads", Of: func(c Cells) string { return c.Reads }})
	}
	all = append(all, Column{Header: "median", Of: func(c Cells) string { return c.Median }})
	all = append(all, Column{Header: "in flight", Of: func(c Cells) string { return c.InFlight }})
	if has(func(p *Period) bool { return !p.IsIdle() && p.Lags() }) {
		all = append(all, Column{Header: "behind", Of: func(c Cells) string { return c.Behind }})
	}

	remarks := Column{Of: Cells.Remarks, IsText: true}
	if t.HasCauses && has(func(p *Period) bool { return p.Slow }) {
		remarks.Header = "writes waited for"
	}
	return append(all, remarks)
}

// Text returns the table as plain text, with at most some lines of events between two periods. It is empty if it has no line.
func (t *Table) Text(between int) string {
	lines, columns := t.Lines(between), t.Columns()
	if len(lines) == 0 {
		return ""
	}

	var grid human.Table
	var header []string
	for _, c := range columns {
		header = append(header, c.Header)
		grid.Right = append(grid.Right, !c.IsText)
	}
	width := len(header[0])
	for _, l := range lines {
		if l.Period != nil {
			width = max(width, len([]rune(t.CellsOf(l.Period).When)))
		} else {
			width = max(width, len(l.When()))
		}
	}
	header[0] = strings.Repeat(" ", width-len(header[0])) + header[0]
	if !slices.ContainsFunc(lines, func(l Line) bool { return l.Period != nil }) {
		header = header[:1]
	}

	grid.Add(header...)
	for _, l := range lines {
		if l.Period == nil {
			grid.AddLine(strings.Repeat(" ", width-len(l.When())) + l.When() + "  " + l.Text())
			continue
		}
		cells := t.CellsOf(l.Period)
		var row []string
		for _, c := range columns {
			row = append(row, c.Of(cells))
		}
		grid.Add(row...)
	}
	return grid.String()
}

// Notes returns sentences on what the table leaves to the reader.
func (t *Table) Notes() (all []string) {
	if t.Zero != "" {
		all = append(all, "0 s is "+human.Clean(t.Zero)+" UTC.")
	}
	if t.Unlisted > 0 {
		all = append(all, "The table lacks the last "+human.Count(t.Unlisted, "event")+". To see them, use --from.")
	}
	return all
}
