package tree

import (
	"slices"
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

// diskLists stand below the tree of a disk operation, which causes little by itself. They have who waits for it, what it waited
// behind, and its entries.
type diskLists struct {
	isDisk   bool // the root is a disk operation
	lines    []diskLine
	unfolded []string // the lists that have all their rows; see partName
}

// diskLine is a machine, a heading, the count of the folded rows, or blank.
type diskLine struct {
	machine *replay.Machine
	wait    *facts.DiskWait // nil for an entry and its write
	isWrite bool            // of the entry above

	text   string // why the machine waits, or else the heading of the list
	note   string // what the list below a heading leaves out
	folded int
}

// canSelect reports whether the cursor stops at a line.
func (l *diskLine) canSelect() bool { return l.machine != nil || l.folded > 0 }

// listRowsMin is how many rows each list keeps in a low pane.
const listRowsMin = 3

// diskListing has all rows of the lists. Each list begins with its heading.
type diskListing [][]diskLine

func listingOf(s *pane.Scene, root replay.MachineView) (lists diskListing) {
	disk := s.Disk(root)
	for _, waits := range narrate.DiskWaits(disk) {
		list := append(make([]diskLine, 0, 1+len(waits.Items)), diskLine{text: waits.Heading, note: waits.Missing})
		for i, item := range waits.Items {
			list = append(list, diskLine{machine: item.Machine, wait: &waits.Items[i].DiskWait, text: item.Why})
		}
		lists = append(lists, list)
	}
	if len(disk.Entries) > 0 && root.Kind().Ordinary() != catalog.Truncate { // its tree has them
		lists = append(lists, entryLines(s.View, root, disk))
	}
	return lists
}

// lines returns the length of the lists, if each is folded to a number of lines.
func (lists diskListing) lines(most int) (lines int) {
	for _, list := range lists {
		lines += min(len(list), most)
	}
	return lines
}

// add adds the lines of some lists. It folds long ones, so that all of them fit into a height if possible.
func (d *diskLists) add(lists diskListing, selected sm.ID, height int) {
	most := 1 + listRowsMin
	for most < height && lists.lines(most+1)+len(lists) <= height {
		most++
	}

	isSelected := func(l diskLine) bool { return l.machine != nil && l.machine.ID() == selected }
	for i, list := range lists {
		if hasBlank := lists.lines(most)+i < height; hasBlank {
			d.lines = append(d.lines, diskLine{})
		}
		isLong := len(list) > most && !slices.Contains(d.unfolded, partName(list[0].text))
		if shown := most - 1; isLong && !slices.ContainsFunc(list[shown:], isSelected) {
			list = append(list[:shown], diskLine{text: list[0].text, folded: len(list) - shown})
		}
		d.lines = append(d.lines, list...)
	}
}

// entryLines lists the entries of an operation, each with its write unless that is among the waiters.
func entryLines(v replay.View, op replay.MachineView, disk *latency.DiskOperation) []diskLine {
	list := []diskLine{{text: narrate.DiskEntriesHeading(op, disk.EntryCount)}}
	if listed := len(disk.Entries); uint64(listed) < disk.EntryCount {
		list[0].note = human.Thousands(listed) + " listed"
	}

	for _, entry := range disk.Entries {
		list = append(list, diskLine{machine: entry})
		write := v.Writer(entry)
		isWaiter := slices.ContainsFunc(disk.Writes, func(w facts.DiskWait) bool { return w.Machine == write.Machine })
		if write.Known() && !isWaiter {
			list = append(list, diskLine{machine: write.Machine, isWrite: true})
		}
	}
	return list
}

// diskCaption returns the caption of a machine in the lists.
func (t *Tree) diskCaption(s *pane.Scene, l *diskLine) lineCaption {
	m := t.v.Of(l.machine)
	label := t.labels.of(s, m)
	c := lineCaption{name: label.What, state: stateOf(t.v, m), isFound: !s.Found.Empty() && s.Found.Machine(m)}

	why := l.text
	switch {
	case l.isWrite:
		c.depth = 1
		if facts.CommittedWithout(t.v, l.machine, t.rows[0].MachineView) {
			why = "committed without it"
		}
	case l.wait == nil:
		c.remark = captionRemark{long: label.Detail, mayBeCut: true}
	case facts.IsKind(m, catalog.Append), facts.IsKind(m, catalog.Meta): // their names are all the same
		c.name = strings.TrimSpace(c.name + " " + label.Detail)
	}
	if why != "" {
		c.remark = captionRemark{long: " " + why, brief: " " + why, matters: true, mayBeCut: true}
	}
	return c
}

// drawDiskLine draws a line of the lists. A wait has its own time, and not that of the whole machine.
func (t *Tree) drawDiskLine(c grid.Canvas, s *pane.Scene, cols columnLayout, y int, l *diskLine) {
	switch {
	case l.folded > 0:
		c.Line(cols.label, y, theme.Soft, string(grid.Ellipsis)+" "+human.Thousands(l.folded)+" more")
		return
	case l.machine == nil:
		x := c.Line(1, y, theme.Strong, l.text)
		c.Line(x+2, y, theme.Soft, l.note)
		return
	}

	c.Cut(1, y, cols.label-2, theme.Ink, s.NodeName(l.machine.Node(), cols.label))
	words := c.Sub(grid.Rect{X: cols.label, Y: y, W: cols.labelW, H: 1})
	caption := t.diskCaption(s, l)
	drawGuides(words, caption.depth, 0)
	caption.draw(words)

	if w := l.wait; w != nil {
		b := newBar(c, cols, &t.axis, y)
		b.piece(w.From, w.To, latency.Waiting)
		if w.To > w.From {
			c.Right(cols.took, y, theme.Ink, t.axis.formatDuration(w.To-w.From))
		}
	}
}

// IsOnFold reports whether the cursor is on a line that stands for the folded rows of a list.
func (t *Tree) IsOnFold() bool { return t.foldAt(t.list.At) != "" }

// foldAt returns the name of the list whose folded rows a line stands for, or "".
func (g *rowBuilder) foldAt(line int) string {
	if l := g.diskLineAt(line); l != nil && l.folded > 0 {
		return l.text
	}
	if g.transaction.isFold(line - g.treeLines()) {
		return allPages
	}
	return ""
}

var diskGroup = slices.IndexFunc(groups[:], func(g listCategory) bool { return g.name == "disk" })
