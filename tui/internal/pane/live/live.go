// Package live shows a cluster under load: the rate, the latency and the outages of its writes over time, and the failed, the slowest
// and the newest writes.
package live

import (
	"cmp"
	"fmt"
	"slices"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Pane draws the Traffic of a scene, which must not be nil. The lists follow the run, until the user moves the cursor. Until then it
// is on the failed writes, or else on the newest one. The zero value is ready.
type Pane struct {
	pane.Base
	figures *health.Traffic // that the rows are for
	layout  sectionLayout   // of the last drawing

	rows    []writeRow     // the slowest writes, then the newest
	slowest int            // how many of the rows
	fates   []pane.FateRow // above the rows
	cursor  int            // counts the fates, and then the rows
	pinned  bool           // the lists keep their writes

	labels chartLabels // of the figures
}

// writeRow is a write in a list.
type writeRow struct {
	health.ExplainedWrite
	label, took string
	why         string // its cause or its error; empty if there is nothing to say
	sentence    string // a longer why
	delayed     string // replaces why if only the sentence is too long
}

// Follow lets the lists follow the run again.
func (p *Pane) Follow() {
	p.pinned, p.figures = false, nil
	p.Touch()
}

// IsFrozen reports whether the lists keep their writes until Follow.
func (p *Pane) IsFrozen() bool { return p.pinned }

// Move implements pane.TimelineMover. The lists stay frozen if the timeline has their writes.
func (p *Pane) Move(to *replay.Timeline) {
	rows := slices.Clone(p.rows)
	for i := range rows {
		m := pane.Same(rows[i].Machine, to)
		if p.pinned = p.pinned && m != nil && !to.View().Status(m).IsPending(); p.pinned {
			rows[i].ExplainedWrite = health.ExplainWrite(to.View(), m)
		}
	}
	if !p.pinned {
		rows, p.slowest = nil, 0
	}
	p.rows, p.figures = rows, nil
}

// update brings the rows up to date.
func (p *Pane) update(s *pane.Scene) {
	f := s.Traffic
	if p.figures == f || f.Unread {
		return
	}
	gone := func(r writeRow) bool { return !f.View.Of(r.Machine).Known() }
	if p.pinned && (p.figures != nil && f.View.Timeline() != p.figures.View.Timeline() || slices.ContainsFunc(p.rows, gone)) {
		p.pinned = false
	}
	p.figures = f
	p.labels = labelsOf(s)
	p.readFates(s)
	if p.pinned {
		for i, r := range p.rows {
			if r.Status.IsPending() || f.View.Status(r.Machine).IsPending() {
				p.rows[i] = p.rowOf(health.ExplainWrite(f.View, r.Machine), i < p.slowest, s)
			}
		}
		return
	}
	slowest := f.Slowest[:min(len(f.Slowest), p.layout.rows[slowestList])]
	newest := f.Newest[max(0, len(f.Newest)-max(1-len(slowest)-len(p.fates), p.layout.rows[newestList])):]
	p.rows = p.rows[:0]
	for i, w := range slices.Concat(slowest, newest) {
		p.rows = append(p.rows, p.rowOf(w, i < len(slowest), s))
	}
	p.slowest = len(slowest)
	p.cursor = p.home()
}

// home returns the place of a cursor that follows the run. Of the failed writes, the lost ones matter most.
func (p *Pane) home() int {
	if len(p.fates) > 0 {
		return p.placeOf(facts.Lost)
	}
	return max(0, p.lines()-1)
}

// placeOf returns the place of a fate's row, or else the first place.
func (p *Pane) placeOf(fate facts.WriteFate) int {
	return max(0, slices.IndexFunc(p.fates, func(r pane.FateRow) bool { return r.Fate == fate }))
}

// readFates makes the rows of the failed writes. They follow the run even while the other lists are pinned, and the cursor keeps its row.
func (p *Pane) readFates(s *pane.Scene) {
	f := s.Traffic
	old := p.fates
	p.fates = pane.FateRows(new(pane.FailuresIn(f.View, f.ByFate)), p.layout.rows[fatesList], s.Alias)
	for i, r := range p.fates {
		if reason := f.Reasons[r.Fate]; reason != "" {
			p.fates[i].Why = s.Shown(reason)
		}
	}

	if p.cursor < len(old) {
		p.cursor = p.placeOf(old[p.cursor].Fate)
	} else {
		p.cursor += len(p.fates) - len(old)
	}
	p.cursor = min(p.cursor, max(0, p.lines()-1))
}

// lines returns how many places the cursor has.
func (p *Pane) lines() int { return len(p.rows) + len(p.fates) }

// fate returns the row of failed writes under the cursor, or nil.
func (p *Pane) fate() *pane.FateRow {
	if p.cursor < len(p.fates) {
		return &p.fates[p.cursor]
	}
	return nil
}

// write returns the row under a cursor that is on no fate.
func (p *Pane) write() *writeRow { return &p.rows[p.cursor-len(p.fates)] }

// textMax is how many characters of a command or an error a row keeps.
const textMax = 200

func (p *Pane) rowOf(w health.ExplainedWrite, slowest bool, s *pane.Scene) writeRow {
	shown := func(text string) string { return grid.CleanFor(s.Alias.In(text), textMax) }
	r := writeRow{ExplainedWrite: w, label: grid.CleanFor(cmp.Or(w.Command(), w.Name()), textMax), took: human.Duration(w.Took)}
	switch {
	case w.Status == replay.CallRetried:
		r.why = shown(w.Brief)
		r.sentence = shown("retrying: " + w.Brief)
	case w.Status == replay.CallOpen:
		r.why, r.sentence = shown(w.Brief), shown("in flight: "+w.Brief)
	case w.Status != replay.CallOK:
		r.why = shown(w.Reason())
		if w.Status != replay.CallUnseen {
			r.why = string(theme.Failed) + " " + r.why
		}
	case slowest || p.figures.IsSlow(w.Took):
		r.why, r.sentence = shown(w.Brief), shown(w.Full)
		r.delayed = shown(w.Delayed)
	}
	return r
}

// Headline implements pane.View. It is the outage or the newest period, after lost writes and the worst thing that is wrong.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	f := s.Traffic
	if f.Unread {
		return narrate.Headline{Text: "Adding up the writes."}
	}

	all := newsOf(f)
	if f.Lost > 0 {
		all = slices.Insert(all, 0, lossOf(f))
	}
	for _, shipment := range f.Shipments {
		all = append(all, shipment+".")
	}
	return narrate.Headline{Text: all[0], More: narrate.JoinSentences(all[1:]...)}
}

