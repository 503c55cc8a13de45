package tree

import "raftscope/tui/internal/pane"

// Click implements pane.Pane. A click on the axis moves the clock. One on the branch of a row folds or unfolds it, and one on the sign
// of folded rows unfolds them.
func (t *Tree) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	t.Touch()
	if s.Subject == 0 {
		return t.roots.click(x, y, s)
	}
	if y < axisRows(t.size.H) {
		return t.clickAxis(x, s), false
	}

	t.sync(s)
	at := t.list.Top + y - t.head(t.size.H)
	if at < t.list.Top || at >= min(t.lines(), t.list.Top+t.window()) {
		return nil, false
	}
	if isStep := t.treeLines() <= at && at < t.tableStart(); isStep && t.isHeading(at) {
		at = t.lineOf(0)
	}
	t.list.At = at

	isOnBranch := t.isRow(at) && branchOf(s, t.body[at].depth).has(x)
	isOnSign := at < len(t.foldSigns) && t.foldSigns[at].has(x)
	switch {
	case isOnBranch && t.rows[t.rowAt(at)].Shown > 0:
		t.folds[t.machineAt(at)] = 0
	case (isOnBranch || isOnSign) && t.canUnfold(at):
		t.unfold(s, at)
	default:
		return t.selected(), true
	}
	return t.selected(), !isOnBranch
}

// branchOf returns the columns in which drawGuides joins a line of some depth to its cause.
func branchOf(s *pane.Scene, depth int) columnSpan {
	if depth == 0 {
		return columnSpan{}
	}
	end := nodeColumn(s) + indent*min(depth, depthShown)
	return columnSpan{end - indent, end}
}

// clickAxis returns the move to the time of a column, or nil outside the axis. The axis can reach beyond the end of the run.
func (t *Tree) clickAxis(x int, s *pane.Scene) pane.Action {
	t.prepare(s)
	cols := layOut(s, t.size.W, t.need)
	if len(t.rows) == 0 || !(columnSpan{cols.bar, cols.bar + cols.barW}).has(x) {
		return nil
	}

	t.axis.fit(t.v, cols.barW)
	return pane.GoToTime{At: t.axis.timeAt(x - cols.bar)}
}
