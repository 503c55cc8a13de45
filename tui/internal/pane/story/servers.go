package story

import (
	"slices"
	"strconv"
	"strings"

	"raftscope/internal/base/human"
	"raftscope/replay"
	"raftscope/replay/window/overview"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// ServerPane is the pane in the place of the cluster. It implements pane.Pane. The zero value is ready.
type ServerPane struct {
	pane.Base
	list   pane.ListCursor
	strips roleStrips
	height int // rows for servers, when last drawn
	lay    serverColumns
}

// serverColumns says where the columns of the servers begin.
type serverColumns struct {
	star, role, term int
	strip, stripW    int
	clock, unreached int // 0: left out
}

// Sizes of the columns.
const (
	widthRoomy = 100 // there is room for words
	clockW     = len("clock skew") + 2
	unreachedW = 22
)

// ordered returns the servers: first those with a log.
func ordered(s *pane.Scene) (all []*replay.Machine, logged int) {
	for _, m := range s.Last.ByKind(catalog.LoggedServer) {
		if hasLog(m) {
			all = slices.Insert(all, logged, m)
			logged++
		} else {
			all = append(all, m)
		}
	}
	return all, logged
}

func (p *ServerPane) arrange(s *pane.Scene, w int) (lay serverColumns) {
	calendar := s.Last.Timeline().Calendar()
	lay.star = nameWidth(s, false) + 2
	lay.role = lay.star + 2
	lay.term = lay.role + len("candidate") + 1
	lay.strip = lay.term + len(termWord(w)) + len(strconv.FormatUint(p.strips.termMax(s.Last), 10)) + 2
	right := len(calendar.Rough(0)) + 2
	if knowsClocks(s) {
		right = max(right, clockW)
		lay.clock = 1
	}
	if w >= widthRoomy && s.Last.Newest(catalog.LoggedSilence, "").Known() {
		lay.unreached = w - unreachedW
		right = lay.clock*(clockW+1) + unreachedW + 1
	}
	lay.stripW = max(0, w-lay.strip-right)
	lay.clock *= lay.strip + lay.stripW + 1
	return lay
}

// knowsClocks reports whether the lines say anything about the clock of a server.
func knowsClocks(s *pane.Scene) bool {
	return slices.ContainsFunc(s.Last.ByKind(catalog.LoggedServer), func(m *replay.Machine) bool {
		_, isShifted := m.AtBirth().Attr(catalog.AttrAhead)
		return isShifted || m.AtBirth().Text(catalog.AttrClockOf) != ""
	})
}

func termWord(w int) string {
	if w >= widthRoomy {
		return "term "
	}
	return "t"
}

// Rows returns how many servers get a row on a screen of a height. Those without a log only get one if there is room to spare.
func (p *ServerPane) Rows(s *pane.Scene, h int) int {
	all, logged := ordered(s)
	return min(len(all), max(logged, h/6))
}

// Span returns the first column and the width of the roles over time. The timeline above them has the same.
func (p *ServerPane) Span(s *pane.Scene, w int) (x, width int) {
	lay := p.arrange(s, w)
	return lay.strip, lay.stripW
}

// Draw implements pane.Pane.
func (p *ServerPane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	w, h := c.Size()
	all, _ := ordered(s)
	p.lay, p.height = p.arrange(s, w), max(1, h-1)
	p.list.Fit(len(all), p.height)
	shown := all[p.list.Top:min(len(all), p.list.Top+p.height)]
	p.drawHeader(c, len(all)-len(shown))
	for i, m := range shown {
		p.drawRow(c, i+1, s, m)
		if focused && p.list.Top+i == p.list.At {
			pane.MarkRow(c, i+1)
		}
	}
}

// drawHeader draws the names of the columns, the signs, and how many servers have no row.
func (p *ServerPane) drawHeader(c grid.Canvas, more int) {
	lay, x := &p.lay, 0
	if more > 0 {
		x = c.Text(1, 0, theme.Soft, strconv.Itoa(more)+" more")
	}
	legend := string(theme.Led) + " leader  " + string(theme.CandidateLane) + " candidate  " + string(theme.Waiting) + " follower  " + string(theme.Unknown) + " unknown"
	if from := min(lay.strip, lay.strip+lay.stripW-grid.Width(legend)-1); from > x {
		c.Text(from, 0, theme.Soft, legend)
	}
	if lay.clock > 0 {
		c.Text(lay.clock, 0, theme.Soft, "clock skew")
	}
	if lay.unreached > 0 {
		c.Text(lay.unreached, 0, theme.Soft, "fails to reach")
	}
}

func (p *ServerPane) drawRow(c grid.Canvas, y int, s *pane.Scene, m *replay.Machine) {
	lay := &p.lay
	if !hasLog(m) {
		c.Text(1, y, theme.Soft, name(s, m))
		c.Text(lay.role, y, theme.Soft, "no log")
		return
	}
	w, _ := c.Size()
	state := endOfInstant(s.View).LoggedServer(m.Node())
	c.Text(1, y, theme.Strong, name(s, m))
	switch role := roleName(state.Role); {
	case state.Role == catalog.ServerLeader:
		c.Rune(lay.star, y, theme.Strong, theme.Leader)
		c.Text(lay.role, y, theme.Strong, role)
	case state.Role != catalog.ServerUnknown:
		c.Text(lay.role, y, theme.Ink, role)
	default:
		c.Rune(lay.star, y, theme.Ink, theme.Unknown)
		if state.Was != catalog.ServerUnknown {
			c.Text(lay.role, y, theme.Soft, "was "+roleName(state.Was))
		}
	}
	if state.Term > 0 {
		c.Text(lay.term, y, theme.Term(state.Term), termWord(w)+strconv.FormatUint(state.Term, 10))
	}
	p.strips.draw(c.Sub(grid.Rect{X: lay.strip, Y: y, W: lay.stripW, H: 1}), s, m)
	if lay.clock > 0 {
		c.Cut(lay.clock, y, clockW-1, theme.Soft, clockWords(m.AtBirth()))
	}
	if lay.unreached > 0 {
		c.Cut(lay.unreached, y, unreachedW-1, theme.Ink, s.Shown(strings.Join(state.Unreached, ", ")))
	}
}

func roleName(role sm.State) string { return strings.ToLower(catalog.LoggedServer.StateName(role)) }

// clockWords says in a word how far a server's clock is ahead.
func clockWords(server replay.MachineView) string {
	ahead, _ := server.Attr(catalog.AttrAhead)
	switch of := server.Text(catalog.AttrClockOf); {
	case of == "":
		return "undecided"
	case of == server.Node():
		return "reference"
	case ahead.Num == 0:
		return "agrees"
	case ahead.Num < 0:
		return "−" + human.Duration(sm.Time(-ahead.Num))
	}
	return "+" + human.Duration(sm.Time(ahead.Num))
}

// Do implements pane.Pane. Open shows only the lines of the server.
func (p *ServerPane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	if v == pane.Open && s.Node != "" {
		return pane.RunCommand{Line: "filter node:" + s.Node}
	}
	p.Touch()
	p.list.Do(v, len(s.Last.ByKind(catalog.LoggedServer)), p.height)
	return p.Enter(s)
}

// Enter implements pane.Pane.
func (p *ServerPane) Enter(s *pane.Scene) pane.Action {
	if all, _ := ordered(s); p.list.At < len(all) {
		return pane.SelectNode(s.View, all[p.list.At].Node())
	}
	return nil
}

// Click implements pane.Pane. A click on the roles over time goes to that moment.
func (p *ServerPane) Click(x, y int, s *pane.Scene) (pane.Action, bool) {
	if at := x - p.lay.strip; at >= 0 && at < p.lay.stripW {
		return pane.GoTo{Events: overview.Scale{Run: s.Last, Width: p.lay.stripW}.At(at).Events()}, false
	}
	p.Touch()
	row := p.list.Top + y - 1
	p.list.At = max(0, min(row, len(s.Last.ByKind(catalog.LoggedServer))-1))
	return p.Enter(s), y > 0 && row == p.list.At
}

// Wheel implements pane.Pane.
func (p *ServerPane) Wheel(lines int, s *pane.Scene) pane.Action {
	p.Touch()
	p.list.Wheel(lines, len(s.Last.ByKind(catalog.LoggedServer)), p.height)
	return nil
}

// Copy implements pane.Pane. It returns what is known about the files and the clocks.
func (p *ServerPane) Copy(s *pane.Scene) string { return about(s.Last) }
