package tree

import (
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/pages"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// transactionTable stands below the tree of a store call. Its steps have an order but no times, so they get no bars:
//
//	in raft.db  For these 11 B, bbolt writes 12 KiB and syncs twice.
//	transaction 10, repeated on a scratch file               a power cut here leaves
//	├ write page 4  root: entries 1–3, term, vote   4 KiB    entries 1–2
//	├ write page 5  list of 2 free pages            4 KiB    entries 1–2
//	├ fdatasync     the pages, not yet in use                entries 1–2
//	├ write page 0  meta: the root is page 4        4 KiB    entries 1–2 or 1–3
//	└ fdatasync     durable from here on                     entries 1–3
type transactionTable struct {
	pages.Section
	gap     int  // blank lines above it
	isTight bool // the summary and the headings share a line
	scrolls bool // it does not fit, so the cursor stops at its rows
	folded  int  // how many steps its only line stands for
}

// stepsMax is how many steps have their own rows, until the user unfolds them.
const stepsMax = 14

// allPages stands for the transaction among the unfolded lists.
const allPages = "pages"

// transactionOf returns the transaction of a machine in its lowest form. height is that of the lines below the machine's row.
func transactionOf(s *pane.Scene, op replay.MachineView, height int, unfolded bool) transactionTable {
	if facts.IsKind(op, catalog.Snapshot) {
		return transactionTable{Section: pages.SnapshotSection(s.View, op), isTight: true}
	}
	if s.Pages == nil || !pages.IsStoreCall(op) {
		return transactionTable{}
	}

	result := s.Pages.Known(s.View, op)
	if result.Obstacle != 0 && facts.InLesson(s.View) { // nobody has asked why there are no pages
		return transactionTable{}
	}

	x := transactionTable{Section: pages.SectionOf(s.View, op, result, !unfolded), isTight: true}
	steps := 0
	for _, r := range x.Rows {
		steps += max(1, r.Merged)
	}
	if steps > len(x.Rows) && steps <= stepsMax && steps < height {
		x.Section = pages.SectionOf(s.View, op, result, false)
	}
	return x
}

// fold leaves only the summary.
func (x *transactionTable) fold() {
	x.folded = len(x.Rows)
	x.Rows = nil
	x.Notes = nil
}

// widen uses some spare lines. The summary matters more than the lists below it, which need some lines, but a blank line does not.
func (x *transactionTable) widen(spare, below int) {
	if len(x.Rows) > 0 && spare+len(x.Notes) > 0 {
		x.isTight = false
		spare--
	}
	if x.Title != "" && spare > below {
		x.gap = 1
	}
}

func (x *transactionTable) firstRow() int {
	switch {
	case x.Title == "":
		return 0
	case x.isTight:
		return x.gap + 1
	}
	return x.gap + 2
}

func (x *transactionTable) lines() int { return x.firstRow() + len(x.Rows) + len(x.Notes) }

// isFold reports whether a line stands for several steps.
func (x *transactionTable) isFold(line int) bool {
	if x.folded > 0 {
		return line == x.gap
	}
	i := line - x.firstRow()
	return 0 <= i && i < len(x.Rows) && x.Rows[i].Merged > 0
}

func (x *transactionTable) canSelect(line int) bool {
	return x.isFold(line) || x.scrolls && line >= x.firstRow()
}

// stepColumns are the places of a step's cells.
type stepColumns struct {
	call, what, sizeEnd, leaves int
	whatW                       int
	isNarrow                    bool // a write only names its pages
}

// columns lays the rows out. In a narrow pane, the calls get short words before the contents are cut.
func (x *transactionTable) columns(width int) stepColumns {
	cols, fits := x.columnsOf(width, false)
	if !fits {
		cols, _ = x.columnsOf(width, true)
	}
	return cols
}

func (cols stepColumns) callOf(r *pages.SyscallRow) string {
	if cols.isNarrow && r.Pages != "" {
		return r.Pages
	}
	return r.Call()
}

func (x *transactionTable) columnsOf(width int, isNarrow bool) (cols stepColumns, fits bool) {
	const between, whatMin = 2, 12
	cols = stepColumns{call: 1 + indent, isNarrow: isNarrow}
	var callW, whatW, sizeW int
	leavesW := len(pages.CutHeading)
	for _, r := range x.Rows {
		callW = max(callW, grid.Width(cols.callOf(&r)))
		whatW = max(whatW, grid.Width(r.What))
		sizeW = max(sizeW, len(r.Size))
		if r.SyscallStep.Leaves != pages.Either {
			leavesW = max(leavesW, grid.Width(r.Leaves))
		}
	}

	cols.what = cols.call + callW + between
	others := cols.what + between + sizeW + between
	belowTitle := 1 + len(x.Title) + between + len(x.Brief) + between - others
	room := width - 1 - others - leavesW
	cols.whatW = max(whatMin, min(max(whatW, belowTitle), room))
	cols.sizeEnd = cols.what + cols.whatW + between + sizeW
	cols.leaves = cols.sizeEnd + between
	return cols, whatW <= room
}

// draw draws one of its lines in row y.
func (x *transactionTable) draw(c grid.Canvas, s *pane.Scene, cols stepColumns, y, line int) {
	switch i := line - x.firstRow(); {
	case line < x.gap:
	case i >= len(x.Rows):
		c.Line(1, y, theme.Ink, x.Notes[i-len(x.Rows)])
	case i >= 0:
		x.drawStep(c, s, cols, y, i)
	case i == -1 && len(x.Rows) > 0:
		x.drawHeadings(c, cols, y)
	case x.folded > 0:
		at := c.Text(1, y, theme.Strong, x.Title) + 2
		at = c.Line(at, y, theme.Ink, x.Summary) + 1
		c.Line(at, y, theme.Soft, string(grid.Ellipsis)+" "+human.Count(x.folded, "step"))
	case len(x.Rows)+len(x.Notes) == 0:
		c.Line(c.Text(1, y, theme.Soft, x.Title)+2, y, theme.Soft, s.Shown(x.Summary))
	default:
		at := c.Text(1, y, theme.Strong, x.Title) + 2
		text := strings.TrimSpace(x.Summary + " " + x.File)
		if width, _ := c.Size(); !grid.Fits(text, width-1-at) {
			text = x.Summary
		}
		c.Line(at, y, theme.Ink, text)
	}
}

func (x *transactionTable) drawHeadings(c grid.Canvas, cols stepColumns, y int) {
	if x.isTight {
		at := c.Text(1, y, theme.Strong, x.Title) + 2
		c.Cut(at, y, cols.leaves-at-1, theme.Ink, x.Brief)
	} else {
		c.Cut(1, y, cols.leaves-2, theme.Soft, x.Source)
	}
	c.Line(cols.leaves, y, theme.Soft, pages.CutHeading)
}

func (x *transactionTable) drawStep(c grid.Canvas, s *pane.Scene, cols stepColumns, y, i int) {
	r := &x.Rows[i]
	guide := theme.Sibling
	if i == len(x.Rows)-1 {
		guide = theme.Child
	}
	style := theme.Ink
	switch {
	case x.IsPending:
		style = theme.Soft
	case r.Action == pages.SyncMeta:
		style = theme.Strong
	}

	leaves := s.Shown(r.Leaves)
	if width, _ := c.Size(); r.SyscallStep.Leaves == pages.Either && !grid.Fits(leaves, width-1-cols.leaves) {
		leaves = pages.OldOrNew
	}

	c.Rune(1, y, theme.Soft, guide)
	c.Text(cols.call, y, style, cols.callOf(r))
	c.Cut(cols.what, y, cols.whatW, style, r.What)
	c.Right(cols.sizeEnd, y, style, r.Size)
	c.Line(cols.leaves, y, style, leaves)
}
