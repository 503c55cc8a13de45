package times

import (
	"cmp"
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// barsMin is the least height at which bars explain anything.
const barsMin = 4

// drawBars draws what explains the row under the cursor, if there is room. Without a histogram, their title has the p99.
func (p *Pane) drawBars(c grid.Canvas, s *pane.Scene, hasHistogram bool) {
	w, h := c.Size()
	if h < barsMin {
		return
	}
	t := p.bars(s, w > moreEnd)
	if p.showsAverage() && !hasHistogram && len(p.summary.Histogram) > 0 {
		t.period += ", p99 " + human.Duration(p.summary.P99)
		if p.summary.Rough {
			t.period += " ±1%"
		}
	}
	t.fold(h)
	t.draw(c, min(numberEnd, w-1))
}

// showsAverage reports whether the bars are those of an average write.
func (p *Pane) showsAverage() bool { return p.opened == nil && p.isEven() && p.summary.OK > 0 }

// latencyTable has the parts of an average write and, next to them, those of one write: the selected one, or
// else the subject. Without an average, it only has that write, or the waits of the selected period.
type latencyTable struct {
	title  string // of the first column of numbers
	more   string // of the second one; empty if there is none
	period string // of the average
	rows   []latencyRow
	mixed  bool // the first column is the average of several writes
	short  bool // there is no room for the total, which the headline says too
}

// latencyRow is a part of a write's time, in both columns.
type latencyRow struct {
	name       string
	latencyKey // not in a joined run
	class      latency.ResourceClass
	took       [2]sm.Time
	folded     bool // it is the sum of several parts
}

// latencyKey is what the stretches in a row have in common.
type latencyKey struct {
	stage    latency.WriteStage
	resource latency.Resource
	own      bool
}

// labelMax is how many characters of that write's command are above its column.
const labelMax = 14

// barCellsMin is what long names leave for the longest bar.
const barCellsMin = 3

// usualRows is room for the parts of two writes, so that a frame does not grow the table.
const usualRows = 16

// bars reads the table. If wide is not set, there is only room for one column.
func (p *Pane) bars(s *pane.Scene, wide bool) latencyTable {
	t := latencyTable{rows: make([]latencyRow, 0, usualRows)}
	if period := p.period(); period != nil && !p.isEven() {
		t.title = "sum of the waits"
		t.period = ", " + p.table.CellsOf(period).When + " s"
		t.mixed = true
		t.addWaits(period.Waits, s.Alias, 0)
		return t
	}
	if p.opened != nil && len(p.writes()) == 0 {
		return t
	}

	joined := s.View.Timeline().Joined()
	column := 0
	if p.showsAverage() {
		t.title, t.mixed = "on average", p.summary.OK > 1
		t.period = ", " + p.summary.Period()
		if joined {
			t.addWaits(p.summary.Waits, s.Alias, column)
		} else {
			t.add(p.summary.Path, s.Alias, column)
		}
		column++
	}
	if wide || column == 0 {
		if w, ok := p.single(s); ok {
			label := human.Clip(grid.Clean(cmp.Or(w.Command, w.Name)), labelMax)
			if t.more = label; column == 0 {
				t.title, t.more = label, ""
			}
			switch {
			case joined:
				t.addWaits(w.Waits, s.Alias, column)
			case column == 0:
				for _, sum := range latency.Totals(latency.Renamed(w.Path, s.Alias.Of)) {
					t.rows = append(t.rows, latencyRow{name: sum.Name, class: sum.Class, took: [2]sm.Time{sum.Took}})
				}
			default: // it is compared with the average, stage by stage
				t.add(w.Path, s.Alias, column)
			}
		}
	}
	slices.SortStableFunc(t.rows, func(a, b latencyRow) int { return cmp.Compare(a.stage, b.stage) })
	return t
}

// single returns what the table needs of its one write.
func (p *Pane) single(s *pane.Scene) (w latency.WriteRow, ok bool) {
	v := s.Covered()
	for _, id := range [...]sm.ID{s.Selected, s.Subject} {
		if i := p.place(id); i >= 0 { // it may not be loaded
			return p.writes()[i].WriteRow, true
		}
		if m := v.Machine(id); pane.IsWrite(m) {
			if w.Command, w.Name = m.Command(), m.Name(); v.Timeline().Joined() {
				w.Waits = latency.Waits(v, m.Machine)
			} else {
				w.Path = latency.CallPath(v, m.Machine)
			}
			return w, true
		}
	}
	return w, false
}

// add puts a path into a column of the table. If a stretch belongs to different nodes in the two
// columns, its name has none.
func (t *latencyTable) add(path []latency.PathStretch, alias *pane.Aliases, column int) {
	for _, s := range path {
		of := latencyKey{s.Stage, s.Cause.Resource, s.Own}
		s.Node, s.Cause, s.Held = alias.Of(s.Node), s.Cause.Renamed(alias.Of), false
		name := s.Name()
		i := slices.IndexFunc(t.rows, func(r latencyRow) bool { return r.latencyKey == of })
		if i < 0 {
			i = len(t.rows)
			t.rows = append(t.rows, latencyRow{name: name, latencyKey: of, class: s.Class()})
		}
		if t.rows[i].name != name {
			s.Node, s.Cause = "", latency.Cause{Resource: s.Cause.Resource}
			t.rows[i].name = s.Name()
		}
		t.rows[i].took[column] += s.Took
	}
}

// addWaits is add for real servers. Their writes have many short stretches, so a row is a cause.
func (t *latencyTable) addWaits(waits []latency.CauseWait, alias *pane.Aliases, column int) {
	for _, w := range waits {
		w.Cause = w.Renamed(alias.Of)
		name := w.Name()
		i := slices.IndexFunc(t.rows, func(r latencyRow) bool { return r.name == name })
		if i < 0 {
			i = len(t.rows)
			t.rows = append(t.rows, latencyRow{name: name, class: w.Class()})
		}
		t.rows[i].took[column] += w.Took
	}
}

// fold adds up the shortest parts until the table fits into that many rows, with its header.
func (t *latencyTable) fold(height int) {
	if len(t.rows)+2 <= height {
		return
	}
	t.short = true
	room := max(1, height-1)
	if len(t.rows) <= room {
		return
	}
	var all [2]sm.Time
	for _, r := range t.rows {
		all[0], all[1] = all[0]+r.took[0], all[1]+r.took[1]
	}
	share := func(r latencyRow) float64 { // of the column in which the part matters most
		return max(float64(r.took[0])/float64(max(1, all[0])), float64(r.took[1])/float64(max(1, all[1])))
	}
	other := latencyRow{name: "other parts", folded: true}
	for len(t.rows) >= room && len(t.rows) > 0 {
		i := 0
		for k, r := range t.rows {
			if share(r) < share(t.rows[i]) {
				i = k
			}
		}
		other.took[0] += t.rows[i].took[0]
		other.took[1] += t.rows[i].took[1]
		t.rows = slices.Delete(t.rows, i, i+1)
	}
	t.rows = append(t.rows, other)
}

// ofOneWrite is like Unit.Column, but each part has the digits that it has in the list and in the tree, even if they then do not add up.
func ofOneWrite(unit human.Unit, parts []sm.Time) (texts []string, sum string) {
	texts = make([]string, len(parts))
	for i, took := range parts {
		if took == 0 { // it is only a part of the other column
			continue
		}
		if text := unit.Text(took); strings.Trim(text, "0.") != "" {
			texts[i] = text
		}
	}
	return texts, unit.Text(total(parts))
}

// draw draws the table, with numbers that end before column end, and returns its height. It leaves
// out parts that would print as zero.
func (t *latencyTable) draw(c grid.Canvas, end int) int {
	if len(t.rows) == 0 {
		return 0
	}
	took := [2][]sm.Time{make([]sm.Time, 0, len(t.rows)), make([]sm.Time, 0, len(t.rows))}
	for _, r := range t.rows {
		took[0], took[1] = append(took[0], r.took[0]), append(took[1], r.took[1])
	}
	unit := human.UnitOf(total(took[0]))
	column := ofOneWrite
	if t.mixed {
		column = human.Unit.Column
	}
	numbers, sum := column(unit, took[0])
	more, moreSum := ofOneWrite(unit, took[1])
	if t.more == "" {
		more, moreSum = make([]string, len(more)), ""
	}
	title, number := t.title, unit.Name
	if moreSum != "" { // both columns have the unit
		title, number = "time in "+unit.Name, t.title
		c.Right(moreEnd, 0, theme.Soft, t.more)
	}
	c.Text(c.Text(1, 0, theme.Soft, title), 0, theme.Soft, t.period)
	c.Right(end, 0, theme.Soft, number)
	at := barAt
	for _, r := range t.rows {
		at = max(at, min(grid.Width(r.name)+2, end-9-barCellsMin))
	}
	longest, y := max(1, slices.Max(took[0])), 1
	for i, r := range t.rows {
		if numbers[i] == "" && more[i] == "" {
			continue
		}
		c.Cut(1, y, at-2, theme.Ink, r.name)
		if numbers[i] != "" && !r.folded {
			cells := int(int64(end-9-at) * int64(r.took[0]) / int64(longest))
			pane.DrawBar(c, at, y, cells, r.class)
		}
		c.Right(end, y, theme.Ink, numbers[i])
		c.Right(moreEnd, y, theme.Ink, more[i])
		y++
	}
	if t.short {
		return y
	}
	c.Text(1, y, theme.Strong, "total")
	c.Right(end, y, theme.Strong, sum)
	c.Right(moreEnd, y, theme.Strong, moreSum)
	return y + 1
}

// total returns the sum of durations.
func total(all []sm.Time) (sum sm.Time) {
	for _, d := range all {
		sum += d
	}
	return sum
}
