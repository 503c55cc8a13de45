package cluster

import (
	"slices"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// A fault stands in its node's row if it fits there, and otherwise in a note below the nodes.
const (
	notesMax = 4 // rows
	signW    = 2 // a sign and the blank after it
	between  = ", "
)

// reservedMax returns how many of w columns the node's faults may take from its log. On a narrow screen, a long fault would cost the
// table its columns, so it becomes a note.
func (n *nodeRow) reservedMax(w int) int {
	most := max(min(doingWMin, w/3)-2, w/4)
	switch afterTable := w - narrowEnd; {
	case !n.wantsTable || n.WrongFrom > 0:
		return most
	case afterTable >= cutMin:
		return min(most, afterTable)
	}
	return min(most, max(cutMin, w-furthestEnd))
}

// differsW returns the columns for the text that says that a node's state differs. It comes before the faults.
func (n *nodeRow) differsW() int {
	if n.WrongFrom == 0 {
		return 0
	}
	return signW + len(n.StateDiffers()) + 2
}

// reserved returns how many columns a node keeps after its log, on a screen of w columns.
func (n *nodeRow) reserved(w int) int {
	need := n.differsW()
	faults := n.Faults
	if inRow := n.faultsInRow(w); n.wantsTable && inRow < len(faults) { // the table does not move for what becomes a note
		faults = faults[:inRow]
		need += signW
	}

	for _, words := range faults { // the sign is as wide as what stands between two faults
		need += signW + grid.Width(words)
	}
	return min(need, n.reservedMax(w))
}

// reserved returns the most that a node with a row keeps.
func (p *Pane) reserved(w int) (most int) {
	for _, i := range p.shown {
		most = max(most, p.nodes[i].reserved(w))
	}
	return most
}

// faultsInRow returns how many of a node's faults stand in its row, on a screen of w columns.
func (n *nodeRow) faultsInRow(w int) int {
	room := n.reservedMax(w) - n.differsW()
	for i, words := range n.Faults {
		room -= signW + grid.Width(words)
		if room < 0 {
			return i
		}
	}
	return len(n.Faults)
}

// drawFaults draws the sign of a fault if the node has any, and those that fit. It returns the column for what follows.
func (n *nodeRow) drawFaults(c grid.Canvas, x, y int) int {
	if len(n.Faults) == 0 {
		return x
	}
	w, _ := c.Size()
	x = c.Rune(x, y, theme.Ink, theme.Fault)
	before := " "
	for _, words := range n.Faults[:n.faultsInRow(w)] {
		x = c.Text(x, y, theme.Ink, before)
		x = c.Text(x, y, theme.Strong, words)
		before = between
	}
	return x + 2
}

// faultNotes returns the text for the faults that stand in no node's row: "n1 and n2: slow disk; n3: timeouts x2". shown
// has the nodes with a row, and is nil if all have one.
func (p *Pane) faultNotes(w int, shown []int) string {
	var faults []string
	var nodes [][]string // for each fault
	for i := range p.nodes {
		n := &p.nodes[i]
		rest := n.Faults
		if shown == nil || slices.Contains(shown, i) {
			rest = rest[n.faultsInRow(w):]
		}
		for _, words := range rest {
			if !slices.Contains(faults, words) {
				faults = append(faults, words)
				nodes = append(nodes, nil)
			}
			at := slices.Index(faults, words)
			nodes[at] = append(nodes[at], n.Short)
		}
	}
	for i, names := range nodes {
		who := human.JoinAnd(names)
		if len(names) == len(p.nodes) && len(names) > 1 {
			who = "all nodes"
		}
		faults[i] = who + ": " + faults[i]
	}
	return strings.Join(faults, "; ")
}

func wrapNotes(notes string, w int) []string {
	if notes == "" {
		return nil
	}
	return grid.Wrap(notes, w-signW-2, notesMax)
}

// drawNotes draws the notes below the last node.
func (p *Pane) drawNotes(c grid.Canvas) {
	if len(p.notes) == 0 || len(p.shown) == 0 {
		return
	}
	last := &p.nodes[p.shown[len(p.shown)-1]]
	y := last.y + 1
	if last.below {
		y++
	}
	c.Rune(1, y, theme.Ink, theme.Fault)
	c.Lines(1+signW, y, theme.Ink, p.notes)
}
