package inspector

import (
	"raftscope/internal/explain/inspect"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// drawSummary writes what stands next to a view while the cursor is elsewhere. Nobody can scroll it, so each part is complete or absent.
func drawSummary(c grid.Canvas, s *pane.Scene) {
	p := newPageWriter(c, s)
	p.isSummary = true

	switch m := p.v.Machine(s.Selected); {
	case !m.Known():
		p.write()
	case s.Node != "":
		p.nodeSummary(m)
	default:
		p.machineSummary(m)
	}
}

func (p *pageWriter) nodeSummary(life replay.MachineView) {
	node := p.s.Node
	p.title(inspect.NodeTitle(p.v, node), life)
	p.fittingFields(inspect.Node(p.v, node))
	p.ifItFits(func() { p.doing(node) })
	p.ifItFits(func() { p.why(life) })
}

// machineSummary begins with the states, so that they stay in place while the machine gains fields.
func (p *pageWriter) machineSummary(m replay.MachineView) {
	p.title(inspect.Title(p.v, m), m)
	p.ifItFits(func() { p.states(m) })

	p.gap()
	p.fittingFields(inspect.Machine(p.v, m))
	for _, part := range [...]func(replay.MachineView){p.blockers, p.parts, p.links} {
		p.ifItFits(func() { part(m) })
	}
}

func (p *pageWriter) fittingFields(sheet inspect.FieldSheet) {
	for i := range sheet {
		p.ifItFits(func() { p.fields(sheet[i : i+1]) })
	}
}

// ifItFits writes a part of the page, and takes it back if it runs past the last row.
func (p *pageWriter) ifItFits(write func()) {
	_, h := p.c.Size()
	if p.y >= h {
		return
	}

	before := *p
	write()
	if p.y > h {
		*p = before
		p.c.Rows(p.y, h-p.y).Clear()
	}
}
