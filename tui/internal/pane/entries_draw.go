package pane

import (
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/logdiff"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// ContentsMin is the smallest width for contents. If there is less room, a cell only has the term.
const ContentsMin = 6

// EntrySigns are the signs that were drawn, for a legend.
type EntrySigns struct {
	Conflict, Removed, Writing, Cached bool
}

// CellW returns the width of a cell for contents of w columns. It includes the column between two
// cells, which can also hold theme.Committed.
func (l *NodeLogs) CellW(w int) int { return 2 + l.TermW + 1 + w + 1 }

// removedMax limits how many removed entries ContentsW looks at.
const removedMax = 16

// ContentsW returns the width for the contents of the n entries up to an index, from least to most. It grows in steps, so
// that the cells rarely move.
func (l *NodeLogs) ContentsW(to, n uint64, least, most int) int {
	const step = 2
	w := 0
	for i := range l.Nodes {
		l.recent = l.View.AppendLog(l.recent[:0], l.Nodes[i].Name, to-min(to, n)+1, to)
		if n := &l.Nodes[i]; n.Recalled != nil {
			drawn := n.Truncated
			drawn.Last = min(drawn.Last, drawn.First+removedMax)
			l.recent = facts.AppendRemoved(l.recent, l.View, l.View.Of(n.Recalled), drawn)
		}
		for _, e := range l.recent {
			w = max(w, min(len(logdiff.Contents(e)), most))
		}
		for index := to - min(to, n) + 1; index <= to && l.Old != nil; index++ {
			w = max(w, min(len(l.old(&l.Nodes[i], index)), most))
		}
	}
	if w <= least {
		return least
	}
	return min((w+step-1)/step*step, most)
}

// old returns the contents of a forgotten entry, if they have been read.
func (l *NodeLogs) old(n *logdiff.NodeLog, index uint64) string {
	return l.Old[catalog.Position{Term: n.Forgotten(index), Index: index}]
}

// Draw draws what a node has at a loaded index in w columns: "~t3 x=20", with ! at the end if the
// entry conflicts with the leader's. If picked is set, the entry is selected.
func (l *NodeLogs) Draw(c grid.Canvas, x, y, w int, n *logdiff.NodeLog, index uint64, picked bool, signs *EntrySigns) {
	c = c.Sub(grid.Rect{X: x, Y: y, W: w, H: 1})
	e, removed := l.At(n, index)
	sign, end, term := ' ', w-1, max(n.Forged.At(index), n.Forgotten(index))
	switch {
	case term > 0:
	case e.Known() && e.OrdinaryState() == catalog.Created:
		sign, signs.Writing = theme.Writing, true
	case e.Known():
	case removed.Known() && !l.KeepsApart(n):
		e, sign, signs.Removed = removed, theme.Removed, true
	case n.Span.Untracked.Has(index):
		drawWord(c, 0, 0, end, selectedStyle(theme.Same, picked), logdiff.Untracked)
		return
	case index <= n.Span.Covered():
		drawWord(c, 0, 0, end, selectedStyle(theme.Same, picked), logdiff.Snapshot)
		return
	default:
		c.Fill(0, 0, end, selectedStyle(theme.Ink, picked), ' ')
		return
	}
	if e.Known() {
		term, _, _ = e.Position()
	}
	if sign == ' ' && n.Cached.Has(index) {
		sign = theme.Cached
		signs.Cached = true
	}
	style := theme.Term(term)
	if index <= n.Committed && !picked && sign != theme.Cached { // a solid box looks final
		style = theme.Box(term)
	}
	bold := grid.Strong
	if IsDown(n.State) && !picked {
		style, bold = theme.Down, 0
	}
	style = selectedStyle(style, picked)
	c.Fill(0, 0, end, style, ' ')
	if at := c.Rune(0, 0, style, sign); sign == theme.Removed {
		c.Mark(at-1, 0, 1, selectedStyle(theme.Bad, picked))
	}
	if at := c.Rune(1+l.TermW-grid.Digits(term), 0, style, 't'); term > 0 {
		c.Number(at, 0, style|bold, term)
	} else {
		c.Text(at, 0, style, replay.TermText(term))
	}
	conflict := sign != theme.Removed && l.Conflicts(n, e, index)
	at := 2 + l.TermW
	if room := w - at - 2; room >= ContentsMin && e.Known() {
		at = c.Cut(at+1, 0, room, style, EntryContents(e.Machine, room))
	} else if room >= ContentsMin && l.old(n, index) != "" {
		at = c.Cut(at+1, 0, room, style, grid.CleanFor(l.old(n, index), room))
	}
	if conflict {
		signs.Conflict = true
		c.Rune(at, 0, selectedStyle(theme.Bad, picked), theme.Conflict)
	}
}

// DrawRemoved draws the entry that a node has removed at a loaded index in w columns, struck out: "×t2 x=1". If picked is
// set, the entry is selected.
func (l *NodeLogs) DrawRemoved(c grid.Canvas, x, y, w int, n *logdiff.NodeLog, index uint64, picked bool) {
	_, e := l.At(n, index)
	if !e.Known() {
		return
	}
	c = c.Sub(grid.Rect{X: x, Y: y, W: w, H: 1})
	term, _, _ := e.Position()
	style := selectedStyle(theme.Term(term)|grid.Struck, picked)

	c.Rune(0, 0, selectedStyle(theme.Bad, picked), theme.Removed)
	at := c.Rune(1+l.TermW-grid.Digits(term), 0, style, 't')
	at = c.Text(at, 0, style, replay.TermText(term))
	if room := w - at - 2; room >= ContentsMin {
		c.Cut(at, 0, room+1, style, " "+EntryContents(e.Machine, room))
	}
}

// IsDown reports whether a node has crashed or was shut down.
func IsDown(n replay.NodeState) bool {
	return !n.Unseen && (n.Role == catalog.Crashed || n.Role == catalog.Stopped)
}

// selectedStyle adds the marks of the selected cell. Without colors, selected text is only bold, and so is every term.
func selectedStyle(s grid.Style, picked bool) grid.Style {
	if picked {
		return s | grid.Selected | grid.Underline
	}
	return s
}

// EntryContents returns what an entry holds, see logdiff.Contents, for about w columns.
func EntryContents(e *replay.Machine, w int) string { return grid.CleanFor(logdiff.Contents(e), w) }

// DrawBefore draws one cell for all entries of a node up to an index. It says how they compare with
// the best log, see logdiff.NodeLog.Before.
func (l *NodeLogs) DrawBefore(c grid.Canvas, x, y, w int, n *logdiff.NodeLog, to uint64) {
	text, short := n.Before(to)
	if text == "" {
		return
	}
	if grid.Width(text) > w-1 {
		text = short
	}
	if grid.Width(text) > w-1 && n.Last() < to { // a number that is cut would be wrong
		text = "less"
	}
	endsInCache := n.Cached.Last > 0 && n.Cached.First <= to
	if endsInCache && grid.Width(text) < w-1 {
		text += string(theme.Cached)
	}
	style := theme.Soft
	if n.Committed >= min(n.Last(), to) && !endsInCache {
		style = theme.Same
	}
	if IsDown(n.State) {
		style = theme.Down
	}
	drawWord(c, x, y, w-1, style, text)
}

// drawWord fills a cell of w columns with a word, with a blank before it if there is room.
func drawWord(c grid.Canvas, x, y, w int, s grid.Style, word string) {
	c.Fill(x, y, w, s, ' ')
	if grid.Width(word) < w {
		x, w = x+1, w-1
	}
	c.Cut(x, y, w, s, word)
}
