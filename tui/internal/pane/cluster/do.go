package cluster

import (
	"slices"
	"strconv"

	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// logCursor is a node, or an entry in its log.
type logCursor struct {
	node      string
	index     uint64 // 0: the node itself
	isRemoved bool   // the entry is in the row of those that the node has removed
}

// at returns where the cursor is: on what is selected, if that has a place here.
func (p *Pane) at(s *pane.Scene) logCursor {
	if s.Node != "" && p.logs.Find(s.Node) != nil {
		return logCursor{node: s.Node}
	}
	if m := s.Machine(); m.Known() && m.Kind().Ordinary() == catalog.Entry && p.logs.Find(m.Node()) != nil {
		_, index, _ := m.Position()
		n := p.logs.Find(m.Node())
		return logCursor{node: n.Name, index: index, isRemoved: p.logs.KeepsApart(n) && p.logs.RemovedAt(n, index) == m.Machine}
	}
	if p.logs.Find(p.cursor.node) != nil {
		return logCursor{node: p.cursor.node}
	}
	if len(p.logs.Nodes) > 0 {
		return logCursor{node: p.logs.Nodes[0].Name}
	}
	return logCursor{}
}

// Enter implements pane.Pane. The cursor returns to the node where it was, whatever is selected elsewhere.
// So you always know which node the next key is about.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	p.logs.Read(s)
	node := p.cursor.node
	if p.logs.Find(node) == nil && len(p.logs.Nodes) > 0 {
		node = p.logs.Nodes[0].Name
	}
	return p.pick(logCursor{node: node})
}

// Do implements pane.Pane. Up and down select a node, and left and right an entry of its log,
// beginning with the newest one. Down from an entry leads to the row of removed ones, if the node has that.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.logs.Read(s)
	at := p.at(s)
	if underLoad(s) && (v == pane.Fold || v == pane.Unfold) {
		return nil
	}
	if to, ok := p.otherRow(at, v); ok {
		return p.pick(to)
	}
	if by := pane.Distance(v, pane.Far); by != 0 {
		return p.pick(logCursor{node: p.logs.Next(at.node, by)})
	}
	switch v {
	case pane.Fold:
		return p.pick(p.entry(at, -1))
	case pane.Unfold:
		return p.pick(p.entry(at, 1))
	case pane.Open:
		if a, ok := p.pick(at).(pane.Select); ok && a.Machine != 0 {
			return pane.OpenSubject{Machine: a.Machine}
		}
	}
	return nil
}

// otherRow returns where a verb leads between a node's log and the row of its removed entries. ok is false if it leads elsewhere.
func (p *Pane) otherRow(at logCursor, v keys.Verb) (to logCursor, ok bool) {
	hasRow := slices.ContainsFunc(p.nodes, func(n nodeRow) bool { return n.below && n.Name == at.node })
	if !hasRow || at.index == 0 {
		return at, false
	}

	switch r := p.logs.Find(at.node).Truncated; {
	case v == pane.Down && !at.isRemoved:
		return logCursor{node: at.node, index: max(r.First, min(at.index, r.Last)), isRemoved: true}, true
	case v == pane.Up && at.isRemoved:
		return logCursor{node: at.node, index: at.index}, true
	}
	return at, false
}

// entry returns the cursor on the next or the previous entry of its node. The node itself comes
// after the newest entry and before it.
func (p *Pane) entry(at logCursor, by int) logCursor {
	n := p.logs.Find(at.node)
	if n == nil {
		return at
	}

	last := n.Span.Last
	if !p.logs.KeepsApart(n) { // removed entries keep their cells for a moment
		last = max(last, min(n.Truncated.Last, p.logs.Last))
	}
	switch {
	case at.isRemoved && by < 0:
		at.index = max(at.index-1, n.Truncated.First)
	case at.isRemoved:
		at.index = min(at.index+1, n.Truncated.Last)
	case last == 0:
	case at.index == 0:
		at.index = last
	case by < 0:
		at.index = max(at.index-1, n.Span.First)
	case at.index >= last:
		at.index = 0
	default:
		at.index++
	}
	return at
}

// pick moves the cursor and selects what is there.
func (p *Pane) pick(at logCursor) pane.Action {
	if at.node == "" {
		return nil
	}
	if at != p.cursor {
		p.cursor = at
		p.Touch()
	}
	if n := p.logs.Find(at.node); n != nil && at.isRemoved {
		return p.logs.SelectRemoved(n, at.index)
	}
	return p.logs.Select(at.node, at.index)
}

// Click implements pane.Pane.
func (p *Pane) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	row := slices.IndexFunc(p.nodes, func(n nodeRow) bool { return n.y == y || n.below && n.y+1 == y })
	if y < 1 || row < 0 {
		return nil, false
	}
	at := logCursor{node: p.nodes[row].Name}
	if lay := &p.lay; !underLoad(s) && lay.first > 0 && x >= lay.cells && x < lay.x(lay.last+1) {
		at.index = lay.first + uint64((x-lay.cells)/lay.cellW)
	}
	if y == p.nodes[row].y {
		return p.pick(at), true
	}

	if p.logs.RemovedAt(p.nodes[row].NodeLog, at.index) == nil {
		return p.pick(logCursor{node: at.node}), false
	}
	at.isRemoved = true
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

// Cell implements pane.LogPane.
func (p *Pane) Cell(s *pane.Scene) (node string, index uint64) {
	p.logs.Read(s)
	at := p.at(s)
	return at.node, at.index
}
