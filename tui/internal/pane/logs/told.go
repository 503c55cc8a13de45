package logs

import (
	"slices"

	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Widths of a column for one write and its answer.
const (
	toldLeast = 10 // "x=1  error"
	toldMin   = 17 // "x=10  no answer"
	toldGood  = 21 // "x=10  no answer yet"
	toldMax   = 30
)

// drawTold draws what the clients were told whose writes are at an index. If there are several
// writes, the one in the best log comes first. The others conflict with it, or were removed. It reports
// whether there are such clients. picked is the removed entry whose write the cursor is on, or nil.
func (p *View) drawTold(c grid.Canvas, s *pane.Scene, y int, index uint64, picked *replay.Machine) (anyTold bool) {
	w, _ := c.Size()
	x := p.lay.words
	width := toldMax
	if w-x < 2*toldMax {
		width = max(toldMin, min(w-x-toldLeast, toldGood))
	}
	all := p.different(index)
	if at := indexOfCopy(all[:], picked); picked != nil && (at < 0 || w-x-at*width < toldLeast) { // the cursor must be visible
		all = [len(all)]replay.MachineView{s.View.Of(picked)}
		x = max(0, min(x, w-toldLeast))
		c.Fill(x, y, w-x, theme.Ink, ' ')
	}
	if !all[1].Known() {
		width = w - x
	}
	short := p.lay.cellW < p.logs.CellW(pane.ContentsMin) // the cells have no contents
	for i, e := range all {
		if !e.Known() || w-x < toldLeast {
			break
		}
		at, end := x, min(w, x+width-2)
		told, brief := pane.ToldOfEntry(s.View, e)
		contents := pane.EntryContents(e.Machine, width)
		if told == "" && (contents == "" || !short) { // there is nothing to add to its cell
			continue
		}
		anyTold = anyTold || told != ""
		if i == len(all)-1 || !all[i+1].Known() {
			end = w
		}
		if facts.IsTruncated(e) {
			at = c.Rune(at, y, theme.Bad, theme.Removed) + 1
		}
		if short || told != "" && all[1].Known() {
			at = c.Cut(at, y, end-at, theme.Ink, contents) + 2
		}
		if !grid.Fits(told, end-at) { // an answer is never cut; the explanation of the write has all of it
			told = brief
		}
		at = c.Cut(at, y, end-at, theme.Soft, told)
		if indexOfCopy(all[i:i+1], picked) == 0 {
			c.Mark(x, y, at-x, grid.Selected|grid.Underline)
		}
		if facts.IsTruncated(e) && s.View.Writer(e.Machine).Known() {
			p.lostSpots = append(p.lostSpots, lostSpot{grid.Rect{X: x, Y: y, W: at - x, H: 1}, e.ID()})
		}
		x += width
	}

	if w-x >= toldLeast && p.hasForgotten(index, all[:]) {
		c.Text(x, y, theme.Soft, pane.NotLoaded)
		return true
	}
	return anyTold
}

// hasForgotten reports whether a node has an entry at an index of which a long run has loaded no copy.
func (p *View) hasForgotten(index uint64, loaded []replay.MachineView) bool {
	for i := range p.logs.Nodes {
		term := p.logs.Nodes[i].Forgotten(index)
		isCopy := func(e replay.MachineView) bool {
			if !e.Known() {
				return false
			}
			has, _, _ := e.Position()
			return has == term
		}
		if term > 0 && !slices.ContainsFunc(loaded, isCopy) {
			return true
		}
	}
	return false
}

// different returns the different entries that the nodes have at an index, or had a moment ago. It
// returns at most four, and the zero view for the rest.
func (p *View) different(index uint64) (all [4]replay.MachineView) {
	l, n := &p.logs, 0
	add := func(e replay.MachineView) {
		if !e.Known() || n == len(all) {
			return
		}
		for _, other := range all[:n] {
			if replay.SameEntry(other.Machine, e.Machine) {
				return
			}
		}
		all[n] = e
		n++
	}
	is, _ := l.At(l.Best(), index)
	add(is)
	for i := p.lay.first; i < p.lay.more; i++ {
		is, was := l.At(&l.Nodes[i], index)
		add(is)
		add(was)
	}
	return all
}
