package tree

import (
	"cmp"
	"slices"

	"raftscope/internal/explain/latency"
	"raftscope/replay"
)

// The cursor moves over lines: the root, what it waited for, the other rows, the table of lost writes, and the lists of a disk
// operation. It skips headings and blank lines.

// treeLines returns the number of lines above the table.
func (g *grower) treeLines() int { return len(g.rows) + len(g.waits) }

// tableLines returns the number of lines of the table, with its heading and the blank line above it.
func (g *grower) tableLines() int {
	if len(g.lost.writes) == 0 {
		return 0
	}
	return g.tableGap + 1 + len(g.lost.writes)
}

func (g *grower) lines() int { return g.tableEnd() + len(g.disk.lines) }

// tableEnd returns the line after the table.
func (g *grower) tableEnd() int { return g.treeLines() + g.tableLines() }

// diskLineAt returns a line of a disk operation's lists, or nil for other lines.
func (g *grower) diskLineAt(line int) *diskLine {
	if line < g.tableEnd() || line >= g.lines() {
		return nil
	}
	return &g.disk.lines[line-g.tableEnd()]
}

// firstLost returns the line of the first lost write.
func (g *grower) firstLost() int { return g.tableEnd() - len(g.lost.writes) }

// isHeading reports whether a line is a heading or blank.
func (g *grower) isHeading(line int) bool {
	if l := g.diskLineAt(line); l != nil {
		return !l.canSelect()
	}
	return line >= g.treeLines() && line < g.firstLost()
}

// skipHeadings returns the first line from one on at which the cursor stops. It looks down if dir is 1, and up if it is -1.
func (g *grower) skipHeadings(line, dir int) int {
	for g.isHeading(line) {
		if line == g.lines()-1 {
			dir = -1
		}
		line += dir
	}
	return line
}

// waitAt returns the wait in a line, or nil.
func (g *grower) waitAt(line int) *latency.WaitRow {
	if line < 1 || line > len(g.waits) {
		return nil
	}
	return &g.waits[line-1]
}

// rowAt returns the row in a line. For a wait and for the table, it is the root.
func (g *grower) rowAt(line int) int {
	if line >= g.treeLines() {
		return 0
	}
	return max(0, line-len(g.waits))
}

// isRow reports whether a line has a row of its own.
func (g *grower) isRow(line int) bool { return line == 0 || g.rowAt(line) > 0 }

// lineOf returns the line of a row.
func (g *grower) lineOf(row int) int {
	if row == 0 {
		return 0
	}
	return row + len(g.waits)
}

// machineAt returns what a line stands for. A wait stands for the operation that blocks the root, if there is one.
func (g *grower) machineAt(line int) *replay.Machine {
	if w := g.waitAt(line); w != nil && w.Operation() != nil {
		return w.Operation()
	}
	if l := g.diskLineAt(line); l != nil {
		return cmp.Or(l.machine, g.rows[0].Machine)
	}
	if line >= g.firstLost() {
		return g.lost.writes[line-g.firstLost()].Write.Machine
	}
	return g.rows[g.rowAt(line)].Machine
}

// findLine returns the line of a machine, or -1. Its own row comes before a wait for it.
func (g *grower) findLine(m *replay.Machine) int {
	if at := g.find(m); at >= 0 {
		return g.lineOf(at)
	}
	for line := 1; line < g.lines(); line++ {
		if !g.isRow(line) && g.machineAt(line) == m {
			return line
		}
	}
	return -1
}

// guides are the lines that join the rows of a tree. Bit d of a line's value says that a later line hangs on the same
// branch at depth d.
type guides []uint16

// of finds the guides of some captions, and reuses its own memory.
func (all guides) of(captions []caption) guides {
	all = slices.Grow(all[:0], len(captions))[:len(captions)]
	var below uint16
	for line := len(captions) - 1; line >= 0; line-- {
		own := uint16(1) << min(captions[line].depth, depthShown)
		all[line] = below & (own<<1 - 1)
		below = all[line] | own
	}
	return all
}
