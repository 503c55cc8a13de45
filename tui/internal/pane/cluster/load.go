package cluster

import (
	"math"
	"strconv"

	"raftscope/internal/explain/health"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// underLoad reports whether figures take the place of the entries, which would pass too fast to read.
func underLoad(s *pane.Scene) bool { return s.Traffic != nil && s.Hurried }

// loadColumn is a column of the table under load.
type loadColumn struct {
	title string
	w     int
	room  int // the width that the rest of the row must have for it
	draw  func(c grid.Canvas, end, y int, n health.NodeTraffic)
}

var figures = [...]loadColumn{
	{"stored", 7, 0, func(c grid.Canvas, end, y int, n health.NodeTraffic) { drawIndex(c, end, y, theme.Ink, n.Stored) }},
	{"commit", 9, 80, func(c grid.Canvas, end, y int, n health.NodeTraffic) { drawIndex(c, end, y, theme.Soft, n.Commit) }},
	{"applied", 9, 70, func(c grid.Canvas, end, y int, n health.NodeTraffic) { drawIndex(c, end, y, theme.Soft, n.Applied) }},
	{"behind", 9, 0, func(c grid.Canvas, end, y int, n health.NodeTraffic) { drawIndex(c, end, y, theme.Ink, n.Behind) }},
	{"disk busy", 15, 0, drawBusy},
	{"entries/write", 16, 64, drawBatch},
}

func drawIndex(c grid.Canvas, end, y int, style grid.Style, n uint64) {
	if n > 0 {
		c.Number(end-grid.Digits(n), y, style, n)
	}
}

func drawBusy(c grid.Canvas, end, y int, n health.NodeTraffic) {
	if !n.Up {
		return
	}
	const cells = 7
	x, busy, percent := end-len(" 100 %")-cells, int(math.Round(n.Busy*cells)), uint64(math.Round(n.Busy*100))
	c.Fill(x, y, cells, theme.Line, theme.NextBar)
	c.Fill(x, y, busy, theme.Disk, theme.DiskBar)
	c.Number(c.Right(end, y, theme.Soft, " %")-grid.Digits(percent), y, theme.Ink, percent)
}

func drawBatch(c grid.Canvas, end, y int, n health.NodeTraffic) {
	if n.Up && n.Batch > 0 {
		c.Right(end, y, theme.Ink, strconv.FormatFloat(n.Batch, 'f', 1, 64))
	}
}

// readUnderLoad reads the nodes at the moment of the scene's figures.
func (p *Pane) readUnderLoad(s *pane.Scene) {
	then := *s
	then.View = s.Traffic.View
	p.logs.Recalls = false
	p.logs.Read(&then)
	for i := range p.logs.Nodes {
		p.nodes = append(p.nodes, nodeRow{NodeLog: &p.logs.Nodes[i]})
	}
}

// spareW is what the figures always leave of a row, for its faults.
const spareW = 11

// drawLoad draws how well each node keeps up. The cursor is on the node at.
func (p *Pane) drawLoad(c grid.Canvas, s *pane.Scene, focused bool, at string) {
	w, _ := c.Size()
	p.lay = p.arrangeRoles(w >= widthRoles)

	x := p.lay.cells - 1
	room := w - x - max(0, p.reserved(w)-spareW)
	for _, f := range figures {
		if room < f.room && f.room > 0 {
			continue
		}
		x += f.w
		c.Right(x, 0, theme.Soft, f.title)
		for y, i := range p.shown {
			if n := s.Traffic.Node(p.nodes[i].Name); !n.Unseen {
				f.draw(c, x, y+1, n)
			}
		}
	}
	p.drawHidden(c, p.lay.cells)
	for y, i := range p.shown {
		n := &p.nodes[i]
		p.drawRole(c, y+1, n)
		n.drawDoing(c, x+3, y+1, w-x-3, p.lay.role == 0)
		if focused && n.Name == at {
			pane.MarkRow(c, y+1)
		}
	}
	p.drawNotes(c)
}
