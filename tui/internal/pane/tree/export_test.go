package tree

import (
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// Geometry says where the last drawing has its axis, and which machine each row of the screen shows.
type Geometry struct {
	X, W     int // the cells of the axis. The last one only has the time To
	From, To sm.Time
	Zero     sm.Time // from which its labels count
	Column   func(sm.Time) int
	Folded   bool
	Alike    map[int][]replay.MachineView // all machines of a shared row
	Tries    map[int][]replay.MachineView // the other messages to the peer of a row
	Inside   map[int][]replay.MachineView // what is folded into a row
	AxisRow  int
	Rows     map[int]replay.MachineView // by y
}

func (t *Tree) Geometry(s *pane.Scene) Geometry {
	cols := layOut(s, t.size.W, t.need)
	g := Geometry{X: cols.bar, W: cols.barW, From: t.axis.from, To: t.axis.to, Rows: map[int]replay.MachineView{}}
	g.Alike = map[int][]replay.MachineView{}
	g.Tries = map[int][]replay.MachineView{}
	g.Inside = map[int][]replay.MachineView{}
	g.Zero = t.axis.zero
	g.Column = t.axis.column
	g.Folded = t.axis.folding.isFolded()
	for line := t.list.Top; line < min(t.treeLines(), t.list.Top+t.window()); line++ {
		if l := t.body[line]; l.machine.Known() && l.kind != callLine && !(t.request.isRetried() && l.depth == 1) {
			g.Rows[t.head(t.size.H)+line-t.list.Top] = l.machine
			g.Alike[t.head(t.size.H)+line-t.list.Top] = l.alike
			g.Tries[t.head(t.size.H)+line-t.list.Top] = l.tries
			g.Inside[t.head(t.size.H)+line-t.list.Top] = l.inside
		}
	}
	return g
}