// lossOf returns the count of the lost writes, with their cause or the way to it.
func lossOf(f *health.Traffic) string {
	text := string(theme.Failed) + " " + f.LossWords()
	if f.LostAfter.IsZero() {
		text += " Press O to see why."
	}
	return text
}

// newsOf returns the parts of the headline, the worst first.
func newsOf(f *health.Traffic) []string {
	worst := f.Wrong[:min(1, len(f.Wrong))]
	if f.Outage == nil {
		return append(worst.Texts(), f.Sentence)
	}

	length, obstacle := f.OutageWords()
	length = string(theme.Failed) + " " + length
	if stuck := worst.Of(health.Stuck, health.Overdue); len(stuck) > 0 { // it says more about the obstacle
		return []string{length, stuck[0].Text}
	}
	return append(worst.Texts(), narrate.JoinSentences(length, obstacle))
}

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	if s.Traffic.Unread {
		return nil
	}
	p.update(s)
	switch v {
	case pane.Up, pane.Down, pane.PageUp, pane.PageDown, pane.Top:
		p.move(p.cursor + pane.Distance(v, pane.Far))
	case pane.Bottom:
		p.Follow()
	case pane.Open:
		if r := p.fate(); r != nil {
			return r.Open()
		}
		if len(p.rows) > 0 {
			return pane.VisitSubject{Machine: p.write().ID()}
		}
	}
	return p.Enter(s)
}

func (p *Pane) move(to int) {
	if p.lines() > 0 && p.figures != nil {
		p.cursor, p.pinned = max(0, min(to, p.lines()-1)), true
		p.Touch()
	}
}

// Enter implements pane.Pane. A write that only passes under the cursor is not selected, so that keys for faults act on the leader.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	if p.update(s); !p.pinned || s.Traffic.Unread || p.lines() == 0 {
		return pane.Select{}
	}
	if r := p.fate(); r != nil {
		return pane.Select{Machine: r.Newest.Machine}
	}
	return pane.Select{Machine: p.write().ID()}
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	for i := range p.lines() {
		if p.rowAt(i) == y {
			p.move(i)
			return p.Enter(s), true
		}
	}
	return p.Enter(s), false
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	p.move(p.cursor + max(-1, min(lines, 1)))
	return p.Enter(s)
}

// Copy implements pane.Pane.
func (p *Pane) Copy(s *pane.Scene) string {
	if p.lines() == 0 || s.Traffic.Unread {
		return ""
	}
	if r := p.fate(); r != nil {
		return r.String()
	}
	r := p.write()
	return fmt.Sprintf("%s  %s  %s  %s", r.Name(), r.label, r.took, cmp.Or(r.sentence, r.why))
}

// Draw implements pane.Pane.
func (p *Pane) Draw(c grid.Canvas, s *pane.Scene, focused bool) {
	if s.Traffic.Unread {
		return
	}
	w, h := c.Size()
	if l := arrange(w, h, s.Traffic.ByFate.Fates()); l != p.layout {
		if p.layout = l; !p.pinned || !p.trim() {
			p.Follow()
		}
		p.readFates(s)
	}
	p.update(s)
	p.drawCharts(c)
	p.drawLists(c, focused)
}

// trim drops the pinned rows that the layout has no room for. It reports false if the cursor was on one of them.
func (p *Pane) trim() bool {
	from := min(p.slowest, p.layout.rows[slowestList])
	to := max(p.slowest, len(p.rows)-p.layout.rows[newestList])
	switch i := p.cursor - len(p.fates); {
	case i >= to:
		p.cursor -= to - from
	case i >= from:
		return false
	}

	p.rows = slices.Delete(p.rows, from, to)
	p.slowest = from
	return len(p.rows)+p.layout.rows[fatesList] > 0
}
