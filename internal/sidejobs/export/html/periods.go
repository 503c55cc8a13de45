package html

import (
	"context"
	"slices"
	"strconv"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/periods"
	"raftscope/replay/window"
	"raftscope/sm"
)

// periodTable is the table of periods, as "raftscope slow" prints it.
type periodTable struct {
	Header []periodCell // empty if there are only events
	Unit   string       // of the times, if no header has it
	Rows   []periodRow
	Notes  []string
}

// periodRow is a period, or the events of a moment.
type periodRow struct {
	ID     string // empty unless the overview links to it
	When   string
	Cells  []periodCell // of a period
	Events string
	Class  string // slow, failing or empty
}

type periodCell struct {
	Text   string
	IsText bool // else it is a figure
}

// tables gives a page its table, and the whole one if that is longer. It returns the pins that link to the rows.
func (b *pageBuilder) tables(c *pageContent, whole *periods.Table) []overviewPin {
	if b.t.Derived() {
		return b.loggedTable(c)
	}

	lines := whole.Lines(len(whole.Events))
	c.Periods = periodTableOf(whole, lines)
	var pins []overviewPin
	for i, l := range lines {
		if p := l.Period; p != nil && p.Failed > 0 {
			pins = append(pins, b.pin(c.Periods, i, p.FirstFailed.Position, markBad, whole.Sentence(p)))
		}
		for _, e := range l.Events {
			if mark := markOfEvent(e); mark != markNone {
				pins = append(pins, b.pin(c.Periods, i, e.Position, mark, e.String()))
			}
		}
	}

	if len(lines) > tableLines {
		short, between := whole.Fitted(tableLines)
		c.AllPeriods = c.Periods
		c.Periods = periodTableOf(&short, short.Lines(between))
	}
	return pins
}

// loggedTable is tables for server logs. They have no periods, so the rows are their notable events.
func (b *pageBuilder) loggedTable(c *pageContent) (pins []overviewPin) {
	const rowsMax = 400
	t := new(periodTable)
	for i := b.t.NextNotable(b.from-1, 1); i >= 0 && i < b.v.Events(); i = b.t.NextNotable(i, 1) {
		if len(t.Rows) == rowsMax {
			t.Notes = []string{"The table lacks the later events. To see them, use --from."}
			break
		}

		e := b.t.Event(i)
		text := narrate.Notable(b.t, i)
		t.Rows = append(t.Rows, periodRow{When: b.moment(e.At), Events: clean(text)})
		if e.Type == sm.Failed {
			pins = append(pins, b.pin(t, len(t.Rows)-1, i, markBad, text))
		}
	}

	if len(t.Rows) > tableLines {
		c.AllPeriods = t
	} else if len(t.Rows) > 0 {
		c.Periods = t
	}
	return pins
}

// pin returns the pin for an event, and gives its row an ID.
func (b *pageBuilder) pin(t *periodTable, row, event int, m signClass, text string) overviewPin {
	t.Rows[row].ID = "row" + strconv.Itoa(row)
	return overviewPin{Row: t.Rows[row].ID, Mark: m, Text: clean(text), event: event}
}

// locate gives pins the times and the nodes of their events. It fails like window.EventAt.
func (b *pageBuilder) locate(ctx context.Context, pins []overviewPin) error {
	for i := range pins {
		p := &pins[i]
		e, err := window.EventAt(ctx, b.t, p.event)
		if err != nil {
			return err
		}
		p.At, p.time, p.node = b.moment(e.At), e.At, e.Node
	}
	return nil
}

func markOfEvent(e periods.Event) signClass {
	switch e.Kind {
	case periods.Crash, periods.Deadlock, periods.Failure, periods.Violation:
		return markBad
	case periods.Truncation:
		return markRemoved
	case periods.Install, periods.Restore:
		return markWarning
	}
	if e.IsFault() {
		return markFault
	}
	return markNone
}

// periodTableOf returns a row for each line of a table, or nil if there is none.
func periodTableOf(table *periods.Table, lines []periods.TableLine) *periodTable {
	if len(lines) == 0 {
		return nil
	}

	t := new(periodTable)
	columns := table.Columns()
	if slices.ContainsFunc(lines, func(l periods.TableLine) bool { return l.Period != nil }) {
		for _, c := range columns {
			t.Header = append(t.Header, periodCell{c.Header, c.IsText})
		}
	} else {
		t.Unit = " s"
	}

	for _, l := range lines {
		if l.Period == nil {
			t.Rows = append(t.Rows, periodRow{When: l.When(), Events: clean(l.Text())})
			continue
		}
		cells := table.CellsOf(l.Period)
		row := periodRow{When: cells.When, Class: classOf(l.Period)}
		for _, c := range columns[1:] {
			row.Cells = append(row.Cells, periodCell{clean(c.Of(cells)), c.IsText})
		}
		t.Rows = append(t.Rows, row)
	}

	t.Notes = cleanAll(table.Notes())
	if len(table.Omitted) > 0 {
		t.Notes = append(t.Notes, table.OmittedText())
	}
	return t
}

// EventColumns returns how many columns the text of a row of events spans.
func (t *periodTable) EventColumns() int { return max(1, len(t.Header)-1) }

func classOf(p *periods.Period) string {
	switch {
	case p.Failed > 0:
		return "failing"
	case p.Slow:
		return "slow"
	}
	return ""
}
