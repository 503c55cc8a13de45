package tree

import (
	"cmp"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// rootRow is what a list shows of an operation. It has no timeline, and its texts are not clean yet.
type rootRow struct {
	node         string
	words, names narrate.MachineLabel
	born, took   sm.Time
	hasMoved     bool
	lastMove     int // the position of that event

	hasSign bool
	sign    styledSign
	state   string // or how it has ended
}

func rootRowOf(v replay.View, m replay.MachineView) rootRow {
	r := rootRow{node: m.Node(), born: m.Born(), lastMove: facts.LastMove(m), state: m.StateName()}
	r.words = narrate.LabelOf(v, m.Machine)
	r.names = namesOf(m)

	motion, took := v.Motion(m)
	r.took = took
	r.hasMoved = motion != replay.NeverMoved
	if m.Open() && !m.IsHeld() {
		return r
	}

	ending, why := latency.EndingOf(v, m)
	r.hasSign = true
	r.sign = endSign(m, ending)
	switch ending {
	case latency.BarHeld:
		r.sign = styledSign{theme.Fault, theme.Strong}
		why = catalog.AttrHeld
	case latency.BarRemoved:
		why, _ = pane.ToldOfEntry(v, m)
	}

	r.state = cmp.Or(m.Text(catalog.AttrTold), why, m.Reason())
	if r.sign.mark != theme.Done {
		r.state = cmp.Or(r.state, strings.ToLower(m.StateName()))
	}
	return r
}

func (r *rootRow) draw(c grid.Canvas, s *pane.Scene, cols rootColumns, y int) {
	w, _ := c.Size()
	c.Cut(1, y, cols.label-2, theme.Strong, s.NodeName(r.node, cols.label))

	l := r.words
	if s.Names {
		l = r.names
	}
	end := cols.began - 11
	x := c.Cut(cols.label, y, end-cols.label, theme.Ink, s.Shown(l.What))
	if end-x > 3 {
		c.Cut(x+1, y, end-x-1, theme.Soft, s.Shown(l.Detail))
	}

	var b [24]byte
	c.Right(cols.began, y, theme.Soft, string(strconv.AppendFloat(b[:0], float64(r.born)/1e9, 'f', 3, 64)))
	if r.hasMoved {
		c.Right(cols.took, y, theme.Ink, human.UnitOf(1e6).Text(r.took))
	}

	x = cols.ended
	if r.hasSign {
		r.sign.draw(c, x, y)
		x += signWidth
	}
	c.Cut(x, y, w-x, theme.Soft, grid.CleanFor(r.state, w))
}
