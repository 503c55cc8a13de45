package periods

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
)

// TableLine is a line of the table as every view shows it: a period, or else the events of one moment.
type TableLine struct {
	Period *Period
	Events []Event
	More   int // events from here up to the next period that have no room
	Faults int // those of them that are faults

	rank int // lines with a lower one keep their place first
}

// Lines returns the periods that are not idle, with the events between them. Events that lie within a period follow it.
// Between two periods, there are at most some lines of events. It keeps those that matter most, and faults first.
func (t *Table) Lines(between int) (all []TableLine) {
	rest := Folded(t.Events)
	var vital map[int]EventKind
	if t.KeepsLosses {
		vital = t.VitalKinds()
	}
	until := func(end sm.Time) {
		n := slices.IndexFunc(rest, func(e Event) bool { return e.At > end && !looksSame(e.At, end) })
		if n < 0 {
			n = len(rest)
		}
		all = append(all, t.eventLines(rest[:n], vital, between, end)...)
		rest = rest[n:]
	}

	for i := range t.Periods {
		if p := &t.Periods[i]; !p.IsIdle() {
			until(p.From)
			all = append(all, TableLine{Period: p})
		}
	}
	until(timeMax)
	return all
}

// VitalKinds returns the kinds of the events that take a node or writes away, and of the first leader after each crash, by position.
func (t *Table) VitalKinds() map[int]EventKind {
	all := map[int]EventKind{}
	hasCrashed := false
	for i := range t.Events {
		switch e := &t.Events[i]; {
		case e.Kind == Crash:
			all[e.Position] = e.Kind
			hasCrashed = true
		case e.Kind == Leader && hasCrashed:
			all[e.Position] = e.Kind
			hasCrashed = false
		case e.Kind == Truncation, e.Kind == Restore:
			all[e.Position] = e.Kind
		}
	}
	return all
}

// looksSame reports whether the table prints two times alike. Fitting asks that for each event many times, so it rarely formats them.
func looksSame(a, b sm.Time) bool {
	const lastDigit = 1e6
	return a == b || max(a-b, b-a) <= lastDigit && Seconds(a) == Seconds(b)
}

// worstFirst is the order in which events keep their place.
var worstFirst = []EventKind{Violation, Restore, Deadlock, Crash, Command, StepDown, Failure, Leader, Stop, Members, Install, Start, Truncation, Unrecorded}

// eventLines puts events into at most some lines. Those of the same millisecond share one.
// Faults and requests keep their place first, because the rest follows from them. Next come the events at the border with the next period.
func (t *Table) eventLines(events []Event, vital map[int]EventKind, most int, border sm.Time) (all []TableLine) {
	const perLine = 3
	for _, e := range events {
		last := len(all) - 1
		if last >= 0 && looksSame(all[last].At(), e.At) && len(all[last].Events) < perLine {
			all[last].Events = append(all[last].Events, e)
		} else {
			all = append(all, TableLine{Events: []Event{e}})
		}
	}
	isVital := func(l TableLine) bool {
		return slices.ContainsFunc(l.Events, func(e Event) bool { return vital[e.Position] == e.Kind })
	}
	mayGo := func(l TableLine) bool { return !isVital(l) && (!t.KeepsFaults || l.faults() == 0 && !l.asks()) }
	most = max(1, most, len(slices.DeleteFunc(slices.Clone(all), mayGo)))
	if len(all) <= most {
		return all
	}

	rank := func(l TableLine) int {
		if isVital(l) {
			return -3
		}
		if l.faults() > 0 {
			return -2
		}
		if l.asks() {
			return -1
		}
		if looksSame(l.At(), border) && !l.has(Violation) && !l.has(Restore) {
			return slices.Index(worstFirst, Deadlock)
		}
		worst := slices.MinFunc(l.Events, func(a, b Event) int { return slices.Index(worstFirst, a.Kind) - slices.Index(worstFirst, b.Kind) })
		return slices.Index(worstFirst, worst.Kind)
	}
	if len(t.Omitted) > 0 && border != timeMax { // the fault of an omitted period would seem to explain the next one
		slices.Reverse(all)
	}
	for i := range all {
		all[i].rank = rank(all[i])
	}
	slices.SortStableFunc(all, func(a, b TableLine) int { return a.rank - b.rank })
	kept, hidden := all[:most], all[most:]
	slices.SortStableFunc(kept, func(a, b TableLine) int { return cmp.Compare(a.Events[0].Position, b.Events[0].Position) })
	for _, l := range hidden {
		kept[most-1].More += len(l.Events)
		kept[most-1].Faults += l.faults()
	}
	return kept
}

func (l TableLine) asks() bool {
	return slices.ContainsFunc(l.Events, func(e Event) bool { return e.Effect == Asks })
}

func (l TableLine) faults() (n int) {
	for _, e := range l.Events {
		if e.IsFault() {
			n++
		}
	}
	return n
}

// At returns the time of a line of events.
func (l TableLine) At() sm.Time { return l.Events[0].At }

