package explore

import (
	"fmt"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Sizes of the screen at which the layout changes.
const (
	widthMin   = 60
	heightMin  = 16
	heightTall = 30 // blank rows separate the parts
	bugsMin    = 76 // columns that the bugs need, if the coverage is next to them
)

// draw draws the time, then the bugs with the coverage next to them or below, and the keys.
func (m *searchModel) draw(c grid.Canvas) {
	w, h := c.Size()
	if w < widthMin || h < heightMin {
		text := fmt.Sprintf("%s The search continues, but this terminal is smaller than %dx%d. Press q to stop.", headline(m.now), widthMin, heightMin)
		for y, line := range grid.Wrap(text, w, h) {
			c.Cut(0, y, w, theme.Ink, line)
		}
		return
	}
	gap := 0
	if h >= heightTall {
		gap = 1
	}
	drawHeader(c, m.now)
	drawTime(c.Rows(1, 1), m.now)
	body := grid.Rect{Y: 2 + gap, W: w, H: h - 3 - 2*gap}
	heat := newHeatMap(m.now)
	mapW, mapH := heat.size(w)
	beside := w-mapW >= bugsMin && body.H >= mapH
	m.parts = 0
	switch {
	case beside:
		body.W -= mapW
		heat.drawTall(c.Sub(grid.Rect{X: body.W + 1, Y: body.Y, W: mapW - 2, H: body.H}))
		body.W--
		m.drawBugs(c.Sub(body), gap)
	case m.coverage:
		heat.drawWide(c.Sub(grid.Rect{X: 1, Y: body.Y + 1 - gap, W: w - 2, H: body.H - 1 + gap}))
	default:
		x := c.Text(1, 2, theme.Soft, "coverage ")
		c.Line(x, 2, theme.Ink, share(m.now)+", "+growth(m.now))
		body.Y, body.H = body.Y+2-gap, body.H-2+gap
		m.drawBugs(c.Sub(body), gap)
	}
	m.drawKeys(c.Rows(h-1, 1), beside)
}

// drawHeader says which search this is, and what its jobs do.
func drawHeader(c grid.Canvas, p searchstate.Progress) {
	w, _ := c.Size()
	exploring, shrinking := searchstate.Exploring.Count(p.Workers), searchstate.Shrinking.Count(p.Workers)
	jobs := human.Plural(exploring, "job") + " exploring"
	if exploring == 0 && shrinking > 0 {
		jobs = human.Plural(shrinking, "job") + " shrinking"
	} else if shrinking > 0 {
		jobs += fmt.Sprintf(", %d shrinking", shrinking)
	}
	end := c.Right(w-1, 0, theme.Soft, jobs) - 2
	about := fmt.Sprintf("seed %d", p.Seed)
	if p.Shard != "" {
		about += "  shard " + grid.CleanFor(p.Shard, w)
	}
	x := c.Text(1, 0, theme.Strong, "explore") + 2
	c.Cut(x, 0, end-x, theme.Soft, about+"  running for "+human.Span(p.Real))
}

// drawTime shows how much virtual time is explored, and how fast that goes.
func drawTime(c grid.Canvas, p searchstate.Progress) {
	w, _ := c.Size()
	x := c.Text(1, 0, theme.Strong, human.Span(p.Virtual))
	if p.Planned > 0 {
		x = c.Text(x, 0, theme.Ink, " of "+human.Span(p.Planned))
	}
	x = c.Text(x, 0, theme.Ink, " virtual") + 2
	var speed string
	if p.Speed > 0 {
		speed = human.Thousands(int(p.Speed+0.5)) + "x real time"
		if left := p.Planned - p.Virtual; left > 0 {
			speed += ", " + roughly(time.Duration(float64(left)/p.Speed)) + " left"
		}
	}
	if p.Planned == 0 {
		c.Line(x, 0, theme.Soft, speed)
		return
	}
	end := c.Right(w-1, 0, theme.Soft, speed) - 2
	drawBar(c, x, 0, end-x, theme.Good, float64(p.Virtual)/float64(p.Planned))
}

// drawBar fills a share of w columns.
func drawBar(c grid.Canvas, x, y, w int, s grid.Style, share float64) {
	c.Fill(x, y, w, theme.Line, theme.Waiting)
	c.Fill(x, y, min(w, int(share*float64(w)+0.5)), s, theme.Led)
}

// drawKeys draws the keys that do something now.
func (m *searchModel) drawKeys(c grid.Canvas, beside bool) {
	w, _ := c.Size()
	if m.refusal != nil {
		c.Cut(1, 0, w-2, theme.Strong, m.refusal.Error())
		return
	}

	x, bugs := 1, len(m.now.Found) > 0 && (beside || !m.coverage)
	for _, b := range keyMap.Bindings {
		switch {
		case b.Verb == pane.Down && !bugs, b.Verb == pane.PageDown && m.parts < 2, b.Verb == verbFollow && !(m.chosen && bugs),
			b.Verb == verbCoverage && beside, b.Short == "":
			continue
		case b.Verb == verbCoverage && m.coverage:
			b.Short = "back to the bugs"
		}
		if x+len(b.Keys[0])+1+len(b.Short) < w {
			x = c.Text(c.Text(x, 0, theme.Strong, b.Keys[0])+1, 0, theme.Soft, b.Short) + 3
		}
	}
}

// roughly is human.Span for an estimate, which should not change with every frame.
func roughly(d time.Duration) string {
	if d < time.Minute {
		return "under 1 min"
	}
	return "about " + human.Span(d.Round(time.Minute))
}
