package cluster

import (
	"slices"

	"raftscope/internal/explain/copies"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// copiesTable shows the copies of the subject, between the logs and what the nodes are doing. The zero value is none.
//
//	x=1 stored  committed  applied              x=1
//	✓ 3.88 ms   ✓ 8.76 ms  ✓ 8.94 ms     or     ✓ applied 8.94 ms
//	✗ not arrived: cut link                     ✗ cut link
type copiesTable struct {
	*copies.Table
	name   string
	stages []copies.CopyStage // nil: one column has the furthest stage of each copy
	x, w   int
}

// Columns of the table. Each column begins with a blank.
const (
	stageW    = len(" v applying")
	firstW    = len(" v on its way")
	cachedW   = len(" v cached 3.88 ms ")
	furthestW = len(" v committed 8.76 ms")
	nameMax   = len("attempt 9")
)

// firstW returns the width of the first column, whose title has the write's name.
func (t *copiesTable) firstW() int {
	least := firstW
	if t.stages[0] == copies.Stored {
		least = max(least, t.storedW())
	}
	return max(least, 1+grid.Width(t.name)+1+len(t.stages[0].String())+1)
}

func (t *copiesTable) storedW() int {
	if t.HasCaches() {
		return cachedW
	}
	return stageW
}

// width returns the columns that the table needs.
func (t *copiesTable) width() int {
	if t.stages == nil {
		return furthestW
	}
	return max(furthestW, t.column(len(t.stages)))
}

// column returns where a column begins in the table.
func (t *copiesTable) column(i int) int {
	if i == 0 {
		return 0
	}

	x := t.firstW() + (i-1)*stageW
	if slices.Contains(t.stages[1:i], copies.Stored) {
		x += t.storedW() - stageW
	}
	return x
}

// line returns the table's part of a row.
func (t *copiesTable) line(c grid.Canvas, y int) grid.Canvas {
	return c.Sub(grid.Rect{X: t.x, Y: y, W: t.w, H: 1})
}

func (t *copiesTable) shade(c grid.Canvas, y int) { c.Mark(t.x, y, t.w, grid.Shaded) }

func (t *copiesTable) drawHeader(c grid.Canvas) {
	line := t.line(c, 0)
	x := line.Text(1, 0, t.nameStyle(), t.name) + 1

	if t.stages == nil {
		line.Text(x, 0, theme.Soft, "so far")
	}
	for i, stage := range t.stages {
		line.Text(max(x, t.column(i)+1), 0, theme.Soft, stage.String())
	}
	t.shade(c, 0)
}

func (t *copiesTable) nameStyle() grid.Style {
	if t.Entry == nil {
		return theme.Strong
	}
	term, _, _ := t.Entry.Position()
	return theme.Term(term) | grid.Strong
}

func (t *copiesTable) drawRow(c grid.Canvas, y int, node string) {
	switch row := t.On(node); {
	case row == nil:
	case t.stages == nil:
		t.drawFurthest(t.line(c, y), row)
	default:
		t.drawStages(t.line(c, y), row)
	}
	t.shade(c, y)
}

// drawStages lets the words of a cell run over the cells after it that are only a sign.
func (t *copiesTable) drawStages(line grid.Canvas, row *copies.Row) {
	hasWords := func(s copies.CopyStage) bool { return row.Cells[s].HasWords() }
	for i := 0; i < len(t.stages); i++ {
		x := t.column(i) + 1
		isMissing := t.stages[i] == copies.Arrived && !hasWords(copies.Arrived) && row.Cells[copies.Stored].IsAboutRequest()
		if isMissing { // the next cell says why
			i++
		}

		next, end := len(t.stages), t.w
		if after := slices.IndexFunc(t.stages[i+1:], hasWords); after >= 0 {
			next = i + 1 + after
			end = t.column(next)
		}

		cell := row.Cells[t.stages[i]]
		x = drawCell(line, x, end, t.stages[i], cell, t.Words(cell))
		if x > t.column(i+1) || cell.Status == copies.Stopped {
			i = next - 1
		}
	}
}

// drawFurthest names the stage in the cell, where its words do not.
func (t *copiesTable) drawFurthest(line grid.Canvas, row *copies.Row) {
	stage := row.Furthest()
	if row.Cells[stage].IsAboutResponse() { // by itself, that would look like a missing copy
		stage = copies.Stored
	}

	cell := row.Cells[stage]
	drawCell(line, 1, t.w, stage, cell, t.WordsAlone(stage, cell))
}

// signs are those of the statuses.
var signs = [...]struct {
	sign  rune
	style grid.Style
}{
	copies.Void:      {' ', theme.Ink},
	copies.Pending:   {theme.NotYet, theme.Soft},
	copies.Working:   {theme.Now, theme.Ink},
	copies.Held:      {theme.Fault, theme.Ink},
	copies.Stopped:   {theme.Failed, theme.Bad},
	copies.Cached:    {theme.Cached, theme.Spike},
	copies.Forgotten: {theme.Removed, theme.Bad},
	copies.Reached:   {theme.Done, theme.Good},
	copies.Unknown:   {theme.Unknown, theme.Soft},
}

// drawCell draws a sign, and the longest of some wordings that ends before a column. It returns the next column.
func drawCell(line grid.Canvas, x, end int, stage copies.CopyStage, cell copies.Cell, words []string) int {
	if stage == copies.Removed && cell.Status == copies.Reached {
		x = line.Rune(x, 0, theme.Bad, theme.Removed)
	} else {
		x = line.Rune(x, 0, signs[cell.Status].style, signs[cell.Status].sign)
	}

	room := end - x - 1
	for _, text := range words {
		if grid.Fits(text, room) {
			return line.Text(x+1, 0, theme.Ink, text)
		}
	}
	return x
}
