// Package times shows where the time of the writes went.
package times

import (
	"fmt"
	"slices"
	"time"

	"raftscope/internal/base/human"
	"raftscope/internal/explain/incidents"
	"raftscope/internal/explain/latency"
	"raftscope/internal/explain/narrate"
	"raftscope/internal/explain/stuck"
	"raftscope/internal/explain/summary"
	"raftscope/internal/window/parts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// slowestMax is how many writes the list has.
const slowestMax = 100

// Pane shows how long an average write was in each of its parts, how many writes took how long, and
// a list of the slowest ones. The cursor is in the list, or on the failed writes above it. The zero value is ready.
type Pane struct {
	index   *latency.Index
	percent int     // of the run that is read
	moment  int     // number of events that the figures are for
	now     sm.Time // and their time: waits grow without events
	summary latency.Summary
	period  string   // that the summary covers, after a comma
	part    string   // of a long run, which is all that the figures are about; else empty
	phases  []string // see latency.Summary.OtherPhases
	slowest []latency.Write
	stuck   []stuck.Item

	tracker  incidents.Tracker
	troubles []string

	fates []pane.FateRow // of the last drawing, above the list
	above int            // how many of them the cursor is above the list

	list    pane.List
	moved   bool // the user has moved the cursor since a write was selected elsewhere
	focused bool // at the last drawing
	top     int  // row of the first write in the list
	height  int  // rows of the list
	version uint64
}

// Busy implements pane.Worker.
func (p *Pane) Busy(s *pane.Scene) bool {
	v := s.Covered()
	return p.index == nil || p.index.Timeline() != v.Timeline() || p.percent < 100 || p.moment != v.Events() || p.now != v.Now()
}

// Work implements pane.Worker.
func (p *Pane) Work(s *pane.Scene, budget time.Duration) pane.Action {
	p.version++
	if t := s.View.Timeline(); p.index == nil || p.index.Timeline() != t {
		if p.index == nil || !parts.SameRun(p.index.Timeline(), t) {
			p.slowest, p.above, p.part = nil, 0, ""
		}
		p.index = latency.NewIndex(t)
	}
	v := s.Covered()
	if p.percent = p.index.Read(v, budget); p.percent < 100 {
		return nil
	}
	on := pane.Same(p.selected(), v.Timeline())
	p.moment, p.summary, p.slowest = v.Events(), p.index.At(v), p.index.Slowest(v, slowestMax)
	p.period, p.phases = ", "+p.summary.Period(), p.summary.OtherPhases()
	if pane.IsPart(v) {
		p.part = pane.Loaded(v)
	}
	p.now, p.stuck = v.Now(), stuck.At(v)
	all := summary.Besides(v, p.tracker.At(v), p.stuck)
	ofNodes := func(x incidents.Incident) bool { return x.Kind == incidents.Down || x.Kind == incidents.Lag }
	p.troubles = slices.Concat( // a small screen only has room for the first ones
		[]string{summary.WhyNeeded(v, all, &p.summary)},
		summary.Sentences(v, slices.DeleteFunc(slices.Clone(all), ofNodes)), p.summary.Troubles(), summary.Sentences(v, all.Where(ofNodes)),
	)
	at := func(m *replay.Machine) int {
		return slices.IndexFunc(p.slowest, func(w latency.Write) bool { return w.Exec == m })
	}
	if p.above > 0 {
		return nil
	}
	if i := at(v.Machine(s.Selected).Machine); i >= 0 {
		p.moved = p.moved && p.slowest[i].Exec == on
		p.list.Set(i)
	} else if i := at(on); i >= 0 {
		p.list.Set(i) // slower writes may have come before it
	}
	if on := p.selected(); p.focused && on != nil && on.ID() != s.Selected {
		return p.Enter(s) // keys act on what the cursor is on
	}
	return nil
}

// addsUp reports whether there are no figures yet. Those of the last part of a long run stay until the next ones are ready.
func (p *Pane) addsUp() bool { return p.percent < 100 && p.part == "" }

// selected returns the write under the cursor, or nil.
func (p *Pane) selected() *replay.Machine {
	if p.above > 0 {
		return p.fate().Newest
	}
	if p.list.At < len(p.slowest) {
		return p.slowest[p.list.At].Exec
	}
	return nil
}

// fate returns the row under the cursor, which must be above the list.
func (p *Pane) fate() pane.FateRow { return p.fates[len(p.fates)-p.above] }

// setAbove moves the cursor to a row above the list, or with 0 into the list.
func (p *Pane) setAbove(rows int) {
	p.above = min(rows, len(p.fates))
	p.version++
}

// skips reports whether the list leaves out the writes between the slowest ones and the selected one.
// Until the user moves the cursor, the slowest ones matter more than its neighbors.
func (p *Pane) skips() bool { return !p.moved && p.list.Top > 0 && p.height > 1 }

// inRow returns the position of the write in a row of the list.
func (p *Pane) inRow(y int) int {
	if p.skips() && y < p.height-1 {
		return y
	}
	return p.list.Top + y
}

// Headline implements pane.View.
func (p *Pane) Headline(s *pane.Scene) narrate.Headline {
	if p.addsUp() {
		return narrate.Headline{Text: fmt.Sprintf("Adding up the writes: %d%%.", p.percent)}
	}
	h := narrate.Headline{Text: p.summary.Headline(), More: p.summary.SlowHeadline()}
	if p.leadsWithStuck() {
		h.Text, h.More = human.Sentence(p.stuck[0].Line), h.Text
	}
	if n := p.summary.Finished() + p.summary.Pending; p.summary.Finished() > 0 {
		h.Side, h.Value = human.Count(n, "write"), "all ok"
		if p.part != "" {
			h.Side += " " + p.part
		} else if p.moment > s.View.Events() {
			h.Side += " in the recording"
		}
		if ok := p.summary.OK; ok < n || len(p.stuck) > 0 {
			h.Value = human.Thousands(ok) + " ok"
		}
		if p.summary.Pending > 0 {
			h.Value += ", " + human.Thousands(p.summary.Pending) + " pending"
		}
	}
	if p.summary.Finished() == 0 && p.part != "" {
		h.Side, h.Value = "this covers", p.part
	} else if p.summary.Finished() == 0 && p.moment < s.Last.Events() && s.Last.LastExec().Known() {
		h.More = "Press end to cover the whole run."
	}
	return h
}

// leadsWithStuck reports whether the headline is about what is stuck. The cause of slow writes comes first while writes still finish.
func (p *Pane) leadsWithStuck() bool {
	const lately = 1e9
	slow := slices.ContainsFunc(p.summary.Phases, func(x latency.Phase) bool { return x.Blame.Known() })
	return len(p.stuck) > 0 && !(slow && p.now-p.summary.Covers.To < lately)
}

// Keys implements pane.Pane.
func (p *Pane) Keys() *keys.Map { return &pane.NoKeys }

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	switch {
	case v == pane.Open && p.above > 0:
		return p.fate().Open()
	case v == pane.Open && p.selected() != nil:
		return pane.Visit{Machine: p.selected().ID()}
	case v == pane.Up && len(p.fates) > 0 && (p.above > 0 || p.list.At == 0):
		p.setAbove(p.above + 1)
	case v == pane.Down && p.above > 0:
		p.setAbove(p.above - 1)
	case p.list.Do(v, len(p.slowest), p.height):
		p.moved, p.above = true, 0
	}
	return p.Enter(s)
}

