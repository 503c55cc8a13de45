package cluster

import "raftscope/tui/internal/grid"

// layout says where the columns are. All numbers are columns of the canvas.
type layout struct {
	star   int // the sign of the leader
	role   int // 0: no room
	term   int
	same   int // the cell for all entries before first
	sameW  int // 0: there is none
	cells  int // the cell of the entry first
	cellW  int
	doing  int
	doingW int

	first, last uint64 // entries with a cell of their own; 0: none
}

// Sizes at which the columns change.
const (
	widthRoles = 100 // there is room for roles
	widthLong  = 160 // and for long contents
	doingWMin  = 27
	timersW    = 44 // in its place, if all followers show their timers
	cellsStep  = 2  // the number of cells grows in steps, so that the text after them rarely moves

	contentsMax  = 12 // for entries whose contents need it, like those of a client
	contentsFrom = 8  // how many of the newest entries decide that
)

// arrangeRoles returns the layout up to the first cell.
func (p *Pane) arrangeRoles(w int) layout {
	l := &p.logs
	nameW, roleW := 2, len("candidate")
	for i := range p.nodes {
		nameW = max(nameW, grid.Width(p.nodes[i].Short))
		roleW = max(roleW, grid.Width(p.nodes[i].Role))
	}
	lay := layout{star: nameW + 2}
	lay.term = lay.star + 2
	lay.cells = lay.term + 1 + l.TermW + 2
	if w >= widthRoles {
		lay.role = lay.term
		lay.term += roleW + 1
		lay.cells = lay.term + len("term ") + l.TermW + 3
	}
	return lay
}

// arrange computes the layout, and loads the entries that have a cell.
func (p *Pane) arrange(w int, at cursor, subject uint64, heartbeats bool) {
	l, lay := &p.logs, p.arrangeRoles(w)
	contents := len("config")
	if w >= widthRoles {
		contents = 7
	}
	if w >= widthLong {
		contents = 9
	}
	contents = l.ContentsW(l.Last, contentsFrom, contents, contentsMax)
	lay.cellW = max(l.CellW(contents), grid.Digits(l.Last)+2)
	room := w - lay.cells - min(doingWMin, w/3)
	if heartbeats {
		room = w - lay.cells - min(timersW, w*3/5)
	}
	p.window(&lay, room, at.index, subject)
	lay.doing += 2
	lay.doingW = w - lay.doing
	for _, i := range p.shown {
		l.Load(p.nodes[i].Node, lay.first, lay.last)
	}
	p.lay = lay
}

// window chooses the entries that have a cell: the newest ones, or those around the selected one or the subject's.
func (p *Pane) window(lay *layout, room int, selected, subject uint64) {
	l := &p.logs
	lay.same, lay.doing = lay.cells, lay.cells
	n := uint64(max(0, room/lay.cellW))
	if l.Last == 0 || n == 0 {
		return
	}
	least := p.replaced() + 1
	if l.Last > n || least > 1 {
		lay.sameW = max(len(" snapshot "), len(" up to  ")+grid.Digits(l.Last)) // followers are often further behind than the cells reach
		lay.cells += lay.sameW
		n = uint64(max(1, (room-lay.sameW)/lay.cellW))
	}
	lay.first, lay.last = max(least, l.Last-min(l.Last, n)+1), l.Last
	if selected == 0 && subject >= least {
		selected = subject
	}
	if selected > 0 && selected < lay.first {
		lay.first, lay.last = selected, selected+n-1
	}
	if lay.first == 1 && lay.sameW > 0 { // the first entry is selected
		lay.cells, lay.sameW = lay.same, 0
	}
	used := int(lay.last - lay.first + 1)
	if lay.sameW == 0 {
		used = min(int(n), (used+cellsStep-1)/cellsStep*cellsStep)
	}
	lay.doing = lay.cells + used*lay.cellW
}

// replaced returns the last entry that needs no cell because some node only has it in a snapshot,
// and all others have committed it.
func (p *Pane) replaced() uint64 {
	l := &p.logs
	edge, committed := uint64(0), l.Last
	for i := range l.Nodes {
		n := &l.Nodes[i]
		snapshot := n.Span.Covered()
		if n.Span.Last == 0 && snapshot == 0 {
			continue
		}
		committed = min(committed, n.Committed)
		if l.Load(n, snapshot, snapshot); snapshot > edge {
			if e, _ := l.At(n, snapshot); !e.Known() {
				edge = snapshot
			}
		}
	}
	return min(max(edge, l.First-min(l.First, 1)), committed)
}

// x returns the column of an entry's cell.
func (lay *layout) x(index uint64) int { return lay.cells + int(index-lay.first)*lay.cellW }
