package draw

import (
	"strconv"
	"strings"

	"raftscope/internal/explain/logdiff"
	"raftscope/replay"
	"raftscope/sm/catalog"
)

// header draws the time of a panel and the indexes above its boxes.
func (p *logsPicture) header(l *logsPanel, y float64) {
	p.Text(l.x, y, l.caption(), timeStyle)
	if p.last == 0 {
		return
	}
	y += 24
	if p.before > 0 {
		p.Text(l.x+p.before/2, y, catalog.Range{First: 1, Last: p.from - 1}.Text(), softCenter)
	}
	if p.after > 0 {
		p.Text(l.x+p.width()-p.after/2, y, catalog.Range{First: p.to + 1, Last: p.last}.Text(), softCenter)
	}
	wide := softStyle.Width(strconv.FormatUint(p.to, 10)) + 5
	step := 1 + uint64(wide/p.boxW)
	for index := p.from; index <= p.to; index++ {
		x := p.left(index) + p.boxW/2
		if (p.to-index)%step == 0 && (p.before == 0 || x-wide/2 >= p.before) && (p.after == 0 || x+wide/2 <= p.left(p.to+1)) {
			p.Text(l.x+x, y, strconv.FormatUint(index, 10), softCenter)
		}
	}
}

// state returns what a node is, in lines. A low row has room for one.
func (p *logsPicture) state(n *logdiff.NodeLog) []string {
	lines := stateOf(n)
	if len(p.names) > rowsMax {
		return []string{strings.Join(lines, ", ")}
	}
	return lines
}

// row draws the log of a node at one moment. It returns how much room it needs below the boxes.
func (p *logsPicture) row(panel int, name string, y float64) (below float64) {
	l := &p.panels[panel]
	n := l.Find(name)
	if n == nil {
		return 0
	}
	lines := p.state(n)
	for i, line := range lines {
		middle := float64(i) - float64(len(lines)-1)/2
		p.Text(l.x-starRoom-l.stateW, y+p.boxH/2+4+14*middle, softStyle.Cut(line, l.stateW), softStyle)
	}
	if n.State.Role == catalog.Leader {
		p.marks.leader = true
		p.Star(Ink, Pt(l.x-15, y+p.boxH/2), 7)
	} else {
		p.vote(l, name, Pt(l.x-15, y+p.boxH/2))
	}
	if p.last == 0 {
		return 0
	}
	for _, c := range p.cells(l, n) {
		b := rect(l.x+p.left(c.First)+1, y, p.left(c.Last+1)-p.left(c.First)-2, p.boxH)
		p.box(b, n, &c)
		if l.Conflicts(n, c.MachineView, c.Last) {
			p.markConflict(b)
		}
		p.drawCellText(b, n, &c)
	}
	if last := n.Committed; last > 0 && last+1 >= p.from && (last <= p.to || last == p.last) {
		p.marks.committed = true
		x := l.x + p.left(last+1)
		p.Upright(Ink, 3, x, y-4, y+p.boxH+4)
	}
	return p.drawRemoved(panel, n, y+p.boxH+3)
}

// box draws the box of a cell, without its words.
func (p *logsPicture) box(b Box, n *logdiff.NodeLog, c *logCell) {
	committed := n.Committed >= min(n.Last(), c.Last)
	tip := c.tip()
	switch {
	case !c.isEntry() && committed:
		p.Fill(b, 2, Rule, c.text)
	case !c.isEntry():
		p.Outline(b, 2, Band, Edge, c.text)
	case committed:
		p.Fill(b, 2, Tint(c.term), tip)
	case c.Known() && c.OrdinaryState() == catalog.Created:
		p.marks.writing = true
		p.Fill(b, 2, Pale(c.term), tip)
		p.dashes(b, Strong(c.term))
	default:
		p.marks.pale = true
		p.marks.restarted = p.marks.restarted || n.State.Life > 1 && n.Committed == 0
		p.Outline(b, 2, Pale(c.term), Strong(c.term), tip)
	}
}

// cachedSign precedes the term of an entry that is not synced, as in the cockpit.
const cachedSign = "°"

// drawCellText writes the term of an entry and what it does, or a word about several.
func (p *logsPicture) drawCellText(b Box, n *logdiff.NodeLog, c *logCell) {
	x, middle := b.X+b.W/2, b.Y+b.H/2
	text, term := doesStyle.Cut(c.text, b.W-4), replay.TermText(c.term)
	if c.isEntry() && n.Cached.Has(c.Last) {
		p.marks.cached = true
		term = cachedSign + term
	}
	switch {
	case !c.isEntry():
		p.Text(x, middle+4, text, doesStyle)
	case p.texts:
		p.Text(x, b.Y+17, term, termStyle)
		p.Text(x, b.Y+32, text, doesStyle)
	default:
		p.Text(x, middle+5, term, termStyle)
	}
}

// dashes draws a dashed edge around a box.
func (p *logsPicture) dashes(b Box, role Role) {
	corners := b.Corners()
	p.Dashed(role, 1, append(corners, corners[0])...)
}

// markConflict marks a box whose entries conflict with the leader's.
func (p *logsPicture) markConflict(b Box) {
	p.marks.conflict = true
	x := b.X + b.W
	p.Polygon(Bad, Pt(x-9, b.Y), Pt(x, b.Y), Pt(x, b.Y+9))
}

// drawRemoved draws the entries that a node has no longer, struck out. It returns the height.
func (p *logsPicture) drawRemoved(panel int, n *logdiff.NodeLog, y float64) (height float64) {
	l := &p.panels[panel]
	gone := l.gone[n]
	for index := max(gone.First, p.from); index <= min(gone.Last, p.to) && gone.First > 0; index++ {
		_, removed := l.At(n, index)
		was := cellOf(removed)
		if panel > 0 {
			earlier := &p.panels[panel-1].Logs
			was = cellAt(earlier, earlier.Find(n.Name), index)
		}
		if !was.isEntry() {
			continue
		}
		b := rect(l.x+p.left(index)+1, y, p.boxW-2, 16)
		was.Last = index
		p.Fill(b, 2, Gone, "removed "+was.tip())
		text := was.text
		if !p.texts || text == "" || doesStyle.Width(text) > b.W-4 {
			text = replay.TermText(was.term)
		}
		p.Text(b.X+b.W/2, y+12, text, goneStyle)
		p.marks.gone, height = true, b.H+3
	}
	return height
}
