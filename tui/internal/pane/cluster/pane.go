package cluster

import (
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// Pane is the cluster region. It implements pane.Pane. The zero value has its cursor on the first node.
type Pane struct {
	pane.Base
	cursor cursor

	// Of the last drawing:
	logs  pane.Logs
	nodes []node
	shown []int    // nodes with a row
	notes []string // rows below them, with the faults that have no room there
	lay   layout
	axis  timerAxis

	contentsW int // that the newest entries need

	measured measured
}

// measured is the last result of ExtraRows, and what it depends on.
type measured struct {
	view    replay.View
	version uint64
	w       int
	rows    int

	isFresh bool // the nodes are still as it has read them, so the drawing that follows can use them
}

func (m *measured) isOf(s *pane.Scene) bool { return m.view == s.View && m.version == s.Version }

// Move implements pane.Mover.
func (p *Pane) Move(*replay.Timeline) {
	p.logs, p.nodes = pane.Logs{}, nil
	p.measured = measured{}
}

// othersH is how many rows of the screen a lost write needs besides those of the nodes.
const othersH = 19

// ExtraRows returns how many rows the pane needs on a screen of some size, besides its header and a row for each node.
func (p *Pane) ExtraRows(s *pane.Scene, w, h int) int {
	rows := len(pane.TruncationsOf(s))

	// Each removal of a write also takes a row of its tree, and the table has them all.
	isCrowded := rows > 0 && s.Copies().Entry != nil && othersH+len(s.Copies().Rows)+2*rows > h
	if isCrowded || underLoad(s) {
		rows = 0
	}
	if len(s.View.Faults()) == 0 {
		return rows
	}
	if !p.measured.isOf(s) || p.measured.w != w {
		p.read(s)
		p.measured = measured{s.View, s.Version, w, len(p.faultNotes(w, nil)), true}
	}
	return rows + p.measured.rows
}

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if w <= 0 || h <= 0 {
		return
	}
	if !p.measured.isFresh || !p.measured.isOf(s) {
		p.read(s)
	}
	p.measured.isFresh = false

	at := p.at(s)
	p.divideRows(w, h-1, at.node, p.removedRows(s, w, h-1))
	if underLoad(s) {
		p.drawLoad(c, s, focused, at.node)
		return
	}
	p.arrange(w, s, at.index)
	p.axis = newTimerAxis(s, p.nodes, p.lay.doingW)

	var signs pane.EntrySigns
	for _, i := range p.shown {
		n := &p.nodes[i]
		p.drawRow(c, n.y, n, focused && n.Name == at.node, at.index, &signs)
	}
	p.drawHeader(c, &signs)
	p.drawNotes(c)
}
