package election

import (
	"cmp"
	"slices"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// The titles of the columns. That of the answers names the candidate.
const (
	voterTitle   = "voter"
	logTitle     = "log ends"
	becauseTitle = "because"
)

const (
	gap         = 2  // between columns
	nameMax     = 16 // columns of a node's name
	answerWidth = len("? none")
)

// voterLayout is the table for a width.
type voterLayout struct {
	question             string
	log, answer, because int // the first columns
	lines                []voterLine
}

// voterLine is a row of the screen. A long reason has several.
type voterLine struct {
	item    int // -1: a blank line
	isFirst bool
	reason  string
}

// layOut wraps the reasons for a width. A blank line separates the remedies if the height has room for it.
func (p *Pane) layOut(s *pane.Scene, w, h int) voterLayout {
	l := voterLayout{question: s.Shown(p.table.Question())}
	names, logs := len(voterTitle), len(logTitle)
	for _, r := range p.table.Rows {
		names = max(names, min(nameMax, grid.Width(s.NodeName(r.Node, nameMax))))
		logs = max(logs, len(r.LogEnd()))
	}
	l.log = 1 + names + gap
	l.answer = l.log + logs + gap
	l.because = l.answer + max(answerWidth, min(grid.Width(l.question), w/4)) + gap

	for i, r := range p.table.Rows {
		for k, text := range grid.Wrap(s.Shown(p.table.Because(s.View, r)), w-l.because-1, 0) {
			l.lines = append(l.lines, voterLine{i, k == 0, text})
		}
	}
	if len(p.cures) > 0 && 1+len(l.lines)+len(p.cures) < h {
		l.lines = append(l.lines, voterLine{item: -1})
	}
	for i := range p.cures {
		l.lines = append(l.lines, voterLine{item: len(p.table.Rows) + i, isFirst: true})
	}
	return l
}

// scroll returns the first of some visible lines, so that they have all lines of an item. If that has more, its first ones count.
func (l *voterLayout) scroll(top, visible, item int) int {
	first := max(0, slices.IndexFunc(l.lines, func(one voterLine) bool { return one.item == item }))
	end := first
	for end < len(l.lines) && l.lines[end].item == item {
		end++
	}
	top = min(max(top, end-visible), first, len(l.lines)-visible)
	return max(0, top)
}

// countItems returns how many voters and remedies have one of some lines.
func countItems(lines []voterLine) (n int) {
	last := -1
	for _, one := range lines {
		if one.item > last {
			last = one.item
			n++
		}
	}
	return n
}

func (l *voterLayout) drawTitles(c grid.Canvas) {
	c.Text(1, 0, theme.Soft, voterTitle)
	c.Text(l.log, 0, theme.Soft, logTitle)
	c.Cut(l.answer, 0, l.because-l.answer-gap, theme.Soft, l.question)
	c.Text(l.because, 0, theme.Soft, becauseTitle)
}

// logEnd returns a log's end, or the sign that it is not recorded.
func logEnd(text string) string { return cmp.Or(text, string(theme.Unknown)) }