func (l TableLine) has(kind EventKind) bool {
	return slices.ContainsFunc(l.Events, func(e Event) bool { return e.Kind == kind })
}

// When returns that in seconds.
func (l TableLine) When() string { return Seconds(l.At()) }

// Text words a line of events.
func (l TableLine) Text() string {
	var all []string
	for _, e := range l.Events {
		all = append(all, e.String())
	}

	var hidden []string
	if l.Faults > 0 {
		hidden = append(hidden, "+"+human.Count(l.Faults, "fault"))
	}
	if l.More > l.Faults {
		hidden = append(hidden, "+"+human.Count(l.More-l.Faults, "other event"))
	}
	return strings.Join(all, "; ") + narrate.Around(" (", strings.Join(hidden, ", "), ")")
}

// Column is a column of the table.
type Column struct {
	Header string
	Of     func(PeriodCells) string
	IsText bool // else it is aligned to the right
}

// WaitedFor introduces PeriodCells.Waits.
const WaitedFor = "waited for"

// Columns returns the columns that have something to say. The first one is the time, and the last one has the Remarks.
func (t *Table) Columns() []Column {
	has := func(test func(p *Period) bool) bool {
		return slices.ContainsFunc(t.Periods, func(p Period) bool { return test(&p) })
	}
	all := []Column{
		{Header: "when (s)", Of: func(c PeriodCells) string { return c.When }},
		{Header: "ok", Of: func(c PeriodCells) string { return c.OK }},
		{Header: "failed", Of: func(c PeriodCells) string { return c.Failed }},
	}
	if has(func(p *Period) bool { return p.LostLater > 0 }) {
		all = append(all, Column{Header: "lost later", Of: func(c PeriodCells) string { return c.LostLater }})
	}
	if has(func(p *Period) bool { return p.Retried > 0 }) {
		all = append(all, Column{Header: "retried", Of: func(c PeriodCells) string { return c.Retried }})
	}
	if has(func(p *Period) bool { return p.Reads+p.FailedReads > 0 }) {
		all = append(all, Column{Header: "reads", Of: func(c PeriodCells) string { return c.Reads }})
	}
	if !t.hasFew {
		all = append(all, Column{Header: "median", Of: func(c PeriodCells) string { return c.Median }})
		all = append(all, Column{Header: "in flight", Of: func(c PeriodCells) string { return c.InFlight }})
	}
	if has(func(p *Period) bool { return !p.IsIdle() && p.Lags() }) {
		all = append(all, Column{Header: "behind", Of: func(c PeriodCells) string { return c.Behind }})
	}

	remarks := Column{Of: PeriodCells.Remarks, IsText: true}
	if t.HasCauses && has(func(p *Period) bool { return p.Slow }) {
		remarks.Header = "writes " + WaitedFor
	}
	return append(all, remarks)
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

// Text returns the table as plain text, with at most some lines of events between two periods. It is empty if it has no line.
func (t *Table) Text(between int) string { return t.TextIn(math.MaxInt, between) }

// TextIn is Text for a width. Events are wrapped, and remarks that have no room in their row come below it.
func (t *Table) TextIn(width, between int) string {
	lines := t.Lines(between)
	if len(lines) == 0 {
		return ""
	}

	columns := t.Columns()
	if !slices.ContainsFunc(lines, func(l TableLine) bool { return l.Period != nil }) {
		columns = columns[:1]
	}
	var grid human.Table
	var header []string
	for _, c := range columns {
		header = append(header, c.Header)
		grid.Right = append(grid.Right, !c.IsText)
	}

	grid.Measure(header...)
	rows := make([][]string, len(lines))
	for i, l := range lines {
		rows[i] = t.rowOf(l, columns)
		grid.Measure(rows[i]...)
	}

	label := func(when string) string { return strings.TrimSuffix(grid.Line(when), "\n") + "  " }
	margin := strings.Repeat(" ", utf8.RuneCountInString(label(header[0])))
	last := len(columns) - 1
	fits := func(row []string) bool { return utf8.RuneCountInString(grid.Line(row...))-1 <= width }
	hasHeading := fits(header)
	if !hasHeading {
		header = header[:last]
	}

	text := grid.Line(header...)
	for i, l := range lines {
		switch row := rows[i]; {
		case l.Period == nil:
			text += human.Hang(label(l.When()), l.Text(), width)
		case row[last] == "" || hasHeading && fits(row):
			text += grid.Line(row...)
		default:
			cells := t.CellsOf(l.Period)
			cells.Waits = narrate.Around("waited for ", cells.Waits, "")
			text += grid.Line(row[:last]...) + human.Indent(margin, cells.Remarks(), width)
		}
	}
	if len(t.Omitted) > 0 {
		text += human.Indent("", t.OmittedText(), width)
	}
	return text
}

// rowOf returns the cells of a line. A line of events only has its time.
func (t *Table) rowOf(l TableLine, columns []Column) (row []string) {
	if l.Period == nil {
		return []string{l.When()}
	}

	cells := t.CellsOf(l.Period)
	for _, c := range columns {
		row = append(row, c.Of(cells))
	}
	return row
}
