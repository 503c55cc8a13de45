package cluster

import (
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// Pane is the cluster region. It implements pane.Pane. The zero value has its cursor on the first node.
type Pane struct {
	pane.Base
	cursor   logCursor
	scrolled uint64 // the anchor that keeps the selected entry in sight; 0: none is needed

	// Of the last drawing:
	logs  pane.NodeLogs
	nodes []nodeRow
	shown []int    // nodes with a row
	notes []string // rows below them, with the faults that have no room there
	lay   columnLayout
	axis  timerAxis

	showsHeartbeats bool // see pane.Scene.Heartbeats
	isGuided        bool // see pane.Scene.Guided
	contentsW       int  // that the newest entries need

	// The scene for which the nodes were read, so that the questions about a frame and its drawing share one reading.
	measured pane.SceneKey
}

// Move implements pane.TimelineMover.
func (p *Pane) Move(*replay.Timeline) {
	p.logs, p.nodes = pane.NodeLogs{}, nil
	p.measured = pane.SceneKey{}
}

// measure reads the nodes, unless it has done that since the last drawing.
func (p *Pane) measure(s *pane.Scene) {
	if now := s.Key(); p.measured != now {
		p.read(s)
		p.measured = now
	}
}

// ExtraRows returns how many rows the pane can use on a screen of w columns, besides its header and a row for each node.
func (p *Pane) ExtraRows(s *pane.Scene, w int) int {
	rows := 0
	if !underLoad(s) {
		rows = len(pane.TruncationsOf(s))
	}
	if len(s.View.Faults()) == 0 {
		return rows
	}
	p.measure(s)
	return rows + len(wrapNotes(p.faultNotes(w, nil), w))
}

// Overflow returns the notes about faults if they have no room in a pane of some size. They never take the row of a node.
func (p *Pane) Overflow(s *pane.Scene, w, h int) string {
	if len(s.View.Faults()) == 0 {
		return ""
	}
	p.measure(s)
	return p.divideRows(s, w, h-1, p.at(s).node)
}

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	if w <= 0 || h <= 0 {
		return
	}
	p.measure(s)
	at := p.at(s)
	p.divideRows(s, w, h-1, at.node)
	p.measured = pane.SceneKey{} // drawing changes the nodes

	if underLoad(s) {
		p.drawLoad(c, s, focused, at.node)
		return
	}
	p.arrange(w, s, at.index)
	p.axis = newTimerAxis(s, p.nodes, p.lay.doingW)

	var signs pane.EntrySigns
	for _, i := range p.shown {
		n := &p.nodes[i]
		p.drawRow(c, n.y, n, focused && n.Name == at.node, at, &signs)
	}
	p.drawHeader(c, &signs)
	p.drawNotes(c)
}
