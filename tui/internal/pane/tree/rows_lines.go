package tree

import (
	"cmp"
	"slices"
	"time"

	"raftscope/internal/explain/injected"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/meanwhile"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
)

// The cursor moves over lines: the body, a transaction, the table of lost writes, and the lists of a disk operation. It skips
// headings, faults and blank lines.

// bodyLine is a line of the body.
type bodyLine struct {
	kind    lineKind
	depth   int
	machine replay.MachineView // whose state and bar it has; may be the zero view

	row      int                  // of a rowLine
	alike    []replay.MachineView // all machines of a rowLine that stands for several
	wait     *latency.WaitRow
	neighbor *meanwhile.Neighbor
	faults   injected.List // of a faultLine. They are alike

	// See fold_summary.go.
	inside        []replay.MachineView // that are folded into it
	tries         []replay.MachineView // other messages to its peer
	hasNewsInside bool                 // the step has changed one of either
}

// has reports whether a line stands for a machine.
func (l *bodyLine) has(m *replay.Machine) bool {
	return l.machine.Machine == m || slices.ContainsFunc(l.alike, func(other replay.MachineView) bool { return other.Machine == m })
}

type lineKind uint8

const (
	rowLine  lineKind = iota
	callLine          // a request with all its attempts
	waitLine
	neighborLine
	blankLine
	headingLine // of the story
	faultLine
	storyLine
)

// listRows makes a line of each row. Rows that failed alike share one.
func (g *rowBuilder) listRows() {
	g.body = g.body[:0]
	for i := range g.rows {
		r := &g.rows[i]
		shared := g.lineToShare(r)
		if shared == nil {
			g.body = append(g.body, bodyLine{depth: r.Depth, machine: r.MachineView, row: i})
			continue
		}

		if shared.alike == nil {
			shared.alike = append(shared.alike, shared.machine)
		}
		shared.alike = append(shared.alike, r.MachineView)
		if r.Open() && !shared.machine.Open() { // the line has only failed once all have
			shared.machine = r.MachineView
		}
	}
	if g.request.isRetried() {
		g.body[0].kind = callLine
	}
}

// together is how close the messages are that a leader sends to its followers at once.
const together = sm.Time(time.Millisecond)

// lineToShare returns the line of an earlier row that has failed like this one, or nil.
func (g *rowBuilder) lineToShare(r *machineRow) *bodyLine {
	if g.apart || g.hasNames || r.Shown > 0 || r.Machine == g.pins.selection {
		return nil
	}

	for at := len(g.body) - 1; at > 0 && g.body[at].row > r.Parent; at-- {
		other := &g.rows[g.body[at].row]
		if other.Parent == r.Parent && other.Kind() == r.Kind() && other.Shown == 0 && g.failedAlike(other, r) {
			return &g.body[at]
		}
		if pane.IsWrite(r.MachineView) { // attempts keep their order
			break
		}
	}
	return nil
}

// failedAlike reports whether two effects of one row have failed in the same way.
func (g *rowBuilder) failedAlike(a, b *machineRow) bool {
	isRetry := a.Failed() && b.Failed() && failureOf(g.v, a.MachineView) == failureOf(g.v, b.MachineView)
	switch {
	case g.isRemoval(a):
		return isRetry && a.Label() == b.Label()
	case !g.request.exists():
		return false
	case pane.IsWrite(a.MachineView):
		return isRetry && hiddenEffects(a)+hiddenEffects(b) == 0
	}

	tries := g.request.setbacks.tries
	apart := max(a.Born(), b.Born()) - min(a.Born(), b.Born())
	isBroadcast := a.Subject() != b.Subject() && apart < together && tries[a.Machine] == tries[b.Machine]
	return isBroadcast && g.lostAlike(a.MachineView, b.MachineView)
}

// treeLines returns the number of lines of the body.
func (g *rowBuilder) treeLines() int { return len(g.body) }

// lineAt returns a line of the body, or nil for other lines.
func (g *rowBuilder) lineAt(at int) *bodyLine {
	if at < 0 || at >= len(g.body) {
		return nil
	}
	return &g.body[at]
}

// tableLines returns the number of lines of the table, with its heading and the blank line above it.
func (g *rowBuilder) tableLines() int {
	if len(g.lost.writes) == 0 {
		return 0
	}
	return g.tableGap + 1 + len(g.lost.writes)
}

