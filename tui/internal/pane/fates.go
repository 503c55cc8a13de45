package pane

import (
	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// FateRow counts the failed writes of one fate, and shows the newest of them.
type FateRow struct {
	Newest Visit

	fate, count, about string
	writes             int
}

// FateRows returns at most n rows. If there are more fates, the last row stands for the rest.
func FateRows(all *Failures, n int, alias *Aliases) (rows []FateRow) {
	const commandMax, errorMax = 24, 200
	for fate, writes := range all.Counts {
		if writes == 0 || n <= 0 {
			continue
		}
		if len(rows) < n {
			w := all.newest[fate][len(all.newest[fate])-1]
			about := grid.Clean(human.Clip(w.Label, commandMax)) + "  " + grid.CleanFor(alias.In(w.Told), errorMax)
			rows = append(rows, FateRow{Newest: w.Visit, fate: latency.FateNames[fate], about: about})
		} else {
			rows[n-1].fate = human.Pick(n, "all fates", "other fates")
		}
		last := &rows[len(rows)-1]
		last.writes += writes
		last.count = human.Thousands(last.writes)
	}
	return rows
}

// Open returns the action that opens the row's write, or the list if there are several.
func (r FateRow) Open() Action {
	if r.writes == 1 {
		return r.Newest
	}
	return ListFailed{r.Newest.Machine}
}

// String returns the row as text.
func (r FateRow) String() string { return r.fate + "  " + r.count + "  " + r.about }

// DrawFates draws a header in row y, and the rows below it. Their names begin in column x, and their writes in column at.
func DrawFates(c grid.Canvas, x, at, y int, rows []FateRow) {
	if len(rows) == 0 {
		return
	}
	c.Text(1, y, theme.Soft, "failed")
	c.Right(at-2, y, theme.Soft, "writes")
	c.Text(at, y, theme.Soft, "for example")
	for i, r := range rows {
		c.Cut(x, y+1+i, c.Right(at-2, y+1+i, theme.Strong, r.count)-x-1, theme.Ink, r.fate)
		c.Line(at, y+1+i, theme.Ink, r.about)
	}
}