// Enter implements pane.Pane.
func (p *Pane) Enter(*pane.Scene) pane.Action {
	if on := p.selected(); on != nil {
		return pane.Select{Machine: on.ID()}
	}
	return nil
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) pane.Action {
	if rows := p.top - 1 - y; rows > 0 && rows <= len(p.fates) {
		p.setAbove(rows)
		return p.Enter(s)
	}
	if y -= p.top; y < 0 || y >= p.height || p.list.Top+y >= len(p.slowest) {
		return nil
	}
	p.setAbove(0)
	p.list.Set(p.inRow(y))
	return p.Enter(s)
}

// Wheel implements pane.Pane.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	p.moved, p.above = true, 0
	p.list.Wheel(lines, len(p.slowest), p.height)
	return p.Enter(s)
}

// Version implements pane.Pane.
func (p *Pane) Version() uint64 { return p.version + p.list.Version() }

// Copy implements pane.Pane.
func (p *Pane) Copy(*pane.Scene) string {
	if p.selected() == nil {
		return ""
	}
	if p.above > 0 {
		return p.fate().String()
	}
	w := p.slowest[p.list.At]
	return fmt.Sprintf("%s  %s  %s", w.Exec.Name(), grid.Clean(w.Label()), human.Duration(w.Took))
}
