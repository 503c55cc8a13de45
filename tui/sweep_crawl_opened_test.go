package tui

import (
	"strings"

	"raftscope/tui/internal/grid"
)

// The laws about what a row opens.
const (
	doubleClickIsEnter law = "a double click equals enter"
	filterKeepsTree    law = "no filter changes a tree"
)

// checkOpened checks how a row opens, and on the first one of a tree, what has opened.
func (k *crawler) checkOpened(row crawlRow, isFirst bool) {
	k.checkDoubleClick(row)
	if isFirst && row.view == viewTree && row.page == pageTree {
		k.checkFilters(row.path)
	}
}

func (k *crawler) checkDoubleClick(row crawlRow) {
	y, text := k.at(row.path).cursorAt()
	if y < 0 || row.view == viewSource { // there, enter moves between the places and their stack
		return
	}

	want := k.at(row.then("enter")).whereabouts()
	x := labelColumn(text)
	if cells, _, hasLost := strings.Cut(text, "×"); hasLost && row.view == viewLogs && want.subject == row.selected.Machine {
		x = grid.Width(cells) // the cursor is on the lost write, beside the cells of its row
	}
	got := k.at(row.path).doubleClicksAt(x, y).whereabouts()
	k.check(doubleClickIsEnter, row.then("double click"), difference(got, want))
}

// checkFilters compares a tree and its inspector with and without a filter, also a step earlier.
func (k *crawler) checkFilters(opened path) {
	for _, keys := range []path{nil, {"[", "i"}} {
		want := k.at(opened.then(keys...)).openedRows()
		for _, filter := range []string{":filter slow>1h", ":filter kind:append"} {
			filtered := opened.then(filter).then(keys...)
			k.check(filterKeepsTree, filtered, difference(k.at(filtered).openedRows(), want))
		}
	}
}

// openedRows returns the text of the subject and of the inspector, without a message that could take their room.
func (c *cockpit) openedRows() string {
	c.m.message.clear()
	c.refresh()
	c.frame()
	return c.rowsOf(c.layout().subject) + c.rowsOf(c.layout().explain)
}
