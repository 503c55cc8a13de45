package cluster

import (
	"slices"

	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Columns of a timer.
const (
	barMin, barMax = 6, 30
	figureW        = len(" timer 0.00 s")
	contactW       = len(" * 0.00 s")
)

// timerAxis is the time ahead, as all bars of a frame show it.
type timerAxis struct {
	now     sm.Time
	timeout sm.Time // the median; a full bar is three of them, the longest wait of a follower
	cells   int

	drawn, ranges, contacts bool // for the legend
}

// newTimerAxis returns the axis for rows of w columns.
func newTimerAxis(s *pane.Scene, nodes []nodeRow, w int) timerAxis {
	a := timerAxis{now: s.View.Now()}
	if w -= figureW + 1; s.Heartbeats || w >= 3*barMin+contactW {
		w -= contactW
	}
	a.cells = min(max(w, barMin), barMax)
	timeouts := make([]sm.Time, 0, 16)
	for i := range nodes {
		if t := nodes[i].timer.Timeout; t > 0 {
			timeouts = append(timeouts, t)
		}
	}
	if slices.Sort(timeouts); len(timeouts) > 0 {
		a.timeout = timeouts[(len(timeouts)-1)/2]
	}
	return a
}

// eighths returns the distance of a time from the start of a bar, in eighths of a cell.
func (a *timerAxis) eighths(at sm.Time) int {
	full := 3 * a.timeout
	return int((min(max(0, at-a.now), full)*sm.Time(8*a.cells) + full - 1) / full)
}

// draw draws a node's timer between two columns: the bar, the time left and the age of its last contact, as far as they fit.
func (a *timerAxis) draw(c grid.Canvas, x, y, end int, n *nodeRow) {
	t := &n.timer
	if t.Timeout == 0 || t.Campaigns.Hi < a.now {
		return
	}
	w := a.cells
	if x+w+figureW > end { // after other words, nothing needs to line up
		w = (a.eighths(t.Campaigns.Hi) + 7) / 8
	}
	if x+w > end {
		return
	}
	a.drawBar(c, x, y, t)
	if x += w; x+figureW <= end {
		a.drawFigure(c, x+1, y, t)
	}
	if x += figureW; x+contactW <= end && n.silence >= 0 {
		style := theme.Soft
		if n.silence < t.Timeout/25 { // it flashes
			style = theme.Good | grid.Strong
		}
		a.contacts = true
		c.Text(drawSeconds(c, c.Rune(x+1, y, style, theme.Contact)+1, y, style, n.silence), y, style, " s")
	}
}

// drawBar is solid up to the timer's deadline, or else for the time that surely passes. It is shaded where the node may campaign.
func (a *timerAxis) drawBar(c grid.Canvas, x, y int, t *pane.ElectionTimer) {
	style, solid := theme.Chart, a.eighths(t.Campaigns.Lo)
	switch from, to := solid/8, (a.eighths(t.Campaigns.Hi)+7)/8; {
	case !t.Silent && t.Fires > 0: // each heartbeat would move the range
	case t.Campaigns.Exact():
		style = theme.Spike
	default:
		a.ranges = true
		c.Fill(x, y, from, theme.Soft, theme.Waiting)
		c.Fill(x+from, y, to-from, theme.Spike, theme.Perhaps)
	}
	if t.Fires > 0 {
		solid = a.eighths(t.Fires)
	}
	if c.Fill(x, y, solid/8, style, theme.TimerBar); solid%8 > 0 {
		c.Rune(x+solid/8, y, style, theme.TimerEnds[solid%8-1])
	}
	a.drawn = true
}

// drawFigure draws the time until the node campaigns, or until a timer that will only make it check its last contact.
func (a *timerAxis) drawFigure(c grid.Canvas, x, y int, t *pane.ElectionTimer) {
	style := theme.Soft
	switch {
	case t.Silent && t.Campaigns.Exact():
		style = theme.Strong
		x = drawSeconds(c, x+len("timer "), y, style, t.Campaigns.Lo-a.now)
	case t.Fires > 0:
		x = drawSeconds(c, c.Text(x, y, style, "timer "), y, style, t.Fires-a.now)
	default:
		const roundUp = 1e7 - 1
		x = drawSeconds(c, x+1, y, style, max(0, t.Campaigns.Lo-a.now))
		x = drawSeconds(c, c.Rune(x, y, style, '–'), y, style, t.Campaigns.Hi-a.now+roundUp)
	}
	c.Text(x, y, style, " s")
}

// drawSeconds draws a duration without its unit, rounded down to hundredths, or to seconds from ten on. It returns the next column.
func drawSeconds(c grid.Canvas, x, y int, style grid.Style, d sm.Time) int {
	if x = c.Number(x, y, style, uint64(d/1e9)); d >= 10e9 {
		return x
	}
	return c.Number(c.Number(c.Rune(x, y, style, '.'), y, style, uint64(d/1e8%10)), y, style, uint64(d/1e7%10))
}

// readTimer reads a node's timer, and how old its last contact is.
func (n *nodeRow) readTimer(s *pane.Scene) {
	n.timer, _ = s.Timer(n.State)
	n.silence = -1
	switch t, r := &n.timer, s.Readings[n.Name]; {
	case t.Candidate || t.Contact.Lo == 0:
	case t.Contact.Exact():
		n.silence = s.View.Now() - t.Contact.Lo
	case r.Contact > 0 && r.At <= s.View.Now() && s.View.Now()-r.At < t.Timeout/4: // while the clock runs, readings lag by some frames
		n.silence = r.At - r.Contact
	}
}
