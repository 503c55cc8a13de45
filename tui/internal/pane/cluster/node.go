package cluster

import (
	"slices"

	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// node is a node with what its row says next to the log.
type node struct {
	*logdiff.Node
	doing string // empty: nothing
	held  bool   // the user holds or delays what it is doing

	upgraded bool

	tally   tally
	timer   pane.Timer // zero: none
	silence sm.Time    // since its last contact; negative: unknown
}

// read reads the nodes.
func (p *Pane) read(s *pane.Scene) {
	p.logs.Read(s)
	p.nodes = p.nodes[:0]
	for i := range p.logs.Nodes {
		n := node{Node: &p.logs.Nodes[i]}
		n.upgraded = s.View.Newest(catalog.Node, n.Name).Upgraded()
		if n.State.Up && !n.State.Frozen {
			n.read(s)
		} else if n.State.Unseen {
			n.doing = narrate.Doing(s.View, n.Name).Text
		}
		n.readTimer(s)
		p.nodes = append(p.nodes, n)
	}
}

// read reads what a node is doing, without what Fault says.
func (n *node) read(s *pane.Scene) {
	v := s.View
	n.tally = tallyOf(s, n.Name)
	is := narrate.Doing(v, n.Name)
	m := v.Of(is.Machine)
	if !m.Known() && v.CutOff(n.Name) {
		return
	}
	n.doing = grid.CleanFor(s.Alias.In(is.Text), 60)
	if !m.Known() {
		return
	}
	n.held = m.IsHeld()
	if n.Fault == "" && catalog.IsDisk(m.Kind().Model()) && m.Fault().Verb == catalog.FaultDelayed {
		if m.Kind().Model() == catalog.Restore { // there may be no room for both, and this matters more
			n.held = true
			return
		}
		n.Fault = "slow disk"
	}
}

// choose decides which nodes have a row if there is only room for some: the one at the cursor, the
// leader, those with a fault, those that are doing something, and then the others.
func (p *Pane) choose(rows int, at string) {
	p.shown = p.shown[:0]
	for i := range p.nodes {
		p.shown = append(p.shown, i)
	}
	if len(p.nodes) <= rows {
		return
	}
	rank := func(i int) int {
		switch n := &p.nodes[i]; {
		case n.Name == at:
			return 0
		case n.Name == p.logs.Leader:
			return 1
		case n.Fault != "" || n.WrongFrom > 0:
			return 2
		case n.doing != "":
			return 3
		}
		return 4
	}
	slices.SortStableFunc(p.shown, func(a, b int) int { return rank(a) - rank(b) })
	p.shown = p.shown[:max(0, rows)]
	slices.Sort(p.shown)
}

// drawDoing draws what the user did to a node and what it is doing. Only the first text may be cut. It returns the
// column for what follows.
func (n *node) drawDoing(c grid.Canvas, x, y, w int, short bool) int {
	first, end := x, x+w
	draw := func(sign rune, style grid.Style, text string, is grid.Style) {
		need := grid.Width(text)
		if sign != 0 {
			need += 2
		}
		if text == "" || x > first && x+need > end {
			return
		}
		if sign != 0 {
			x = c.Rune(x, y, style, sign) + 1
		}
		x = c.Cut(x, y, end-x, is, text) + 2
	}
	if short && !n.IsUsual() {
		draw(0, 0, n.Role, theme.Ink)
	}
	draw(theme.Conflict, theme.Bad, n.StateDiffers(), theme.Strong)
	draw(theme.Fault, theme.Ink, n.Fault, theme.Strong)
	if r := n.Truncated; r.First > 0 {
		draw(theme.Removed, theme.Bad, "removed "+r.Text(), theme.Ink)
	}
	if after := n.tally.draw(c, x, y, end, n.Name); after > x {
		if x = after; n.doing == narrate.Campaigning {
			return x
		}
	}
	if n.held {
		draw(theme.Fault, theme.Ink, n.doing, theme.Strong)
	} else {
		draw(0, 0, n.doing, theme.Soft)
	}
	if n.upgraded {
		draw(0, 0, "upgraded", theme.Soft)
	}
	return x
}
