// Package election shows an election with a row for each voter: where its log ends, its answer and the reason. Below them are the
// commands that end the faults behind those reasons, and the election's tree if there is room.
package election

import (
	"slices"

	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/voters"
	"raftscope/replay"
	"raftscope/replay/resolve"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Pane shows the scene's subject, which is an election. Without a subject, it shows why no voter campaigns.
type Pane struct {
	pane.Base
	tree pane.Pane

	offers bool // it shows remedies
	of     rowsKey
	table  voters.Table
	cures  []voters.Remedy
	remedy string // the label of the one under the cursor; empty if that is on a voter

	top     int   // the first visible line below the titles
	lines   []int // the item on each line of the last drawing, or -1
	treeTop int   // the first row of the tree in the last drawing; 0: it had no room
}

// rowsKey is everything that the rows depend on.
type rowsKey struct {
	view     replay.View
	election sm.ID
}

// New returns the pane. It draws the tree below its rows.
func New(tree pane.Pane) *Pane { return &Pane{tree: tree} }

// Move implements pane.TimelineMover.
func (p *Pane) Move(*replay.Timeline) { p.of, p.table, p.cures = rowsKey{}, voters.Table{}, nil }

// Offer says whether the pane offers remedies.
func (p *Pane) Offer(remedies bool) {
	if remedies != p.offers {
		p.offers, p.of = remedies, rowsKey{}
		p.Touch()
	}
}

// OnRemedy reports whether enter runs a remedy.
func (p *Pane) OnRemedy(s *pane.Scene) bool {
	return p.sync(s) >= len(p.table.Rows) && len(p.cures) > 0
}

// HasRemedies reports whether there are rows below the voters.
func (p *Pane) HasRemedies(s *pane.Scene) bool {
	p.sync(s)
	return len(p.cures) > 0
}

// Version implements pane.Pane.
func (p *Pane) Version() uint64 { return p.Base.Version() + p.tree.Version() }

// Headline implements pane.View.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	return voters.Headline(s.View, electionOf(s))
}

func electionOf(s *pane.Scene) replay.MachineView {
	if m := s.View.Machine(s.Subject); voters.CanShow(s.View, m) {
		return m
	}
	return replay.MachineView{}
}

// sync makes the rows for the scene, and returns the item under the cursor. The items are the voters, and then the remedies.
func (p *Pane) sync(s *pane.Scene) int {
	if of := (rowsKey{s.View, s.Subject}); of != p.of {
		election := electionOf(s)
		p.of, p.table, p.cures = of, voters.Of(s.View, election), nil
		if isOver := election.Known() && !election.Open(); p.offers && (!isOver || s.View.NewestLeader() == "") {
			p.cures = p.table.Remedies(s.View)
		}
	}

	if i := slices.IndexFunc(p.cures, func(r voters.Remedy) bool { return r.Label == p.remedy && r.Node == s.Node }); i >= 0 {
		return len(p.table.Rows) + i
	}
	p.remedy = ""
	return max(0, slices.IndexFunc(p.table.Rows, func(r voters.Row) bool { return r.Node == s.Node }))
}

func (p *Pane) items() int { return len(p.table.Rows) + len(p.cures) }

// moveTo puts the cursor on the nearest item, and selects its node.
func (p *Pane) moveTo(item int, s *pane.Scene) pane.Action {
	if p.items() == 0 {
		return nil
	}
	p.Touch()

	node, remedy := p.itemAt(item)
	p.remedy = remedy
	return pane.SelectNode(s.View, node)
}

// Cursor returns the same as SelectNode, but changes nothing.
func (p *Pane) Cursor(s *pane.Scene) pane.Action {
	at := p.sync(s)
	if p.items() == 0 {
		return nil
	}

	node, _ := p.itemAt(at)
	return pane.SelectNode(s.View, node)
}

// itemAt returns the node of the nearest item, and its label if it is a remedy. There must be an item.
func (p *Pane) itemAt(item int) (node, remedy string) {
	item = max(0, min(item, p.items()-1))
	if item < len(p.table.Rows) {
		return p.table.Rows[item].Node, ""
	}

	r := p.cures[item-len(p.table.Rows)]
	return r.Node, r.Label
}

// Enter implements pane.Pane. The election stays selected until the user moves the cursor, so that other views show it too.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	if s.Node == "" && s.Subject != 0 {
		return pane.Select{Machine: s.Subject}
	}
	return p.SelectNode(s)
}

// SelectNode returns the action that selects the node under the cursor.
func (p *Pane) SelectNode(s *pane.Scene) pane.Action { return p.moveTo(p.sync(s), s) }

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	at := p.sync(s)
	switch by := pane.Distance(v, len(p.table.Rows)); {
	case by != 0:
		return p.moveTo(at+by, s)
	case v != pane.Open:
		return nil
	case p.OnRemedy(s):
		return pane.RunCommand{Line: resolve.Line(p.cures[at-len(p.table.Rows)].Commands), Picked: true}
	case s.Subject != 0:
		return pane.OpenSubject{Machine: s.Subject}
	}
	return nil
}

// Click implements pane.Pane. A click on the tree opens it.
func (p *Pane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	p.sync(s)
	switch {
	case p.treeTop > 0 && y >= p.treeTop:
		return pane.OpenSubject{Machine: s.Subject}, false
	case y < 0 || y >= len(p.lines) || p.lines[y] < 0:
		return nil, false
	}
	return p.moveTo(p.lines[y], s), true
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	return p.moveTo(p.sync(s)+max(-1, min(lines, 1)), s)
}

// copyWidth is the width of a copied table.
const copyWidth = 120

// Copy implements pane.Pane. It returns all voters.
func (p *Pane) Copy(s *pane.Scene) string {
	p.sync(s)
	l := p.layOut(s, copyWidth, pane.Far)
	l.lines = slices.DeleteFunc(l.lines, func(one voterLine) bool { return one.item < 0 || one.item >= len(p.table.Rows) })

	g := grid.New(copyWidth, 1+len(l.lines))
	l.drawTitles(g.All())
	for y, one := range l.lines {
		p.drawLine(g.All(), 1+y, s, &l, one)
	}
	return g.Plain()
}
