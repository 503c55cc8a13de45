package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/explain/winners"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

const (
	winsLabel    = " wins"
	removesLabel = "removes "
	entriesMin   = 4  // rows that the logs keep above the table, with their header
	entriesFew   = 10 // entries that matter more than the rows of losers
	proseRows    = 2
	factRows     = 3 // for roles and terms
)

// winnersLayout says where the table is. It is zero if there is none.
type winnersLayout struct {
	top         int // row of the heading
	first, rows int // the candidates on the screen
	prose       int // rows for the explanation
	gap         int // blank rows above the heading, and above the explanation
}

func (b winnersLayout) height() int {
	if b.rows == 0 {
		return 0
	}
	return 1 + b.rows + b.prose + 2*b.gap
}

// logRows returns how many rows the logs should have above the table: for the entries that differ, and for a few before them.
func (p *View) logRows() int {
	const before, frame = 3, 2 // the frame is the header, and the line of committed entries
	last := p.logs.Last
	first := cmp.Or(p.logs.FirstUnequal(), last)
	return frame + int(min(last-first+1+before, last, entriesFew))
}

// arrangeBallot divides h rows. The winners come first, then the entries, the explanation, the losers, the facts and blank rows.
func (p *View) arrangeBallot(h int) (b winnersLayout) {
	if !p.winners.isShown() {
		return b
	}
	b.rows = max(1, min(len(p.winners.outlook.Winners()), h-1-entriesMin))

	spare := h - b.height() - p.logRows()
	take := func(rows int) int {
		rows = max(0, min(rows, spare))
		spare -= rows
		return rows
	}
	if p.winners.picked != "" && spare >= proseRows {
		b.prose = take(proseRows)
	}
	b.rows += take(len(p.winners.rows) - b.rows)
	take(factRows) // the logs get all rows that the table leaves
	b.gap = take(2) / 2
	if b.prose > 0 {
		b.prose += take(1)
	}

	b.first = max(0, p.winners.row()-b.rows+1)
	return b
}

// drawBallot draws a row for each candidate, and explains the selected one.
func (p *View) drawBallot(c grid.Canvas, focused bool) {
	b := p.lay.ballot
	if b.rows == 0 {
		return
	}
	w, _ := c.Size()

	x := c.Text(1, b.top, theme.Soft, "if")
	if more := len(p.winners.rows) - b.rows; more > 0 {
		c.Text(x+1, b.top, theme.Soft, fmt.Sprintf("(%d more)", more))
	}
	if legend := string(theme.Conflict) + " would be removed"; grid.Fits(legend, p.lay.words-p.lay.cells-4) {
		c.Text(p.lay.cells+2, b.top, theme.Soft, legend)
	}
	needs := p.winners.rows[0].Log.Config.Needs()
	heading := fmt.Sprintf("votes, %d needed", needs)
	anyAbsent := slices.ContainsFunc(p.winners.rows, func(c winners.Candidate) bool { return p.winners.isAbsent(c.Name) })
	if long := heading + "   " + winners.AbsentLegend; anyAbsent && grid.Fits(long, w-p.lay.words) {
		heading = long
	}
	p.explain(c, b.top, heading)

	inWords := p.removalsFitInWords()
	for i, candidate := range p.winners.rows[b.first : b.first+b.rows] {
		y := b.top + 1 + i
		end := p.drawCandidate(c, y, candidate, inWords)
		p.drawVotes(c, max(end+2, p.lay.words), y, candidate, needs)
		if focused && candidate.Name == p.winners.picked {
			c.Rune(0, y, theme.Strong, theme.Cursor)
			c.Mark(0, y, w, grid.Selected)
		}
	}

	if row := p.winners.row(); row >= 0 && b.prose > 0 {
		text := grid.Clean(p.winners.outlook.Explain(p.winners.rows[row]))
		for i, line := range grid.Wrap(text, min(w-2, widthLong), b.prose) {
			c.Line(1, b.top+1+b.rows+b.gap+i, theme.Ink, line)
		}
	}
}

// drawCandidate draws what each node removes under a winner, or why the candidate is none. It returns the column after its words.
func (p *View) drawCandidate(c grid.Canvas, y int, candidate winners.Candidate, inWords bool) (end int) {
	name := p.short(candidate.Name)
	if !candidate.CanWin() {
		return c.Line(1, y, theme.Soft, name+" "+candidate.WhyNot())
	}

	for i := p.lay.first; i < p.lay.more; i++ {
		x := p.lay.x(i) + 1
		node := p.logs.Nodes[i].Name
		switch r, follows := candidate.Removals[node]; {
		case node == candidate.Name && r.First == 0:
			c.Rune(x, y, theme.Strong, theme.Leader)
		case r.First > 0 && inWords:
			c.Text(x, y, theme.Bad, removesLabel+rangeText(r))
		case r.First > 0:
			p.drawRemoval(c, x, y, r)
		case r.MayBeMore:
			c.Rune(x, y, theme.Soft, theme.Unknown)
		case follows:
			c.Rune(x, y, theme.Soft, theme.Waiting)
		}
	}
	if !candidate.CanWinNow() {
		return c.Text(1, y, theme.Soft, name+winsLabel)
	}
	return c.Text(c.Text(1, y, theme.Strong, name), y, theme.Ink, winsLabel)
}

