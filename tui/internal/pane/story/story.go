// Package story shows a run that is derived from server logs. Its three panes take the places of the cluster, the tree and the words:
//
//   - ServerPane has a row for each server, with its role over the whole time.
//   - Story shows the chronology or a finding with its lines, or else the lines of all servers around the moment.
//   - DetailPane lists the findings, or else shows the line of the moment as the server wrote it.
package story

import (
	"cmp"

	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Story is view 1. It implements pane.View. The zero value shows the lines.
type Story struct {
	pane.Base
	listing  bool // it shows the findings
	moment   int  // the number of events at which it does
	findings findingList
	lines    lineList
}

// ShowFindings shows the findings again, until the moment changes. It returns the number of events at the selected one.
func (p *Story) ShowFindings(s *pane.Scene) (events int) {
	p.findings.chronology = chronologyOf(s.Last)
	p.findings.all = s.Last.Findings()
	p.listing, p.moment = true, p.findings.moment(s.Last)
	p.Touch()
	return p.moment
}

// ShowLines shows the lines around the moment.
func (p *Story) ShowLines() {
	p.listing = false
	p.Touch()
}

// Follow shows the lines if the user has gone to another moment than that of the finding.
func (p *Story) Follow(s *pane.Scene) {
	if p.listing && s.View.Events() != p.moment {
		p.ShowLines()
	}
}

// Listing reports whether the findings are on the screen.
func (p *Story) Listing() bool { return p.listing }

// HasChronology reports whether the findings begin with a chronology. It is known once they have been shown.
func (p *Story) HasChronology() bool { return p.findings.first() > 0 }

// Finding returns the finding that was selected last, or nil.
func (p *Story) Finding() *replay.Machine { return p.findings.selected() }

// Headline implements pane.View.
func (p *Story) Headline(s *pane.Scene) narrate.Headline {
	switch f, all := p.findings.selected(), len(p.findings.all); {
	case !p.listing:
		return linesHeadline(s)
	case p.findings.onChronology():
		return narrate.Headline{Text: p.findings.chronology.Headline}
	case f != nil:
		return narrate.HeadlineOf(s.Last, f)
	case all == 0:
		return narrate.Headline{Text: "These logs have no findings.", More: "Press enter to read their lines."}
	}
	return narrate.Headline{Text: "What was read, and what is known about the clocks."}
}

// linesHeadline says how the cluster is, after the filter that narrows the lines.
func linesHeadline(s *pane.Scene) narrate.Headline {
	h := narrate.HeadlineOf(endOfInstant(s.View), nil)
	if !s.Filter.Empty() {
		h.Text = narrate.JoinSentences("The lines are filtered by "+pane.FilterName(s.Filter.String())+".", h.Text)
	}
	return h
}

// Draw implements pane.Pane.
func (p *Story) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	if p.listing {
		p.findings.drawSelected(c, s)
	} else {
		p.lines.draw(c, s, p.findings.selected(), focused)
	}
}

// Do implements pane.Pane. The cursor takes the moment with it.
func (p *Story) Do(v keys.Verb, s *pane.Scene) pane.Action {
	p.Touch()
	switch {
	case !p.listing:
		return p.lines.move(s, pane.Distance(v, p.lines.height-1))
	case v == pane.Open, v == pane.Unfold:
		p.ShowLines()
	case v == pane.PageDown, v == pane.PageUp:
		p.findings.scroll(pane.Distance(v, p.findings.height-1))
	case p.findings.list.Do(v, p.findings.rows(), 1):
		return p.chosen(s)
	}
	return nil
}

// chosen goes to the finding that the cursor has moved to.
func (p *Story) chosen(s *pane.Scene) pane.Action {
	p.findings.top = 0
	return pane.GoTo{Events: p.ShowFindings(s)}
}

// Enter implements pane.Pane.
func (p *Story) Enter(s *pane.Scene) pane.Action {
	if s.Node == "" {
		return nil
	}
	return pane.Select{Machine: s.Subject}
}

// Click implements pane.Pane. It goes to a line.
func (p *Story) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	if p.listing {
		line := itemAt(p.findings.page, p.findings.top+y).line
		return goTo(s, line), line != nil
	}
	return goTo(s, itemAt(p.lines.all, p.lines.top+y)), false
}

// Wheel implements pane.Pane.
func (p *Story) Wheel(lines int, s *pane.Scene) pane.Action {
	if !p.listing {
		return p.lines.move(s, lines)
	}
	p.findings.scroll(lines)
	p.Touch()
	return nil
}

// ticketWidth is the width of a copied chronology.
const ticketWidth = 80

// Copy implements pane.Pane. It returns the finding with its lines, or the line of the moment.
func (p *Story) Copy(s *pane.Scene) string {
	if !p.listing {
		return quote(s.View.Newest(catalog.LoggedLine, ""))
	}
	if p.findings.onChronology() {
		return p.findings.chronology.Text(ticketWidth, false)
	}

	f := p.findings.selected()
	if f == nil {
		return about(s.Last)
	}
	text := f.Label() + "\n"
	if detail := f.Now().Text(catalog.AttrDetail); detail != "" {
		text += detail + "\n"
	}
	for _, l := range f.Now().Effects() {
		text += quote(s.Last.Of(l.Machine))
	}
	return text
}

// quote returns a line for a ticket, or "" if there is none.
func quote(line replay.MachineView) string {
	if !line.Known() {
		return ""
	}
	level, text := line.Logged()
	return line.Calendar().Full(line.Born()) + " " + line.Node() + " " + narrate.Source(line) + " " + level + " " + cmp.Or(text, line.Label()) + "\n"
}

// goTo goes to the moment of a line, which may be nil.
func goTo(s *pane.Scene, line *replay.Machine) pane.Action {
	if line == nil {
		return nil
	}
	return pane.GoTo{Events: s.Last.Timeline().EndOfInstant(line.BornEvent())}
}

// endOfInstant returns a moment at the end of its instant, with everything that its line shows. A search stops in the middle of one.
func endOfInstant(v replay.View) replay.View {
	if v.Events() == 0 {
		return v
	}
	return v.Timeline().At(v.Timeline().EndOfInstant(v.Events() - 1))
}

// itemAt returns all[i], or the zero value if there is no such item.
func itemAt[T any](all []T, i int) (item T) {
	if i >= 0 && i < len(all) {
		return all[i]
	}
	return item
}
