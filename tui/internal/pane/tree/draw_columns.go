package tree

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
)

// columnLayout are the positions of the columns. Those of an ordinary write only depend on the width, so nothing moves when its
// tree grows. No column gets narrower in a wider pane.
type columnLayout struct {
	label, labelW int // the captions, with the states at their end
	bar, barW     int // barW is 0 if there is no room for the axis
	took          int // the column after the numbers. Then there is a sign if the axis has none
}

// Widths of the columns.
const (
	nameMax    = pane.NameMax
	stateWidth = len("replicating")
	tookWidth  = 7
	signWidth  = 2

	barMin   = 10 // without this room, there are only numbers
	barUsual = 28 // only what matters may take room from it
	barWords = 20 // the bars of a request keep this, for the names of their states
	barMax   = 160

	// The captions of an ordinary write have these widths at 80 columns and from usualWidth on.
	labelNarrow = 45
	labelUsual  = 54
	usualWidth  = 100
)

// nodeColumn returns the column after the cursor and the names of the nodes.
func nodeColumn(s *pane.Scene) int {
	widest := 2
	for _, n := range s.View.Nodes() {
		widest = max(widest, min(nameMax, grid.Width(s.NodeName(n, nameMax))))
	}
	return widest + 3
}

// fixedWidth returns the columns that neither the captions nor the axis can use.
func fixedWidth(s *pane.Scene) int { return nodeColumn(s) + 1 + tookWidth + signWidth }

// layOut divides a width between the captions and the axis.
func layOut(s *pane.Scene, w int, need captionWidths) columnLayout {
	c := columnLayout{label: nodeColumn(s)}
	room := w - fixedWidth(s)

	usual := min(labelNarrow+(w-80)*(labelUsual-labelNarrow)/(usualWidth-80), labelUsual)
	c.labelW = max(need.names, min(max(usual, need.brief), room-barMin), min(need.long, room-barUsual))
	if need.isRequest {
		c.labelW = max(need.names, min(usual, room-barMin), min(need.brief, room-barWords))
	}
	c.labelW = min(c.labelW, room)
	c.bar = c.label + c.labelW + 1

	if room-c.labelW >= barMin {
		c.barW = min(room-c.labelW, barMax)
	}
	c.took = c.bar + c.barW + tookWidth
	return c
}