func rangeText(r winners.RemovedSuffix) string {
	if r.MayBeMore {
		return r.Text() + string(theme.Unknown)
	}
	return r.Text()
}

// removalsFitInWords reports whether all cells have room for "removes 2–5".
func (p *View) removalsFitInWords() bool {
	for _, candidate := range p.winners.rows {
		for _, r := range candidate.Removals {
			if !grid.Fits(removesLabel+rangeText(r), p.lay.cellW-1) {
				return false
			}
		}
	}
	return true
}

// drawRemoval draws as much of "!2–5" as fits. It never cuts a number.
func (p *View) drawRemoval(c grid.Canvas, x, y int, r winners.RemovedSuffix) {
	c.Rune(x-1, y, theme.Bad, theme.Conflict)
	for _, text := range []string{rangeText(r), fmt.Sprint(r.First, "–")} {
		if grid.Fits(text, p.lay.cellW-2) {
			c.Text(x, y, theme.Bad, text)
			return
		}
	}
}

// drawVotes draws as much as fits of a candidate's voters, and of what it waits for. usual is the majority in the heading.
func (p *View) drawVotes(c grid.Canvas, x, y int, candidate winners.Candidate, usual int) {
	if len(candidate.Voters) == 0 {
		return
	}

	votes := p.votesText(candidate)
	if needs := candidate.Log.Config.Needs(); needs != usual {
		votes += fmt.Sprintf(" (needs %d)", needs)
	}
	present := slices.DeleteFunc(slices.Clone(candidate.Voters), candidate.IsAbsent)
	texts := []string{votes, fmt.Sprintf("%d of %d", len(present), len(candidate.Log.Config.Voters))}
	if condition := grid.Clean(candidate.Condition()); condition != "" {
		texts = []string{votes + "  " + condition, condition, "not now"}
	}

	w, _ := c.Size()
	for len(texts) > 1 && !grid.Fits(texts[0], w-x) {
		texts = texts[1:]
	}
	style := theme.Soft
	if candidate.CanWinNow() {
		style = theme.Ink
	}
	c.Cut(x, y, w-x, style, texts[0])
}

// votesText gives each voter a column of its own.
func (p *View) votesText(candidate winners.Candidate) string {
	var cells []string
	for _, n := range p.logs.Nodes {
		cell := candidate.VoteText(n.Name, n.Short)
		if p.winners.isAbsent(n.Name) && !candidate.IsAbsent(n.Name) { // another row has parentheses here
			cell = " " + cell + " "
		}
		if !slices.Contains(candidate.Voters, n.Name) {
			cell = strings.Repeat(" ", grid.Width(cell))
		}
		cells = append(cells, cell)
	}
	return strings.Join(cells, " ")
}

// showsKeepers reports whether the column after the entries says who keeps them. Until the user selects a candidate, what
// clients were told matters more.
func (p *View) showsKeepers(s *pane.Scene) bool {
	if !p.winners.isShown() || len(p.winners.outlook.Winners()) == 0 {
		return false
	}
	for index := p.lay.from; index <= p.lay.to && p.winners.picked == ""; index++ {
		for _, e := range p.different(index) {
			if e.Known() && s.View.Writer(e.Machine).Known() {
				return false
			}
		}
	}
	return true
}

// drawKeepers draws which winners keep the entries at an index.
func (p *View) drawKeepers(c grid.Canvas, y int, index uint64) {
	o := p.winners.outlook
	versions := o.KeptAt(index)
	if len(versions) == 0 {
		c.Line(p.lay.words, y, theme.Soft, "no winner")
		return
	}

	style := theme.Soft
	if index <= o.Safe {
		style = theme.Good
		versions = versions[:1] // the others only differ in being compacted
	}

	var parts []string
	for _, v := range versions {
		text := p.keepersText(v)
		if index <= o.Safe {
			text = "all winners: safe"
		}
		if v.Term > 0 && p.hasOtherTerm(index, v.Term) {
			text = fmt.Sprintf("t%d: %s", v.Term, text)
		}
		parts = append(parts, text)
	}
	c.Line(p.lay.words, y, style, strings.Join(parts, "  "))
}

func (p *View) keepersText(v winners.EntryVersion) string {
	var names []string
	for _, node := range v.Keepers {
		names = append(names, p.short(node))
	}
	return strings.Join(names, " ")
}

// hasOtherTerm reports whether some log has an entry of another term at an index.
func (p *View) hasOtherTerm(index, term uint64) bool {
	for i := range p.logs.Nodes {
		if own := p.logs.Nodes[i].TermAt(index); own != 0 && own != term {
			return true
		}
	}
	return false
}

func (p *View) short(node string) string {
	if n := p.logs.Find(node); n != nil {
		return n.Short
	}
	return grid.CleanFor(node, pane.NameMax)
}
