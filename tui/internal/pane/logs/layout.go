package logs

import (
	"raftscope/internal/explain/logdiff"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// gridLayout says where everything is. Rows and columns are those of the canvas.
type gridLayout struct {
	cells       int // column of the first node's cells
	cellW       int // 0: no room
	words       int // column of the text after the cells
	first, more int // nodes with a column: the first one, and the one after the last

	rows     int    // for entries, from row 1
	from, to uint64 // entries with a row; 0: none
	earlier  bool   // the first row is for all entries before from
	line     uint64 // the line of committed entries is after this one; 0: it is not on the screen
	facts    int    // row of the first fact

	ballot winnersLayout
}

// Sizes of the columns.
const (
	labelW       = len(" committed ")
	contentsLong = 32 // if entries need it
	contentsMax  = 9
	contentsMid  = 6 // below widthLong columns
	widthLong    = 100
	wordsMin     = 24 // for what clients were told
)

// arrange computes the layout and loads the entries on the screen.
func (p *View) arrange(w, h int, at *logCursor) {
	lay := gridLayout{cells: max(labelW, grid.Digits(p.logs.Last)+5), ballot: p.arrangeBallot(h)}
	for _, candidate := range p.winners.rows {
		lay.cells = max(lay.cells, grid.Width(p.short(candidate.Name))+len(winsLabel)+2)
	}
	h -= lay.ballot.height()

	p.arrangeNodes(&lay, w, h, at.node)
	p.addFaults(&lay)
	p.arrangeRows(&lay, h, at)
	for i := lay.first; i < lay.more && lay.from > 0; i++ {
		p.logs.Load(&p.logs.Nodes[i], lay.from, lay.to)
	}
	p.lay = lay
}

// arrangeNodes makes the columns of the nodes as wide as it is useful, and leaves out nodes if there
// is no room for all of them.
func (p *View) arrangeNodes(lay *gridLayout, w, h int, at string) {
	nodes := p.logs.Nodes
	if len(nodes) == 0 {
		return
	}
	least := max(p.logs.CellW(0)-1, grid.Digits(p.logs.Last)+2)
	for i := range nodes {
		least = max(least, grid.Width(nodes[i].Short)+3) // the sign of the leader
	}
	room := w - lay.cells
	contents := contentsMax
	if w < widthLong {
		contents = contentsMid
	}
	last := p.logs.Last
	if p.top > 0 {
		last = min(last, p.top+uint64(h))
	}
	contents = p.logs.ContentsW(last, uint64(h), contents, contentsLong)
	lay.cellW = min(max(p.logs.CellW(contents), least), (room-wordsMin)/len(nodes))
	if p.winners.isShown() { // its cells can use any width
		lay.cellW = max(lay.cellW, least)
	} else if lay.cellW < max(p.logs.CellW(pane.ContentsMin), least) {
		lay.cellW = max(least, min((room-toldMax)/len(nodes), len("crashed")+1)) // the contents are in the text
	}
	shown := max(1, min(len(nodes), room/lay.cellW))
	for i := range nodes {
		if nodes[i].Name == at {
			lay.first = max(0, i-shown+1, min(p.lay.first, i, len(nodes)-shown)) // it only scrolls if the node has no column
		}
	}
	lay.more = lay.first + shown
	lay.words = lay.cells + shown*lay.cellW + 2
}

// arrangeRows chooses the entries that have a row: the newest ones, or those around the cursor.
func (p *View) arrangeRows(lay *gridLayout, h int, at *logCursor) {
	l := &p.logs
	facts := len(p.facts)
	if h+lay.ballot.height() < 10 {
		facts = 0
	}
	lay.rows = h - 1 // the header
	if facts > 0 {
		facts = min(facts, h/2, p.spareRows(h), max(0, h-entriesMin-1))
	}
	if facts > 0 {
		lay.rows -= facts + 1
	}
	committed := uint64(0)
	for i := range l.Nodes {
		if n := &l.Nodes[i]; !n.LeftOut {
			committed = max(committed, n.Committed)
		}
	}
	n := uint64(max(0, lay.rows-1)) // a row is for the line of committed entries
	if l.Last == 0 || n == 0 {
		lay.facts = 2
		return
	}
	if l.Last > n || l.First > 1 {
		n = max(1, n-1) // another one is for earlier entries
	}
	newest := max(1, l.First, l.Last-min(n, l.Last)+1)
	lay.from = newest
	if p.top > 0 {
		lay.from = min(p.top, newest)
	}
	switch {
	case !p.moved && at.index < lay.from:
		at.index = l.Last
	case at.index < lay.from:
		lay.from = max(1, at.index)
	case at.index >= lay.from+n:
		lay.from = at.index - n + 1
	}
	if p.top = lay.from; lay.from >= newest {
		p.top = 0
	}
	lay.earlier = lay.from > 1
	lay.to = min(l.Last, lay.from+n-1)
	if committed+1 >= lay.from && committed <= lay.to {
		lay.line = committed
	}
	lay.facts = min(lay.y(lay.to+1)+1, h-facts)
	if facts == 0 {
		lay.facts = h
	}
}

// spareRows returns how many of h rows the facts may take without folding an entry at which the nodes differ. A node that
// only lags far behind takes none from them, because the first row says where its log ends.
func (p *View) spareRows(h int) int {
	const others = 4 // the header, the earlier entries, the line of committed ones, and the blank row above the facts
	l := &p.logs
	first := l.FirstUnequal()
	if first == 0 {
		return h
	}
	need := int(min(l.Last-min(first, l.Last)+1, uint64(h)))
	if fits := need+others-1 <= h; !fits && l.FirstConflict() == 0 {
		return h
	}
	return max(0, h-need-others)
}

// y returns the row of an entry.
func (lay *gridLayout) y(index uint64) int {
	y := 1 + int(index-lay.from)
	if lay.earlier {
		y++
	}
	if lay.line > 0 && index > lay.line {
		y++
	}
	return y
}

// x returns the column of a node's cells.
func (lay *gridLayout) x(node int) int { return lay.cells + (node-lay.first)*lay.cellW }

// faultRoom returns the room for words after the name of a node, its role and the sign of a fault.
func (lay *gridLayout) faultRoom(n *logdiff.NodeLog) int {
	room := lay.cellW - grid.Width(n.Short) - 4
	if n.State.Role == catalog.Leader {
		room -= 2
	}
	return room
}
