package dialog

import (
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
)

// promptPosition is the position of a prompt when it was last drawn.
type promptPosition struct {
	list grid.Rect // the visible candidates
	line grid.Rect // the text
}

// The largest numbers of rows. The rest scrolls.
const (
	candidatesShown = 8
	lineRows        = 5
	noteRows        = 6
)

// Draw implements Dialog. It draws the candidates and the line. An error is below the wrong
// word, and a hint below the line.
func (p *Prompt) Draw(c grid.Canvas) (x, y int, cursor bool) {
	p.complete()
	sw, sh := c.Size()
	width := sw - 2 - 2*indent
	line := p.line.Layout(width, lineRows)
	n := p.note(line, width)
	rows := len(line.Rows) + len(n.lines)
	shown := max(0, min(len(p.found.Candidates), p.rows, bandMax(sh)-rows))
	in, area := drawEmptyBand(c, "command", p.o.Notice(p.line.Text()), shown+rows)
	p.drawn.list = grid.Rect{X: area.X, Y: area.Y, W: area.W, H: shown}
	p.drawCandidates(in.Rows(0, shown))
	drawHiddenCount(c, area, p.list.Top, shown, len(p.found.Candidates))

	p.drawn.line = grid.Rect{X: area.X + indent, Y: area.Y + shown, W: width, H: len(line.Rows)}
	in = in.Rows(shown, rows)
	in.Rune(0, 0, theme.Strong, ':')
	for i, text := range line.Rows {
		at := i
		if i > n.row {
			at += len(n.lines)
		}
		in.Text(indent, at, theme.Ink, text)
		if i == line.Y {
			x, y = area.X+indent+line.X, area.Y+shown+at
		}
	}
	in.Text(indent+line.X, line.Y, theme.Soft, p.o.Rest)
	for i := n.from; i < n.to; i++ {
		if at, row, w, ok := line.Place(i); ok && row == n.row {
			in.Mark(indent+at, row, w, grid.Underline)
		}
	}
	for i, text := range n.lines {
		at := indent
		if i == 0 {
			at += n.at
		}
		in.Cut(at, n.row+1+i, area.W-at, n.style, text)
	}
	if n.style == theme.Ink {
		in.Rune(0, n.row+1, theme.Bad, theme.Failed)
	}
	return x, y, true
}

// Click implements Dialog. It inserts a candidate or moves the cursor.
func (p *Prompt) Click(x, y int) Result {
	switch {
	case p.drawn.list.Contains(x, y):
		if i := p.list.Top + y - p.drawn.list.Y; p.fresh && i < len(p.found.Candidates) {
			from, to := p.found.From, p.found.To
			if p.taken != nil {
				from, to = p.taken.from, p.taken.to
			}
			p.line.Replace(from, to, p.found.Candidates[i].Text)
			p.taken = &insertedCandidate{}
			p.take()
		}
	case p.drawn.line.Contains(x, y):
		p.line.GoTo(p.line.Layout(p.drawn.line.W, lineRows).Rune(x-p.drawn.line.X, y-p.drawn.line.Y))
		p.changed()
	}
	return Result{}
}

// Wheel implements Dialog. It scrolls the candidates.
func (p *Prompt) Wheel(lines int) {
	if n, h := len(p.found.Candidates), p.drawn.list.H; h > 0 && p.taken == nil {
		p.list.Wheel(lines, n, h)
	}
}

// drawCandidates draws the possible next words and their meaning.
func (p *Prompt) drawCandidates(c grid.Canvas) {
	w, h := c.Size()
	all := p.found.Candidates
	at := p.list.At
	p.list.Fit(len(all), h)
	width := 0
	for _, k := range all[p.list.Top:min(len(all), p.list.Top+h)] {
		width = max(width, grid.Width(grid.Clean(k.Text)))
	}
	width = min(width, max(12, w/2))
	for y := range h {
		i := p.list.Top + y
		c.Cut(indent, y, width, theme.Ink, grid.Clean(all[i].Text))
		c.Cut(indent+width+2, y, w-indent-width-2, theme.Soft, grid.Clean(all[i].Doc))
		if p.taken != nil && i == at {
			pane.MarkChoice(c, 0, y, indent+width+1)
		}
	}
}

// lineNote is the text below a row of the line: an error below the wrong word, or a hint.
type lineNote struct {
	style    grid.Style // Ink for an error
	row      int        // the row of the line
	at       int        // column of the first line
	lines    []string
	from, to int // the wrong word
}

// note returns the text below a line that is w columns wide.
func (p *Prompt) note(line prompt.LineLayout, w int) lineNote {
	n := lineNote{style: theme.Soft, row: len(line.Rows) - 1}
	wrong := p.problem()
	switch {
	case p.says != "":
		n.style = theme.Ink
		n.lines = grid.Wrap(grid.Clean(p.says), w, noteRows)
	case p.o.Rest != "":
		n.lines = grid.Wrap("enter runs "+grid.Clean(p.line.Text()+p.o.Rest), w, noteRows)
	case p.found.Standard != "" && p.taken == nil:
		n.lines = grid.Wrap("enter runs "+grid.Clean(p.found.Standard), w, noteRows)
	case wrong == nil:
		n.lines = grid.Wrap(grid.Clean(p.found.WithExample(p.found.Hint)), w, noteRows)
		if usage := grid.Clean(p.found.Usage); usage != "" && p.found.Hint != p.found.Usage {
			n.lines = append(n.lines, grid.Wrap(usage, w, noteRows)...)
		}
	default:
		n.style, n.from, n.to = theme.Ink, wrong.from, wrong.to
		if at, row, _, ok := line.Place(wrong.from); ok {
			n.at, n.row = at, row
		}
		text := "^ " + grid.Clean(p.found.WithExample(wrong.text))
		if grid.Fits(text, w-n.at) {
			n.lines = []string{text}
			break
		}
		n.lines = append([]string{"^"}, grid.Wrap(text[len("^ "):], w, noteRows)...)
	}
	return n
}
