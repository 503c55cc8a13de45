// Package live shows a cluster under load: what the writes in flight wait for, their rate and their latency over time, and the
// slowest, the newest and the failed writes.
package live

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftscope/internal/base/calls"
	"raftscope/internal/base/human"
	"raftscope/internal/explain/facts"
	"raftscope/internal/explain/health"
	"raftscope/internal/explain/narrate"
	"raftscope/replay"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Pane draws the Traffic of a scene, which must not be nil. The lists follow the run, with the cursor on the newest write, until the
// user moves the cursor. The zero value is ready.
type Pane struct {
	pane.Base
	figures *health.Traffic // that the rows are for
	layout  layout          // of the last drawing

	rows    []row          // the slowest writes, then the newest
	slowest int            // how many of the rows
	fates   []pane.FateRow // below the rows
	cursor  int
	pinned  bool // the lists keep their writes

	series health.Series // of the last drawing
	labels labels        // of the figures
}

// row is a write in a list.
type row struct {
	health.Write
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

// Move implements pane.Mover. The lists stay frozen if the timeline has their writes.
func (p *Pane) Move(to *replay.Timeline) {
	rows := slices.Clone(p.rows)
	for i := range rows {
		m := pane.Same(rows[i].Machine, to)
		if p.pinned = p.pinned && m != nil && !facts.StatusOf(to.View(), m).IsPending(); p.pinned {
			rows[i].Write = health.ExplainWrite(to.View(), m)
		}
	}
	if !p.pinned {
		rows, p.slowest = nil, 0
	}
	p.rows, p.fates, p.figures = rows, nil, nil
}

// update brings the rows up to date.
func (p *Pane) update(s *pane.Scene) {
	f := s.Traffic
	if p.figures == f || f.Unread {
		return
	}
	gone := func(r row) bool { return !f.View.Of(r.Machine).Known() }
	if p.pinned && (p.figures != nil && f.View.Timeline() != p.figures.View.Timeline() || slices.ContainsFunc(p.rows, gone)) {
		p.pinned = false
	}
	p.figures = f
	p.labels = labelsOf(s)
	p.readFates(s)
	if p.pinned {
		for i, r := range p.rows {
			if r.Status.IsPending() || facts.StatusOf(f.View, r.Machine).IsPending() {
				p.rows[i] = p.rowOf(health.ExplainWrite(f.View, r.Machine), i < p.slowest, s)
			}
		}
		return
	}
	slowest := f.Slowest[:min(len(f.Slowest), p.layout.slowest)]
	newest := f.Newest[max(0, len(f.Newest)-max(1-len(slowest), p.layout.newest)):]
	p.rows = p.rows[:0]
	for i, w := range slices.Concat(slowest, newest) {
		p.rows = append(p.rows, p.rowOf(w, i < len(slowest), s))
	}
	p.slowest, p.cursor = len(slowest), max(0, len(p.rows)-1)
}

// readFates makes the rows of the failed writes. Their counts follow the run even while the other lists are pinned.
func (p *Pane) readFates(s *pane.Scene) {
	p.fates = pane.FateRows(new(pane.FailuresIn(s.Traffic.View, s.Traffic.ByFate)), p.layout.fates, s.Alias)
	p.cursor = min(p.cursor, max(0, p.lines()-1))
}

// lines returns how many places the cursor has.
func (p *Pane) lines() int { return len(p.rows) + len(p.fates) }

// fate returns the row of failed writes under the cursor, or nil.
func (p *Pane) fate() *pane.FateRow {
	if i := p.cursor - len(p.rows); i >= 0 && i < len(p.fates) {
		return &p.fates[i]
	}
	return nil
}

// textMax is how many characters of a command or an error a row keeps.
const textMax = 200

func (p *Pane) rowOf(w health.Write, slowest bool, s *pane.Scene) row {
	shown := func(text string) string { return grid.CleanFor(s.Alias.In(text), textMax) }
	r := row{Write: w, label: grid.CleanFor(cmp.Or(w.Command(), w.Name()), textMax), took: human.Duration(w.Took)}
	switch {
	case w.Status == calls.Retried:
		r.why = shown(w.Brief)
		r.sentence = shown("retrying: " + w.Brief)
	case w.Status == calls.Open:
		r.why, r.sentence = shown(w.Brief), shown("in flight: "+w.Brief)
	case w.Status != calls.OK:
		r.why = shown(w.Reason())
	case slowest || p.figures.IsSlow(w.Took):
		r.why, r.sentence = shown(w.Brief), shown(w.Full)
		r.delayed = shown(w.Delayed)
	}
	return r
}

// Headline implements pane.View. It is the newest period, after the worst thing that is wrong.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	f := s.Traffic
	if f.Unread {
		return narrate.Headline{Text: "Adding up the writes."}
	}

	all := []string{f.Sentence}
	if len(f.Wrong) > 0 {
		all = slices.Insert(all, 0, f.Wrong[0].Text)
	}
	for _, shipment := range f.Shipments {
		all = append(all, shipment+".")
	}
	return narrate.Headline{Text: all[0], More: strings.Join(all[1:], " ")}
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
			return pane.Visit{Machine: p.rows[p.cursor].ID()}
		}
	}
	return p.Enter(s)
}

func (p *Pane) move(to int) {
	if len(p.rows) > 0 && p.figures != nil {
		p.cursor, p.pinned = max(0, min(to, p.lines()-1)), true
		p.Touch()
	}
}

// Enter implements pane.Pane. A write that only passes under the cursor is not selected, so that keys for faults act on the leader.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	if p.update(s); !p.pinned || s.Traffic.Unread {
		return pane.Select{}
	}
	if r := p.fate(); r != nil {
		return pane.Select{Machine: r.Newest.Machine}
	}
	return pane.Select{Machine: p.rows[p.cursor].ID()}
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) pane.Action {
	for i := range p.lines() {
		if p.rowAt(i) == y {
			p.move(i)
		}
	}
	return p.Enter(s)
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	p.move(p.cursor + max(-1, min(lines, 1)))
	return p.Enter(s)
}

// Copy implements pane.Pane.
func (p *Pane) Copy(s *pane.Scene) string {
	if len(p.rows) == 0 || s.Traffic.Unread {
		return ""
	}
	if r := p.fate(); r != nil {
		return r.String()
	}
	r := &p.rows[p.cursor]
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
	slowest, newest := min(p.slowest, p.layout.slowest), max(p.slowest, len(p.rows)-p.layout.newest)
	if p.cursor >= slowest && p.cursor < newest {
		return false
	}
	if p.cursor >= newest {
		p.cursor -= newest - slowest
	}
	p.rows, p.slowest = slices.Delete(p.rows, slowest, newest), slowest
	return len(p.rows) > 0
}
