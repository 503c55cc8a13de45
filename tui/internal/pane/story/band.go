package story

import (
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// DetailPane is the pane at the bottom. It describes the selected server, lists the findings, or shows the line of the moment. Its keys
// are those of the Story. It implements pane.Pane.
type DetailPane struct{ *Story }

// Draw implements pane.Pane.
func (b DetailPane) Draw(c grid.Canvas, s *pane.Scene, _ bool) {
	server, line := s.Last.Newest(catalog.LoggedServer, s.Node), s.View.Newest(catalog.LoggedLine, "")
	switch {
	case s.Node != "" && server.Known():
		drawServer(c, s, server.Machine)
	case b.listing:
		b.findings.drawList(c, s)
	case line.Known():
		drawLine(c, s, s.Last.Of(line.Machine))
	default:
		c.Text(1, 0, theme.Soft, "This is the time before the first line.")
	}
}

// Rows returns how many rows the band can use.
func (b DetailPane) Rows(s *pane.Scene) int {
	if b.listing && s.Node == "" && b.findings.onChronology() {
		return min(b.findings.rows(), 3) // the table needs the room
	}
	if b.listing && s.Node == "" {
		return max(2, b.findings.rows()) // a message takes rows too
	}
	return 4
}

// Click implements pane.Pane. It selects a finding.
func (b DetailPane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	if list := &b.findings.list; b.listing && s.Node == "" && list.Top+y < b.findings.rows() {
		list.At = list.Top + y
		return b.chosen(s), true
	}
	return b.Enter(s), false
}

// Wheel implements pane.Pane.
func (b DetailPane) Wheel(lines int, s *pane.Scene) pane.Action {
	if lines < 0 {
		return b.Do(pane.Up, s)
	}
	return b.Do(pane.Down, s)
}

// drawLine draws where a line is, and then its text.
func drawLine(c grid.Canvas, s *pane.Scene, line replay.MachineView) {
	level, text := line.Logged()
	facts := []string{level, narrate.Repeats(line)}
	if server := s.Last.Newest(catalog.LoggedServer, line.Node()); server.Known() && text != "" {
		if ahead, ok := server.AtBirth().Attr(catalog.AttrAhead); ok {
			facts = append(facts, "by its own clock at "+line.Calendar().Short(line.Born()+sm.Time(ahead.Num)))
		}
	}
	if text == "" {
		text = s.Alias.In(line.Label()) + "."
	}
	w, _ := c.Size()
	c.Rune(1, 0, theme.Strong, theme.Now)
	drawFacts(c, 3, source(line, w-4), facts)
	drawText(c, 3, text)
}

// drawServer draws what is known about a server.
func drawServer(c grid.Canvas, s *pane.Scene, server *replay.Machine) {
	m := server.AtBirth()
	drawFacts(c, 1, grid.CleanFor(server.Node(), sentenceMax), []string{m.Text(catalog.AttrAddress), m.Text(catalog.AttrID)})
	if !hasLog(server) {
		drawText(c, 1, "Its log is not here. Only the lines of other servers mention it.")
		return
	}
	drawText(c, 1, s.Alias.In(narrate.Clock(server))+" Its lines are from "+m.Text(catalog.AttrFiles)+".")
}

// drawFacts draws the first row.
func drawFacts(c grid.Canvas, x int, title string, facts []string) {
	w, _ := c.Size()
	x = c.Line(x, 0, theme.Strong, title)
	for _, text := range facts {
		if text != "" {
			x = c.Line(x+2, 0, theme.Soft, grid.CleanFor(text, w))
		}
	}
}

// drawText draws a text below the first row.
func drawText(c grid.Canvas, x int, text string) {
	w, h := c.Size()
	if h < 2 {
		return
	}
	c.Lines(x, 1, theme.Ink, grid.Wrap(grid.CleanFor(text, w*h), w-x-1, h-1))
}
