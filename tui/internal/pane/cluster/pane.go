package cluster

import (
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/entries"
)

// Pane is the cluster region. It implements pane.Pane.
type Pane struct {
	cursor  cursor
	version uint64

	// Of the last drawing:
	logs  entries.Logs
	nodes []node
	shown []int // nodes with a row
	lay   layout
	axis  timerAxis
}

// New returns the pane. The cursor is on the first node.
func New() *Pane { return &Pane{} }

// Move implements pane.Mover.
func (p *Pane) Move(*replay.Timeline) { p.logs, p.nodes = entries.Logs{}, nil }

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	c.Clear()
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
	p.arrange(w, at, entries.OfSubject(s), s.Heartbeats)
	p.axis = newTimerAxis(s, p.nodes, p.lay.doingW)
	var signs entries.Signs
	for y, i := range p.shown {
		p.drawRow(c, y+1, &p.nodes[i], focused && p.nodes[i].Name == at.node, at.index, &signs)
	}
	p.drawHeader(c, &signs)
}

// Version implements pane.Pane.
func (p *Pane) Version() uint64 { return p.version }
