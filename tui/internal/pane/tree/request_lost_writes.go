package tree

import (
	"strconv"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// lostTable has a row for each write that a truncation has removed. It stands below the tree.
type lostTable struct {
	writes []facts.RemovedWrite
	head   lostRow
	rows   []lostRow // of the first writes; the others are worded when they are drawn
	widths [lostColumns]int
}

// lostRow has the write, its entry, the nodes that had it, and what its client was told.
type lostRow [lostColumns]string

const (
	lostColumns = 4
	lostGap     = 3  // between two columns
	lostSample  = 50 // rows that decide the widths
	lostCellMax = 30 // only the last column is wider
)

// setHeading sets the heading and the widths for the writes.
func (t *lostTable) setHeading(s *pane.Scene) {
	t.head = lostRow{"lost write", "entry", "was on", "its client was told"}
	t.rows = t.rows[:0]
	for i, w := range t.writes {
		// Another node may have it and become the leader, or its client may retry.
		if !s.View.Outcome(w.Write.Machine).IsGone() || facts.ExtentOf(s.View, w.Write) != facts.WriteLost {
			t.head[0] = "removed write"
		}
		if i < lostSample {
			t.rows = append(t.rows, lostRowOf(s, w))
		}
	}

	for column := range t.widths {
		t.widths[column] = len(t.head[column])
		for _, r := range t.rows {
			t.widths[column] = max(t.widths[column], min(grid.Width(r[column]), lostCellMax))
		}
	}
}

func lostRowOf(s *pane.Scene, w facts.RemovedWrite) lostRow {
	term, index, _ := w.Entry.Position()
	return lostRow{
		s.Shown(narrate.LabelOf(s.View, w.Write.Machine).What),
		strconv.FormatUint(index, 10) + " (t" + strconv.FormatUint(term, 10) + ")",
		s.Shown(holdersOf(s.View, w.Entry)),
		s.Shown(narrate.ClientStatus(s.View, w.Write)),
	}
}

// holdersOf names the nodes that have had an entry: "n2 only", "n2 and n3", "n2; still on n3".
func holdersOf(v replay.View, entry replay.MachineView) string {
	ever, now := facts.AccountOf(v, entry.Machine).Holders()
	switch {
	case len(now) > 0:
		return entry.Node() + "; still on " + human.JoinAnd(now)
	case len(ever) == 1 && v.Records().Faults: // a real server that is not recorded may have had it too
		return ever[0] + " only"
	}
	return human.JoinAnd(ever)
}

// width returns the columns that the table takes.
func (t *lostTable) width() (w int) {
	if len(t.writes) == 0 {
		return 0
	}
	for _, column := range t.widths {
		w += column + lostGap
	}
	return w
}

// drawHead draws the heading.
func (t *lostTable) drawHead(c grid.Canvas, y int) { t.drawCells(c, y, theme.Soft, t.head) }

// drawRow draws the row of a write.
func (t *lostTable) drawRow(c grid.Canvas, s *pane.Scene, y, write int) {
	if write < len(t.rows) {
		t.drawCells(c, y, theme.Ink, t.rows[write])
	} else {
		t.drawCells(c, y, theme.Ink, lostRowOf(s, t.writes[write]))
	}
}

// drawCells draws a row. Without room, the command is cut first, because the logs above have its contents too.
func (t *lostTable) drawCells(c grid.Canvas, y int, style grid.Style, cells lostRow) {
	w, _ := c.Size()
	widths := t.widths
	widths[0] = max(len(t.head[0]), widths[0]-max(0, t.width()-w))

	x := 1
	for column, text := range cells[:lostColumns-1] {
		c.Cut(x, y, widths[column], style, text)
		x += widths[column] + lostGap
	}
	c.Line(x, y, style, cells[lostColumns-1])
}
