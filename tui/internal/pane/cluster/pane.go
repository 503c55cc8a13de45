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
	shown []int // nodes with a row
	lay   layout
	axis  timerAxis
}

// Move implements pane.Mover.
func (p *Pane) Move(*replay.Timeline) { p.logs, p.nodes = pane.Logs{}, nil }

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if w <= 0 || h <= 0 {
		return
	}
	if underLoad(s) {
		p.drawLoad(c, s, focused)
		return
	}
	p.read(s)
	at := p.at(s)
	p.choose(h-1, at.node)
	p.arrange(w, at, pane.IndexOfSubject(s), s.Heartbeats)
	p.axis = newTimerAxis(s, p.nodes, p.lay.doingW)
	var signs pane.EntrySigns
	for y, i := range p.shown {
		p.drawRow(c, y+1, &p.nodes[i], focused && p.nodes[i].Name == at.node, at.index, &signs)
	}
	p.drawHeader(c, &signs)
}
