package cluster

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/logdiff"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// columnLayout says where the columns are. All numbers are columns of the canvas.
type columnLayout struct {
	star   int // the sign of the leader
	role   int // 0: no room
	term   int
	same   int // the cell for all entries before first
	sameW  int // 0: there is none
	cells  int // the cell of the entry first
	cellW  int
	table  copiesTable
	doing  int
	doingW int
	timers bool // they may stand after what a node is doing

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

// hasRoles reports whether the roles have a column on a screen of w columns. The text of a page talks about them.
func (p *Pane) hasRoles(w int) bool { return w >= widthRoles || p.isGuided }

// arrangeRoles returns the layout up to the first cell.
func (p *Pane) arrangeRoles(roles bool) columnLayout {
	l := &p.logs
	nameW, roleW := 2, len("candidate")
	for i := range p.nodes {
		nameW = max(nameW, grid.Width(p.nodes[i].Short))
		roleW = max(roleW, grid.Width(p.nodes[i].Role))
	}
	lay := columnLayout{star: nameW + 2}
	lay.term = lay.star + 2
	lay.cells = lay.term + 1 + l.TermW + 2
	if roles {
		lay.role = lay.term
		lay.term += roleW + 1
		lay.cells = lay.term + len("term ") + l.TermW + 3
	}
	return lay
}

// arrange computes the layout, and loads the entries that have a cell. selected is the index at the cursor, or 0.
//
// The entries at which the nodes differ come first. If the usual layout folds some of them, it gives up timers and texts,
// then the roles, and then the contents of the cells. Only the faults keep their room.
func (p *Pane) arrange(w int, s *pane.Scene, selected uint64) {
	l := &p.logs
	least := p.replaced() + 1
	unequal, onlyLags := p.difference(s)
	need := uint64(0)
	if unequal > 0 {
		unequal = max(unequal, least)
		need = l.Last + 1 - min(unequal, l.Last+1)
	}
	p.contentsW = l.ContentsW(l.Last, contentsFrom, pane.ContentsMin, contentsMax)

	lay, n := p.usual(w, s.Heartbeats, least)
	if n < need {
		// A node that only lags far behind is no reason to squeeze: the cell before the others says where its log ends.
		if tight, most := p.squeezed(w, need, least); most >= need || !onlyLags && most > n {
			lay, n = tight, min(most, need)
		}
	}

	// The table takes no cell from entries that differ, up to the next one that is equal on all nodes. Under load, some node always
	// lags, and the table would flicker.
	keeps := l.UnequalFrom(unequal, min(n, need))
	if onlyLags && (n < need || hasTraffic(s)) {
		keeps = 0
	}
	anchor := p.anchor(s, unequal, least)
	if narrow, most, fits := p.addTable(w, s, &lay, keeps, least); fits {
		if skipsEqual := 0 < keeps && keeps < min(n, need); skipsEqual { // so the entries that it keeps are not the newest
			anchor = cmp.Or(anchor, unequal)
		}
		lay, n = narrow, most
	}
	p.window(&lay, n, least, p.scrollTo(selected, n, least, anchor))

	noneFolded := need == 0 || n > 0 && lay.first <= unequal && lay.last == l.Last
	lay.timers = noneFolded || onlyLags && s.Heartbeats
	lay.doing += 2
	if lay.hasTable() {
		lay.doing = lay.table.x + lay.table.w + 1
	}
	lay.doingW = w - lay.doing
	for _, i := range p.shown {
		l.Load(p.nodes[i].NodeLog, lay.first, lay.last)
	}
	p.lay = lay
}

// difference returns the first index at which the logs differ, or 0. onlyLags means that no two have different entries there.
// An entry that a node has removed counts too, but not against the table, which has that removal itself.
func (p *Pane) difference(s *pane.Scene) (first uint64, onlyLags bool) {
	l := &p.logs
	hasRival := func(n logdiff.NodeLog) bool { return n.Differs > 0 || n.Diverges > 0 }
	if wantsTable(s) && !slices.ContainsFunc(l.Nodes, hasRival) {
		return l.FirstMissing(), true
	}
	return l.FirstUnequal(), l.FirstConflict() == 0
}

// hasTraffic reports whether other writes keep coming. Real servers do not wait for the user.
func hasTraffic(s *pane.Scene) bool { return s.Loaded || s.View.Records().ExternalNodes }

// usual returns the layout with room for what the nodes are doing, and how many cells it has. That is never more than on a
// wider screen, although the columns are wider there.
func (p *Pane) usual(w int, heartbeats bool, least uint64) (lay columnLayout, n uint64) {
	lay, n = p.spacious(w, heartbeats, least)
	for _, wider := range [...]int{widthRoles, widthLong} {
		if w < wider && n > 1 {
			_, most := p.spacious(wider, heartbeats, least)
			n = min(n, max(1, most))
		}
	}
	return lay, n
}

// spacious is usual, whatever a wider screen would show.
func (p *Pane) spacious(w int, heartbeats bool, least uint64) (lay columnLayout, n uint64) {
	contents := len("config")
	if w >= widthRoles {
		contents = 7
	}
	if w >= widthLong {
		contents = 9
	}
	lay = p.arrangeRoles(p.hasRoles(w))
	lay.cellW = p.cellW(contents)

	after := min(doingWMin, w/3)
	if heartbeats {
		after = min(timersW, w*3/5)
	}
	end := w - max(after, p.reserved(w)+2)
	if lay.cells+lay.cellW > end {
		return lay, 0
	}
	n = max(1, p.fit(&lay, end, least))

	// Folding a single entry gains next to nothing.
	foldsOne := least == 1 && n+1 == p.logs.Last
	if foldsOne && lay.cells+int(n+1)*lay.cellW <= w-p.reserved(w)-2 {
		n++
	}
	return lay, n
}

// squeezed returns the most detailed layout with a number of cells, and how many it has room for. If there is none, it
// returns the tightest one.
func (p *Pane) squeezed(w int, need, least uint64) (lay columnLayout, n uint64) {
	onlyTerm := max(p.logs.CellW(0), grid.Digits(p.logs.Last)+2)
	end := w - p.reserved(w) - 2
	for _, cellW := range [...]int{p.cellW(len("config")), onlyTerm} {
		for _, roles := range [...]bool{p.hasRoles(w), p.isGuided} {
			lay = p.arrangeRoles(roles)
			lay.cellW = cellW
			n = p.fit(&lay, end-p.rolesW(&lay), least)
			if n >= need {
				return lay, n
			}
		}
	}
	return lay, n
}

// rolesW returns the room after the cells for the roles that neither a column nor a sign shows.
func (p *Pane) rolesW(lay *columnLayout) (w int) {
	for i := range p.nodes {
		if n := &p.nodes[i]; lay.role == 0 && !n.IsUsual() && !pane.IsDown(n.State) {
			w = max(w, grid.Width(n.Role)+2)
		}
	}
	return w
}

// cellW returns the width of a cell that has room for some columns of contents, or for those of the newest entries.
func (p *Pane) cellW(contents int) int {
	l := &p.logs
	return max(l.CellW(max(contents, p.contentsW)), grid.Digits(l.Last)+2)
}

// sameW returns the width of the cell for all earlier entries. Followers are often further behind than the cells reach. Next to a
// table, a screen without roles only has room for its short words.
func (p *Pane) sameW(lay *columnLayout) int {
	if lay.hasTable() && lay.role == 0 {
		return len(" to  ") + grid.Digits(p.logs.Last)
	}
	return max(len(" snapshot "), len(" up to  ")+grid.Digits(p.logs.Last))
}

// fit returns how many entries can have a cell before column end. least is the first one that needs one.
func (p *Pane) fit(lay *columnLayout, end int, least uint64) uint64 {
	room := end - lay.cells
	n := uint64(max(0, room/lay.cellW))
	if n > 0 && (p.logs.Last > n || least > 1) {
		n = uint64(max(0, (room-p.sameW(lay))/lay.cellW))
	}
	return n
}

// anchor returns the index that needs a cell more than the newest ones do, or 0. unequal is the first one at which the
// nodes differ, or 0.
func (p *Pane) anchor(s *pane.Scene, unequal, least uint64) uint64 {
	for i := range p.nodes {
		if n := &p.nodes[i]; n.Recalled != nil {
			return n.Truncated.First
		}
	}
	// Under load, the newest entries always differ, so they would make the row scroll. The selected write does not move.
	if subject := pane.IndexOfSubject(s); subject >= least && (subject >= unequal || s.Loaded) {
		return subject
	}
	if hasTraffic(s) && wantsTable(s) && s.Copies().Entry != nil && p.logs.FirstConflict() == 0 {
		return max(least, facts.IndexOf(s.Copies().Entry))
	}
	return 0
}

// scrollTo returns the anchor with which the selected index is among n cells. The cells only move if it is not, so a click leaves
// its cell under the mouse. usual is the anchor while no entry is selected.
func (p *Pane) scrollTo(selected, n, least, usual uint64) (anchor uint64) {
	if selected == 0 {
		p.scrolled = 0
		return usual
	}

	first, last := p.indexes(n, least, cmp.Or(p.scrolled, usual))
	if selected < first || selected > last {
		p.scrolled = selected
	}
	return cmp.Or(p.scrolled, usual)
}

// indexes returns the first and the last one of n entries: the newest ones, or those from an anchor on.
func (p *Pane) indexes(n, least, anchor uint64) (first, last uint64) {
	last = p.logs.Last
	first = max(least, last-min(last, n)+1)
	if anchor > 0 && anchor < first {
		return anchor, anchor + n - 1
	}
	return first, last
}

// window chooses the n entries that have a cell.
func (p *Pane) window(lay *columnLayout, n, least, anchor uint64) {
	l := &p.logs
	lay.same, lay.doing = lay.cells, lay.cells
	if l.Last == 0 || n == 0 {
		return
	}
	lay.first, lay.last = p.indexes(n, least, anchor)
	used := int(lay.last - lay.first + 1)
	if lay.first > 1 {
		lay.sameW = p.sameW(lay)
		lay.cells += lay.sameW
	} else {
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

func (lay *columnLayout) hasTable() bool { return lay.table.Table != nil }

// x returns the column of an entry's cell.
func (lay *columnLayout) x(index uint64) int { return lay.cells + int(index-lay.first)*lay.cellW }
