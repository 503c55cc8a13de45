package code

import (
	"math"
	"strings"

	"raftscope/internal/source"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

var syntax = [...]grid.Style{source.Plain: theme.Ink, source.Keyword: theme.Keyword, source.Literal: theme.Literal, source.Comment: theme.Soft}

// drawSource draws a heading and the lines around a frame. Without the file, it says why, and where to read it.
func (p *Pane) drawSource(c grid.Canvas, s *pane.Scene, f source.Frame) {
	w, h := c.Size()
	if h > 1 {
		p.drawHeading(c, s, f)
		h--
		c = c.Rows(1, h)
	}
	file := p.answer.Files[f.File]
	if file.Err != nil {
		for y, line := range append(grid.Wrap(grid.Clean(source.Link(f)), w, 0), grid.Wrap(grid.Clean(file.Err.Error()), w, 0)...) {
			c.Text(0, y, theme.Ink, line)
		}
		return
	}
	centered := max(0, min(f.Line-1-h/2, len(file.Lines)-h))
	top := max(0, min(centered+p.scrolled, len(file.Lines)-h))
	p.scrolled = top - centered
	lines := file.Lines[top:min(len(file.Lines), top+h)]
	margin, shared := 3+grid.Digits(len(file.Lines)), sharedIndent(lines)
	for y, line := range lines {
		number := top + y + 1
		c.Number(margin-1-grid.Digits(number), y, theme.Soft, uint64(number))
		drawLine(c.Sub(grid.Rect{X: margin, Y: y, W: w - margin, H: 1}), line, shared)
		if s.Diff.Has(f.File, number) {
			c.Rune(1, y, theme.Spike|grid.Strong, theme.Changed)
		}
		if number == f.Line {
			c.Rune(0, y, theme.Strong, theme.Head)
			c.Mark(0, y, w, grid.Strong)
		}
	}
}

func (p *Pane) drawHeading(c grid.Canvas, s *pane.Scene, f source.Frame) {
	end, _ := c.Size()
	x := drawPosition(c, 0, 0, theme.Strong, f) + 1
	if f.Nearby {
		x = c.Text(x, 0, theme.Soft, "(a line nearby) ")
	} else if f.Entry {
		x = c.Text(x, 0, theme.Soft, "(its declaration) ")
	}
	switch {
	case !s.SourceIsCurrent():
		end = c.Right(end, 0, theme.Strong, " updating…")
	case f.InRaft():
		end = c.Right(c.Right(end, 0, theme.Soft, p.answer.Release), 0, theme.Soft, " hashicorp/raft ")
	}
	c.Fill(x, 0, end-x, theme.Line, theme.Shaft)
}

// drawLine draws a line without the indentation that all share. In a narrow column, it halves the rest.
func drawLine(c grid.Canvas, line source.Line, shared int) {
	const narrow = 80
	w, _ := c.Size()
	own, _ := indent(line)
	x := max(0, own-shared)
	if w < narrow {
		x /= 2
	}
	for _, span := range line {
		skip := min(own, len(span.Text))
		own -= skip
		x = c.Text(x, 0, syntax[span.Class], span.Text[skip:])
	}
	if x > w {
		c.Rune(w-1, 0, theme.Soft, grid.Ellipsis)
	}
}

func sharedIndent(lines []source.Line) int {
	shared := math.MaxInt
	for _, line := range lines {
		if n, blank := indent(line); !blank {
			shared = min(shared, n)
		}
	}
	return shared
}

func indent(line source.Line) (n int, blank bool) {
	for _, span := range line {
		rest := strings.TrimLeft(span.Text, " ")
		if n += len(span.Text) - len(rest); rest != "" {
			return n, false
		}
	}
	return n, true
}
