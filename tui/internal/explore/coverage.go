package explore

import (
	"fmt"
	"maps"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// Signs that only this screen has, so they are not in the help of the cockpit.
const becomes = '→'

// shades say how much of a cell is covered: nothing, under a third, under two thirds, more, and all.
var shades = [...]rune{theme.Waiting, '░', '▒', '▓', '█'}

func ascii() map[rune]byte {
	all := maps.Clone(theme.ASCII)
	all[becomes], all[shades[1]], all[shades[2]], all[shades[3]] = '>', ':', '+', '*'
	return all
}

// share says how much is covered.
func share(p searchstate.Progress) string {
	return fmt.Sprintf("%s of %s (%d%%)", human.Thousands(p.Covered), human.Thousands(p.Coverable), 100*p.Covered/max(1, p.Coverable))
}

// growth says whether more time is likely to cover more. It looks at the last quarter of the search.
func growth(p searchstate.Progress) string {
	var then searchstate.Point // when the coverage last grew before that quarter
	for _, point := range p.Growth {
		if point.Virtual <= p.Virtual-p.Virtual/4 && point.Covered > then.Covered {
			then = point
		}
	}
	if then.Covered == 0 || then.Covered < p.Covered {
		return "still growing"
	}
	return "no growth for " + human.Span(p.Virtual-then.Virtual) + " virtual"
}

// heatMap has a row for each fault, and a column for each kind of machine.
type heatMap struct {
	searchstate.Progress
	kinds, faults []string
	cells         map[[2]string]searchstate.Cell // by kind and fault
}

func newHeatMap(p searchstate.Progress) heatMap {
	m := heatMap{Progress: p, cells: make(map[[2]string]searchstate.Cell, len(p.Coverage))}
	for _, cell := range p.Coverage {
		if !slices.Contains(m.kinds, cell.Kind) {
			m.kinds = append(m.kinds, cell.Kind)
		}
		if !slices.Contains(m.faults, cell.Fault) {
			m.faults = append(m.faults, cell.Fault)
		}
		m.cells[[2]string{cell.Kind, cell.Fault}] = cell
	}
	return m
}

// kindGroup is a part of the catalogue. There is no room for the names of its kinds.
type kindGroup struct {
	title string
	style grid.Style
}

// groupFrom has the group that begins with a kind.
var groupFrom = map[*sm.Kind]kindGroup{
	catalog.Exec:        {"calls", theme.CPU},
	catalog.Entry:       {"storage", theme.Disk},
	catalog.AppendRPC:   {"messages", theme.Net},
	catalog.Replication: {"roles", theme.Soft},
}

const (
	faultWidth = 11  // the name of a fault, and a gap
	overhang   = 2   // of the last title
	widthHuge  = 190 // from this width of the screen, a cell has two columns
	legend     = "States and moves seen under each fault:"
)

// size returns the room that drawTall needs on a screen of a width, with a margin.
func (m heatMap) size(screen int) (w, h int) {
	cell := 1
	if screen >= widthHuge {
		cell = 2
	}
	return max(len(legend), faultWidth+cell*len(m.kinds)+overhang) + 2, len(m.faults) + 7
}

// drawTall draws all faults below each other.
func (m heatMap) drawTall(c grid.Canvas) {
	w, _ := c.Size()
	c.Cut(0, 0, w, theme.Strong, "Coverage "+share(m.Progress))
	c.Cut(0, 1, w, theme.Ink, growth(m.Progress))
	m.drawBlock(c.Rows(3, len(m.faults)+1), m.faults, max(1, (w-faultWidth-overhang)/max(1, len(m.kinds))))
	drawLegend(c, len(m.faults)+5)
}

// drawWide draws the faults in two blocks, if these fit next to each other.
func (m heatMap) drawWide(c grid.Canvas) {
	w, h := c.Size()
	c.Cut(c.Text(0, 0, theme.Strong, "Coverage "+share(m.Progress))+2, 0, w, theme.Ink, growth(m.Progress))
	width, rows := faultWidth+len(m.kinds)+overhang, len(m.faults)
	if 2*width <= w {
		width, rows = w/2, (rows+1)/2
	}
	rows = max(1, min(rows, h-6))
	shown := min(len(m.faults), max(1, w/width)*rows)
	x := 0
	for faults := range slices.Chunk(m.faults[:shown], rows) {
		m.drawBlock(c.Sub(grid.Rect{X: x, Y: 2, W: width, H: rows + 1}), faults, 1)
		x += width
	}
	if hidden := len(m.faults) - shown; hidden > 0 {
		c.Text(0, rows+3, theme.Soft, fmt.Sprint(hidden, " more on a larger screen"))
	}
	drawLegend(c, rows+4)
}

func (m heatMap) drawBlock(c grid.Canvas, faults []string, cellWidth int) {
	for y, fault := range faults {
		c.Cut(0, y+1, faultWidth-1, theme.Soft, grid.CleanFor(fault, faultWidth))
	}
	style := theme.Ink
	for i, kind := range m.kinds {
		x := faultWidth + i*cellWidth
		if g, ok := groupFrom[catalog.ByName(kind)]; ok {
			style = g.style
			c.Text(x, 0, theme.Soft, g.title)
		}
		for y, fault := range faults {
			if cell := m.cells[[2]string{kind, fault}]; cell.Covered <= 0 || cell.Coverable <= 0 {
				c.Fill(x, y+1, cellWidth, theme.Line, shades[0])
			} else {
				c.Fill(x, y+1, cellWidth, style, shades[1+min(3, 3*cell.Covered/cell.Coverable)])
			}
		}
	}
}

// drawLegend explains the shades, in two rows.
func drawLegend(c grid.Canvas, y int) {
	c.Text(0, y, theme.Soft, legend)
	x := 0
	for i, name := range [len(shades)]string{"none", "few", "half", "most", "all"} {
		x = c.Text(c.Rune(x, y+1, theme.Soft, shades[i])+1, y+1, theme.Soft, name) + 2
	}
}
