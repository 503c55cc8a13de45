package cluster

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// The table has a usual place that does not depend on what it says, so that it stays there while the user steps. It only moves for
// the entries that differ, and for faults. If that is not enough, it loses its minor columns, then the roles go, and then it shrinks
// to one column. Only entries that differ displace it.

// Columns around the table.
const (
	usualTableW = firstW + 2*stageW
	wideTableW  = firstW + 4*stageW
	afterTableW = 20 // for faults, votes and timers
	wholeTimerW = 2*barMin + figureW + contactW + 1
	narrowEnd   = 63 // of the usual table, after a short log without roles
	furthestEnd = 48 // of the table with one column
	usualCellW  = 12
	placesStep  = 4 // entries, by which the table moves on a wide screen
)

// tableForms give way in this order.
var tableForms = [...]struct {
	w        int // with the usual columns
	hasRoles bool
	from     int // the width of the screen
}{
	{wideTableW, true, widthLong},
	{usualTableW, true, widthRoles},
	{usualTableW, false, 0},
	{furthestW, false, 0},
}

func wantsTable(s *pane.Scene) bool { return s.Traffic == nil && len(s.Copies().Rows) > 0 }

// addTable returns a layout with the subject's table in the place of one without, if there is room, and for how many cells. The
// layout keeps some of its cells, with their contents.
func (p *Pane) addTable(w int, s *pane.Scene, plain *columnLayout, keeps, least uint64) (_ columnLayout, n uint64, ok bool) {
	if !wantsTable(s) {
		return columnLayout{}, 0, false
	}
	t := copiesTable{Table: &s.Copies().Table}
	t.name = grid.Clean(t.Name(nameMax))

	cellW := p.cellW(len("config"))
	if keeps > 0 {
		cellW = min(cellW, plain.cellW)
	}
	keeps = max(1, keeps)

	after := p.reserved(w)
	if s.Heartbeats {
		after = max(after, wholeTimerW)
	}

	for _, form := range tableForms {
		lay := p.arrangeRoles(form.hasRoles || p.isGuided)
		lay.cellW = cellW
		lay.table = t
		if form.w > furthestW {
			lay.table.stages = t.Stages(form.w == wideTableW)
		}

		left := lay.cells + int(keeps)*cellW
		if p.logs.Last > keeps || least > 1 {
			left += p.sameW(&lay)
		}
		need := lay.table.width()
		end := w - after - p.rolesW(&lay) - 1
		if w < form.from || left+need > end {
			continue
		}

		lay.table.x = max(left, min(p.usualPlace(w, &lay, form.w), end-need))
		lay.table.w = min(max(need, form.w)+1, end-lay.table.x)
		return lay, p.fit(&lay, lay.table.x, least), true
	}
	return columnLayout{}, 0, false
}

// usualPlace returns where a table begins if nothing needs its room.
func (p *Pane) usualPlace(w int, lay *columnLayout, tableW int) int {
	entries := p.logs.Last
	if lay.table.Entry == nil {
		entries++
	}
	places := int(min(entries+placesStep-1, uint64(w))) / placesStep * placesStep

	after := afterTableW
	if w >= widthLong {
		after = doingWMin
	}
	return min(lay.cells+places*usualCellW+1, w-after-2-tableW)
}
