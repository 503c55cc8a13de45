package cluster

import (
	"slices"
	"strconv"

	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// cursor is a node, or an entry in its log.
type cursor struct {
	node  string
	index uint64 // 0: the node itself
}

// at returns where the cursor is: on what is selected, if that has a place here.
func (p *Pane) at(s *pane.Scene) cursor {
	if s.Node != "" && p.logs.Find(s.Node) != nil {
		return cursor{node: s.Node}
	}
	if m := s.Machine(); m.Known() && m.Kind().Ordinary() == catalog.Entry && p.logs.Find(m.Node()) != nil {
		_, index, _ := m.Position()
		return cursor{m.Node(), index}
	}
	if p.logs.Find(p.cursor.node) != nil {
		return cursor{node: p.cursor.node}
	}
	if len(p.logs.Nodes) > 0 {
		return cursor{node: p.logs.Nodes[0].Name}
	}
	return cursor{}
}

// Enter implements pane.Pane. The cursor returns to the node where it was, whatever is selected elsewhere.
// So you always know which node the next key is about.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	p.logs.Read(s)
	node := p.cursor.node
	if p.logs.Find(node) == nil && len(p.logs.Nodes) > 0 {
		node = p.logs.Nodes[0].Name
	}
	return p.pick(cursor{node: node})
}

// Do implements pane.Pane. Up and down select a node, and left and right an entry of its log,
// beginning with the newest one.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.logs.Read(s)
	at := p.at(s)
	if underLoad(s) && (v == pane.Fold || v == pane.Unfold) {
		return nil
	}
	if by := pane.Distance(v, pane.Far); by != 0 {
		return p.pick(cursor{node: p.logs.Next(at.node, by)})
	}
	switch v {
	case pane.Fold:
		return p.pick(p.entry(at, -1))
	case pane.Unfold:
		return p.pick(p.entry(at, 1))
	case pane.Open:
		if a, ok := p.pick(at).(pane.Select); ok && a.Machine != 0 {
			return pane.Subject{Machine: a.Machine}
		}
	}
	return nil
}

// entry returns the cursor on the next or the previous entry of its node. The node itself comes
// after the newest entry and before it.
func (p *Pane) entry(at cursor, by int) cursor {
	n := p.logs.Find(at.node)
	if n == nil || n.Span.Last == 0 {
		return at
	}
	switch {
	case at.index == 0:
		at.index = n.Span.Last
	case by < 0:
		at.index = max(at.index-1, n.Span.First)
	case at.index >= n.Span.Last:
		at.index = 0
	default:
		at.index++
	}
	return at
}

// pick moves the cursor and selects what is there.
func (p *Pane) pick(at cursor) pane.Action {
	if at.node == "" {
		return nil
	}
	if at != p.cursor {
		p.cursor = at
		p.Touch()
	}
	return p.logs.Select(at.node, at.index)
}

// Click implements pane.Pane.
func (p *Pane) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	row := slices.IndexFunc(p.nodes, func(n node) bool { return n.y == y })
	if y < 1 || row < 0 {
		return nil, false
	}
	at := cursor{node: p.nodes[row].Name}
	if lay := &p.lay; lay.first > 0 && x >= lay.cells && x < lay.x(lay.last+1) {
		at.index = lay.first + uint64((x-lay.cells)/lay.cellW)
	}
	return p.pick(at), true
}

// Copy implements pane.Pane. It returns "n1 2/5 set x=1 stored" for an entry and "n1 leader, term
// 2" for a node.
func (p *Pane) Copy(s *pane.Scene) string {
	node, index := p.Cell(s)
	if n := p.logs.Find(node); n != nil && index == 0 {
		return grid.Clean(n.Name) + " " + n.Role + ", term " + strconv.FormatUint(n.State.Term, 10)
	}
	if e := s.Machine(); e.Known() {
		return pane.EntryText(e)
	}
	return ""
}

// Cell implements pane.Cells.
func (p *Pane) Cell(s *pane.Scene) (node string, index uint64) {
	p.logs.Read(s)
	at := p.at(s)
	return at.node, at.index
}
