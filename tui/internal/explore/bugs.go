package explore

import (
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/knownbugs"
	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// headline says what the search has found.
func headline(p searchstate.Progress) string {
	fresh := 0
	for _, f := range p.Found {
		if f.New {
			fresh++
		}
	}
	in := " in " + human.Count(p.Clusters, "cluster") + "."
	switch known := len(p.Found) - fresh; {
	case fresh > 0 && known > 0:
		return human.Plural(fresh, "new violation") + " and " + human.Plural(known, "known bug") + in
	case fresh > 0:
		return human.Plural(fresh, "new violation") + in
	case known > 0:
		return "Nothing new, and " + human.Plural(known, "known bug") + in
	case p.Clusters == 0:
		return "The first clusters are running."
	}
	return "Nothing found" + in
}

// drawBugs draws the headline, the list, and the selected bug below it.
func (m *searchModel) drawBugs(c grid.Canvas, gap int) {
	w, h := c.Size()
	found := m.now.Found
	c.Line(1, 0, theme.Strong, headline(m.now))
	if len(found) == 0 {
		c.Line(1, 1+gap, theme.Soft, "Each violation gets a row here, and a scenario in "+grid.CleanFor(m.now.Dir, w)+".")
		return
	}
	top := 2 + gap
	m.listRows = min(len(found), max(2, (h-top)*2/5))
	m.list.Fit(len(found), m.listRows)
	nameTitle := "name"
	if m.listRows < len(found) {
		nameTitle += fmt.Sprintf(" (%d–%d of %d)", m.list.Top+1, m.list.Top+m.listRows, len(found))
	}
	t := newBugColumns(found, nameTitle, w)
	t.drawTitles(c, top-1, nameTitle)
	for i, f := range found[m.list.Top:][:m.listRows] {
		t.drawRow(c, top+i, f)
	}
	y := top + m.list.At - m.list.Top
	pane.MarkChoice(c, 0, y, w)
	y = top + m.listRows + gap
	m.drawSelected(c.Rows(y, h-y), found[m.list.At], gap)
}

// bugColumns has the columns of the list. Each field is the position of one, or 0 if there is no room for it.
type bugColumns struct {
	w, count, commands, file, what int
}

// Widths in the list, with the gaps that follow.
const (
	nameColumn    = 9 // after the cursor and "✗ new" or "known"
	countWidth    = 10
	commandsWidth = 22
	whatMin       = 24
)

const fileTitle = "scenario"

// newBugColumns makes each column as wide as its title and its rows. nameTitle is the title of the names.
func newBugColumns(found []searchstate.Found, nameTitle string, w int) bugColumns {
	names, files := grid.Width(nameTitle), len(fileTitle)
	for _, f := range found {
		names, files = max(names, grid.Width(grid.CleanFor(f.Name, w))), max(files, grid.Width(grid.CleanFor(f.File, w)))
	}
	t := bugColumns{w: w, count: min(nameColumn+names+2, w-countWidth-commandsWidth+1)}
	t.commands = t.count + countWidth
	x := t.commands + commandsWidth
	if x+files < w {
		t.file, x = x, x+files+2
	}
	if x+whatMin < w {
		t.what = x
	}
	return t
}

func (t bugColumns) drawTitles(c grid.Canvas, y int, nameTitle string) {
	c.Cut(nameColumn, y, t.count-nameColumn-2, theme.Soft, nameTitle)
	c.Text(t.count, y, theme.Soft, "clusters")
	c.Text(t.commands, y, theme.Soft, "commands")
	if t.file > 0 {
		c.Text(t.file, y, theme.Soft, fileTitle)
	}
	if t.what > 0 {
		c.Text(t.what, y, theme.Soft, "what goes wrong")
	}
}

func (t bugColumns) drawRow(c grid.Canvas, y int, f searchstate.Found) {
	name, rest := theme.Soft, theme.Soft
	if f.New {
		name, rest = theme.Strong, theme.Ink
		c.Text(2, y, theme.Bad|grid.Strong, string(theme.Failed)+" new")
	} else {
		c.Text(2, y, theme.Soft, "known")
	}
	c.Cut(nameColumn, y, t.count-nameColumn-2, name, grid.CleanFor(f.Name, t.w))
	c.Right(t.commands-2, y, rest, human.Thousands(f.Count))
	c.Cut(t.commands, y, commandsWidth-2, rest, commands(f))
	if t.file > 0 {
		c.Text(t.file, y, rest, grid.CleanFor(f.File, t.w))
	}
	if t.what > 0 {
		what := f.Sentence
		if known, ok := knownbugs.Named(f.Name); ok && !f.New {
			what = known.Title
		}
		c.Line(t.what, y, rest, grid.CleanFor(what, t.w))
	}
}

// commands says how long a scenario was, and how long it is.
func commands(f searchstate.Found) string {
	switch f.Stage {
	case searchstate.Running:
		return fmt.Sprintf("%3d %c %-3d shrinking", f.Original, becomes, f.Commands)
	case searchstate.Shrunk:
		return fmt.Sprintf("%3d %c %d", f.Original, becomes, f.Commands)
	case searchstate.Waiting:
		if f.Commands < f.Original {
			return fmt.Sprintf("%3d %c %-3d so far", f.Original, becomes, f.Commands)
		}
		return fmt.Sprintf("%3d waits to shrink", f.Original)
	case searchstate.Failed:
		return fmt.Sprintf("%3d not reproducible", f.Original)
	}
	return fmt.Sprintf("%3d", f.Original)
}

// sentenceRows is the largest number of rows for what went wrong.
const sentenceRows = 3

// drawSelected draws what went wrong, the scenario, and how to open it.
func (m *searchModel) drawSelected(c grid.Canvas, f searchstate.Found, gap int) {
	w, h := c.Size()
	c.Fill(0, 0, w, theme.Line, theme.Shaft)
	end := w - 2
	if f.Stage == searchstate.Running && f.Original > 0 { // the scenario itself may be far too long for the screen
		const barWidth = 20
		end = c.Right(end, 0, theme.Ink, fmt.Sprintf(" %*s %3d commands ", barWidth, "", f.Commands))
		drawBar(c, end+1, 0, barWidth, theme.CPU, float64(f.Commands)/float64(f.Original))
	}
	c.Cut(2, 0, end-3, theme.Strong, " "+grid.CleanFor(f.Name, w)+" ")

	y := c.Lines(1, 1+gap, theme.Ink, grid.Wrap(grid.CleanFor(whatWentWrong(f), sentenceRows*w), w-2, sentenceRows))
	y = c.Lines(1, y, theme.Soft, whatToType(f, w-2)) + gap
	m.parts = drawScenario(c.Sub(grid.Rect{X: 1, Y: y, W: w - 2, H: h - y}), f.Scenario, m.part)
	m.part %= max(1, m.parts)
}

// whatToType returns the commands that open a scenario and explain a known bug, in one row if they fit.
func whatToType(f searchstate.Found, w int) []string {
	open, explain := human.Advice("raftscope open ")+grid.CleanFor(f.File, w), human.Advice("raftscope bug ")+grid.CleanFor(f.Name, w)
	switch both := open + "   " + explain; {
	case f.File == "":
		return nil
	case f.New:
		return []string{open}
	case grid.Fits(both, w):
		return []string{both}
	}
	return []string{open, explain}
}

// whatWentWrong returns the violation's sentence. For a new bug, it begins with the rule and the place in raft.
func whatWentWrong(f searchstate.Found) string {
	if f.New && len(f.Classes) > 0 {
		return f.Classes[0].String() + ": " + f.Sentence
	}
	return f.Sentence
}
