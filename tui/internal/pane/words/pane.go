// Package words draws the band of words: what happened just now, what happens at this moment, and
// what comes next.
package words

import (
	"slices"
	"strings"

	"raftscope/internal/debugger/stops"
	"raftscope/replay"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
)

// Pane says in sentences what happened just now, what happens at this moment and what comes next. The
// cursor is on the present until you move it. The zero value is ready.
type Pane struct {
	pane.Base
	shown  linesKey
	digest notableEvents
	stops  stops.Finder
	lines  []sentenceLine
	now    int // the line of the present; in a hurry, the newest one
	cursor int // relative to the present
	top    int // the first visible row

	isFiltered bool // the lines leave out other writes, so another moment cannot reuse them
}

// Move implements pane.TimelineMover.
func (p *Pane) Move(to *replay.Timeline) {
	p.shown.timeline, p.digest = nil, notableEvents{}
	p.stops = stops.Finder{}
	p.lines = slices.Clone(p.lines)
	for i := range p.lines {
		p.lines[i].machine = pane.Same(p.lines[i].machine, to)
	}
}

// selected returns the line under the cursor. It is nil before the first drawing.
func (p *Pane) selected() *sentenceLine {
	if i := p.now + p.cursor; i >= 0 && i < len(p.lines) {
		return &p.lines[i]
	}
	return nil
}

// Enter implements pane.Pane.
func (p *Pane) Enter(s *pane.Scene) pane.Action {
	on := p.selected()
	if on == nil || on.machine == nil {
		return nil
	}
	return pane.SelectMachine(s.View, on.machine)
}

// Do implements pane.Pane.
func (p *Pane) Do(v keys.Verb, s *pane.Scene) pane.Action {
	if by := pane.Distance(v, pane.Far); by != 0 {
		return p.Wheel(by, s)
	}
	switch on := p.selected(); {
	case v != pane.Open || on == nil:
	case p.cursor < 0, p.shown.hurried:
		return pane.GoTo{Events: on.part.To}
	case on.machine != nil:
		return pane.OpenSubject{Machine: on.machine.ID()}
	}
	return nil
}

// Wheel moves the cursor.
func (p *Pane) Wheel(lines int, s *pane.Scene) pane.Action {
	to := max(-p.now, min(p.cursor+lines, len(p.lines)-1-p.now))
	if to != p.cursor {
		p.cursor = to
		p.Touch()
	}
	return p.Enter(s)
}

// Click implements pane.Pane.
func (p *Pane) Click(_, y int, s *pane.Scene) (pane.Action, bool) {
	for i, l := range p.lines {
		if row := y + p.top - l.y; 0 <= row && row < len(l.rows) {
			return p.Wheel(i-p.now-p.cursor, s), true
		}
	}
	return nil, false
}

// Copy implements pane.Pane.
func (p *Pane) Copy(*pane.Scene) string {
	if on := p.selected(); on != nil {
		return strings.TrimSpace(on.when + "  " + on.text)
	}
	return ""
}
