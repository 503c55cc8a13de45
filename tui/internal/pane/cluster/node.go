package cluster

import (
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/copies"
	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/logdiff"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// nodeRow is a node with what its row says next to the log.
type nodeRow struct {
	*logdiff.NodeLog
	doing string          // empty: nothing
	op    *replay.Machine // that doing is about; may be nil
	y     int             // its row; 0: none
	below bool            // the next row has the entries that it has removed

	upgraded      bool
	wantsTable    bool // the subject has one, if there is room
	isRemovalTold bool // by the table

	tally   voteTally
	timer   pane.ElectionTimer // zero: none
	silence sm.Time            // since its last contact; negative: unknown
}

// read reads the nodes. Under load, it only reads their states, at the moment of the scene's figures.
func (p *Pane) read(s *pane.Scene) {
	p.nodes = p.nodes[:0]
	p.isGuided = s.Guided
	p.showsHeartbeats = s.Heartbeats
	if underLoad(s) {
		p.readUnderLoad(s)
		return
	}
	p.logs.Recalls, p.logs.Apart = true, true
	p.logs.Read(s)
	for i := range p.logs.Nodes {
		n := nodeRow{NodeLog: &p.logs.Nodes[i], wantsTable: wantsTable(s)}
		n.upgraded = s.View.Newest(catalog.Node, n.Name).Upgraded()
		if silence := s.SilenceOf(n.Name); silence > 0 {
			n.doing = "silent for " + human.Lasting(silence)
		} else if n.State.Up && !n.State.Frozen {
			n.read(s)
		} else if n.State.Unseen {
			n.doing = narrate.ActivityOf(s.View, n.Name).Text
		}
		n.readTimer(s)
		p.nodes = append(p.nodes, n)
	}
}

// read reads what a node is doing, without what its faults say.
func (n *nodeRow) read(s *pane.Scene) {
	v := s.View
	n.tally = tallyOf(s, n.Name)
	is := narrate.ActivityOf(v, n.Name)
	m := v.Of(is.Machine)
	if !m.Known() && v.CutOff(n.Name) || is.Text == narrate.Campaigning && leavesVotesToTable(s) {
		return
	}
	n.doing = grid.CleanFor(s.Alias.In(is.Text), 60)
	n.op = is.Machine
	if !m.Known() {
		return
	}
	slowRestore := m.Kind().Model() == catalog.Restore && m.Fault().Verb == catalog.FaultDelayed
	if m.IsHeld() || slowRestore {
		n.blame(m)
	}
}

// blame makes what a node is doing its first fault, because the user holds or delays that operation.
func (n *nodeRow) blame(op replay.MachineView) {
	if op.IsHeld() && op.Kind().Model() == catalog.Append { // it would say the same with less detail
		n.Faults = slices.DeleteFunc(n.Faults, func(words string) bool { return words == injected.DiskHeld })
	}
	n.Faults = slices.Insert(n.Faults, 0, n.doing)
	n.doing = ""
}

// countsDown reports whether a node's timer will start the next election at a known time. Next to a table, other timers only distract.
func (n *nodeRow) countsDown() bool {
	return !n.timer.Candidate && n.timer.Campaigns.Exact() && len(n.Faults) == 0
}

// leaveOut drops the words for what a node is doing, if it has a row of the table. That may be nil. The tree shows the work.
func (n *nodeRow) leaveOut(row *copies.Row, w int) {
	if row == nil {
		return
	}
	if isWork := n.op != nil && n.doing != narrate.Campaigning; isWork || !grid.Fits(n.doing, w) {
		n.doing = ""
	}
	n.isRemovalTold = n.Recalled != nil && n.Truncated.First == n.Truncated.Last
}

// divideRows divides the rows below the header. The nodes come first, then the notes about faults, and then the removed entries.
// It returns the notes if they have no room.
func (p *Pane) divideRows(s *pane.Scene, w, rows int, at string) (overflow string) {
	p.choose(rows, at)
	spare := rows - len(p.shown)

	notes := p.faultNotes(w, p.shown)
	p.notes = wrapNotes(notes, w)
	if len(p.notes) > spare {
		p.notes = nil
		overflow = notes
	}

	// A single one of several removals would look like the only one.
	showsRemovals := !underLoad(s) && len(pane.TruncationsOf(s)) <= spare-len(p.notes)
	y := 1
	for _, i := range p.shown {
		n := &p.nodes[i]
		n.y = y
		n.below = n.Recalled != nil && showsRemovals
		y++
		if n.below {
			y++
		}
	}
	return overflow
}

// choose decides which nodes have a row if there is only room for some: the one at the cursor, the one whose truncation is
// the subject, the leader, those with a fault, and then the others. Being busy earns no row, or the rows would change with each step.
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
		case n.Recalled != nil:
			return 1
		case n.Name == p.logs.Leader:
			return 2
		case len(n.Faults) > 0 || n.WrongFrom > 0:
			return 3
		}
		return 4
	}
	slices.SortStableFunc(p.shown, func(a, b int) int { return rank(a) - rank(b) })
	p.shown = p.shown[:max(0, rows)]
	slices.Sort(p.shown)
}

// cutMin is the fewest columns in which a text that is cut still says something.
const cutMin = 12

// drawDoing draws what the user did to a node and what it is doing. Only the first text may be cut. It returns the
// column for what follows.
func (n *nodeRow) drawDoing(c grid.Canvas, x, y, w int, short bool) int {
	first, end := x, x+w
	screenW, _ := c.Size()
	reserved := n.reserved(screenW)
	draw := func(sign rune, style grid.Style, text string, is grid.Style) {
		need := grid.Width(text)
		if sign != 0 {
			need += 2
		}
		if text == "" || x+need > end && (x > first || w < cutMin) {
			return
		}
		if sign != 0 {
			x = c.Rune(x, y, style, sign) + 1
		}
		x = c.Cut(x, y, end-x, is, text) + 2
	}
	roleFits := reserved == 0 || grid.Width(n.Role)+2+reserved <= w
	if short && !n.IsUsual() && roleFits {
		draw(0, 0, n.Role, theme.Ink)
	}
	draw(theme.Conflict, theme.Bad, n.StateDiffers(), theme.Strong)
	x = n.drawFaults(c, x, y)
	if r := n.Truncated; r.First > 0 && !n.below && !n.isRemovalTold {
		draw(theme.Removed, theme.Bad, "removed "+r.Text(), theme.Ink)
	}
	if after := n.tally.draw(c, x, y, end, n.Name); after > x {
		if x = after; n.doing == narrate.Campaigning {
			return x
		}
	}
	draw(0, 0, n.doing, theme.Soft)
	if n.upgraded {
		draw(0, 0, "upgraded", theme.Soft)
	}
	return x
}
