package story

import (
	"raftscope/replay"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// roleStrips are the roles of the servers over the whole time. They are only read again if the run or the width changes.
type roleStrips struct {
	scale overview.Scale
	cells map[*replay.Machine][]stripCell

	events int    // of the run when term was read
	term   uint64 // the highest one
}

// stripCell is a column of a strip.
type stripCell struct {
	role sm.State
	term uint64
}

// termMax returns the highest term of a run.
func (p *roleStrips) termMax(run replay.View) uint64 {
	for t := run.Timeline(); p.events < run.Events(); p.events++ {
		if e := t.Event(p.events); e.Type == sm.Attributed && e.Key == catalog.AttrTerm {
			p.term = max(p.term, uint64(max(0, e.Num)))
		}
	}
	return p.term
}

// draw draws the strip of a server. The column of the moment is marked.
func (p *roleStrips) draw(c grid.Canvas, s *pane.Scene, server *replay.Machine) {
	w, _ := c.Size()
	if w <= 0 {
		return
	}
	if scale := (overview.Scale{Run: s.Last, Width: w}); scale != p.scale {
		p.scale, p.cells = scale, map[*replay.Machine][]stripCell{}
	}
	if p.cells[server] == nil {
		p.cells[server] = cellsOf(p.scale, server)
	}
	for x, at := range p.cells[server] {
		switch at.role {
		case catalog.ServerLeader:
			c.Rune(x, 0, theme.Term(at.term), theme.Led)
		case catalog.ServerCandidate:
			c.Rune(x, 0, theme.Ink, theme.CandidateLane)
		case catalog.ServerFollower:
			c.Rune(x, 0, theme.Soft, theme.Waiting)
		case catalog.ServerUnknown:
			c.Rune(x, 0, theme.Line, theme.Unknown)
		}
	}
	c.Mark(p.scale.Column(s.View), 0, 1, grid.Selected)
}

// cellsOf returns the roles of a server by column. If a column has several, the highest one wins, so that a short leadership shows.
func cellsOf(scale overview.Scale, server *replay.Machine) []stripCell {
	t, cells := scale.Run.Timeline(), make([]stripCell, scale.Width)
	now, from := stripCell{}, 0
	fill := func(to int) {
		for x := from; x <= to; x++ {
			if c := &cells[x]; c.role == catalog.ServerUnknown || now.role > c.role && now.role != catalog.ServerStopped {
				*c = now
			}
		}
	}
	for move := range scale.Run.Of(server).EachMove {
		then := t.At(t.EndOfInstant(move.Event))
		column := max(from, min(scale.Column(then), scale.Width-1))
		fill(max(from, column-1))
		if now, from = (stripCell{role: move.State}), column; now.role == catalog.ServerLeader {
			now.term = then.Of(server).Number(catalog.AttrTerm)
		}
	}
	fill(scale.Width - 1)
	return cells
}