func (g *rowBuilder) lines() int { return g.tableEnd() + len(g.disk.lines) }

// tableStart returns the line after the transaction.
func (g *rowBuilder) tableStart() int { return g.treeLines() + g.transaction.lines() }

// tableEnd returns the line after the table.
func (g *rowBuilder) tableEnd() int { return g.tableStart() + g.tableLines() }

// diskLineAt returns a line of a disk operation's lists, or nil for other lines.
func (g *rowBuilder) diskLineAt(line int) *diskLine {
	if line < g.tableEnd() || line >= g.lines() {
		return nil
	}
	return &g.disk.lines[line-g.tableEnd()]
}

// firstLost returns the line of the first lost write.
func (g *rowBuilder) firstLost() int { return g.tableEnd() - len(g.lost.writes) }

// isHeading reports whether a line is a heading or blank.
func (g *rowBuilder) isHeading(line int) bool {
	if l := g.diskLineAt(line); l != nil {
		return !l.canSelect()
	}
	if l := g.lineAt(line); l != nil {
		return l.kind == blankLine || l.kind == headingLine || l.kind == faultLine
	}
	if line < g.tableStart() {
		return !g.transaction.canSelect(line - g.treeLines())
	}
	return line < g.firstLost()
}

// isTitle reports whether a line only names the lines below it.
func (g *rowBuilder) isTitle(line int) bool {
	if l := g.lineAt(line); l != nil {
		return l.kind == headingLine
	}
	return line >= g.tableStart() && g.isHeading(line) && line+1 < g.lines() && !g.isHeading(line+1)
}

// skipHeadings returns the first line from one on at which the cursor stops. It looks down if dir is 1, and up if it is -1.
func (g *rowBuilder) skipHeadings(line, dir int) int {
	for g.isHeading(line) {
		if line == g.lines()-1 {
			dir = -1
		}
		line += dir
	}
	return line
}

// rowAt returns the row in a line. For other lines, it is the root.
func (g *rowBuilder) rowAt(line int) int {
	if l := g.lineAt(line); l != nil {
		return l.row
	}
	return 0
}

// isRow reports whether a line has a row of its own.
func (g *rowBuilder) isRow(line int) bool {
	l := g.lineAt(line)
	return l != nil && l.kind == rowLine
}

// lineOf returns the line of a row.
func (g *rowBuilder) lineOf(row int) (at int) {
	for i := range g.body {
		if l := &g.body[i]; l.kind <= callLine && l.row <= row {
			at = i
		}
	}
	return at
}

// machineAt returns what a line stands for. A wait stands for the operation that blocks the root, if there is one.
func (g *rowBuilder) machineAt(line int) *replay.Machine {
	switch l := g.lineAt(line); {
	case l == nil:
	case l.kind == waitLine:
		return cmp.Or(l.wait.Operation(), g.rows[0].Machine)
	case l.kind == neighborLine || l.kind == storyLine:
		return l.machine.Machine
	}
	if l := g.diskLineAt(line); l != nil {
		return cmp.Or(l.machine, g.rows[0].Machine)
	}
	if line >= g.firstLost() {
		return g.lost.writes[line-g.firstLost()].Write.Machine
	}
	return g.rows[g.rowAt(line)].Machine
}

// findLine returns the line of a machine, or -1. Its own row comes before a wait for it. A shared line stands for its first row.
func (g *rowBuilder) findLine(m *replay.Machine) int {
	if at := slices.IndexFunc(g.body, func(l bodyLine) bool { return l.kind <= callLine && g.rows[l.row].Machine == m }); at >= 0 {
		return at
	}
	for line := range g.lines() {
		if !g.isRow(line) && g.machineAt(line) == m {
			return line
		}
	}
	return -1
}

// guideLines are the lines that join the rows of a tree. Bit d of a line's value says that a later line hangs on the same
// branch at depth d.
type guideLines []uint16

// of finds the guides of some captions, and reuses its own memory.
func (all guideLines) of(captions []lineCaption) guideLines {
	all = slices.Grow(all[:0], len(captions))[:len(captions)]
	var below uint16
	for line := len(captions) - 1; line >= 0; line-- {
		own := uint16(1) << min(captions[line].depth, depthShown)
		all[line] = below & (own<<1 - 1)
		below = all[line] | own
	}
	return all
}
