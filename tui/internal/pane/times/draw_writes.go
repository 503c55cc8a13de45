package times

import (
	"cmp"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/latency"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// drawFates draws the failed writes by fate, and returns their height.
func (p *Pane) drawFates(c clickCanvas) int {
	if len(p.fates) == 0 {
		return 0
	}
	w, _ := c.Size()
	first, _, _ := p.places()
	pane.DrawFates(c.Canvas, 1, barAt, 0, p.fates)
	for i := range p.fates {
		p.offer(c, 1+i, w, first+i)
	}
	return 1 + len(p.fates)
}

// drawWrites fills a canvas with the list of writes and its header.
func (p *Pane) drawWrites(c clickCanvas, s *pane.Scene) {
	const beganWidth, beganFrom = 12, 76
	w, h := c.Size()
	all := p.writes()
	if len(all) == 0 || h < 2 {
		return
	}
	_, first, _ := p.places()
	p.height = h - 1
	p.list.At = max(0, p.cursor-first)
	p.list.Fit(len(all), p.height)

	end, whyAt := w-1, barAt
	hasBegan := p.opened != nil && w >= beganFrom
	if hasBegan {
		whyAt += beganWidth
		c.Right(whyAt-columnGap, 0, theme.Soft, "began")
	}
	unit := human.UnitOf(cmp.Or(p.summary.Took, all[0].Took))
	title := "the slowest"
	if p.list.Top > 0 {
		title = fmt.Sprintf("slowest %d–%d of %d", p.list.Top+1, p.list.Top+p.height, len(all))
	}
	c.Text(1, 0, theme.Soft, title)
	c.Text(whyAt, 0, theme.Soft, "longest part")
	c.Right(end, 0, theme.Soft, unit.Name)

	for i := range min(p.height, len(all)-p.list.Top) {
		y, write := 1+i, &all[p.list.Top+i]
		c.Cut(1, y, barAt-4, theme.Ink, grid.Clean(cmp.Or(write.Command, write.Name)))
		if write.Answer == latency.Failed || write.Answer == latency.Unknown {
			c.Rune(barAt-2, y, theme.Bad, theme.Failed)
		}
		if hasBegan {
			c.Right(whyAt-columnGap, y, theme.Soft, human.Rounded(write.Began, 3))
		}
		drawWhy(c.Sub(grid.Rect{X: whyAt, Y: y, W: end - 9 - whyAt, H: 1}), s, write, unit)
		c.Right(end, y, theme.Ink, unit.Text(write.Took))
		p.offer(c, y, w, first+p.list.Top+i)
	}
}

// drawWhy draws the error of a write, what it still waits for, or else its longest part.
func drawWhy(c grid.Canvas, s *pane.Scene, write *latency.WriteListItem, unit human.Unit) {
	const errorMax, numberWidth = 200, 6
	w, _ := c.Size()
	if write.Error != "" {
		c.Cut(0, 0, w, theme.Ink, grid.CleanFor(s.Alias.In(write.Error), errorMax))
		return
	}

	if write.Answer == latency.InFlight {
		c.Cut(0, 0, w, theme.Ink, s.Shown("in flight: "+write.Awaits))
		return
	}

	name, took := write.Longest(s.Alias.Of)
	if took > 0 {
		c.Right(w, 0, theme.Soft, unit.Text(took))
	} else {
		name = ""
	}
	if write.Answer == latency.Unseen {
		name = "end not recorded: " + name
	}
	c.Cut(0, 0, w-numberWidth, theme.Ink, name)
}
