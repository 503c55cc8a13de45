package tui

import (
	"errors"
	"fmt"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/place"
	"raftscope/tui/internal/prompt"
)

// To zoom is to limit the screen to a time range. On a row without a time, it gives the whole screen to the subject.

const wholeRunWords = "whole run"

// zoomKey zooms to the period or the row of the outcome that the cursor is on. If that is all of the range, it zooms out.
func zoomKey(m *Model) keyIntent {
	row := m.display.rangeAtCursor()
	if !row.IsSet() {
		return keyIntent{do: m.display.toggleZoom}
	}

	all := pane.RangeAround(0, m.scene.End.Now())
	if m.scene.Range.IsSet() {
		all = m.scene.Range
	}
	row = pane.TimeRange{From: max(row.From, all.From), To: min(row.To, all.To)}

	if isNoPart := row == m.scene.Range || row.From >= row.To; isNoPart {
		return keyIntent{words: wholeRunWords, refuses: !m.scene.Range.IsSet(), do: func() { m.zoomTo(pane.TimeRange{}, nothing) }}
	}
	return keyIntent{do: func() { m.zoomTo(row, nothing) }}
}

func (d *display) toggleZoom() { d.zoom = !d.zoom }
func (d *display) endZoom()    { d.zoom = false }

// rangeAtCursor returns the time of the row that the cursor is on, or the zero value.
func (d *display) rangeAtCursor() pane.TimeRange {
	switch {
	case d.page() == pageRecap:
		return d.panes.recap.RowRange()
	case d.view == viewTime && d.focus == regionSubject:
		return d.panes.times.PeriodRange()
	}
	return pane.TimeRange{}
}

func zoomCommand(m *Model, z prompt.ZoomArgs, then restOfLine) {
	if z == (prompt.ZoomArgs{}) {
		m.display.toggleZoom()
		then()
		return
	}

	r, err := m.rangeOf(z)
	if m.message.fail(err) {
		return
	}
	m.zoomTo(r, then)
}

// rangeOf returns the range that the user has typed, up to the end of the run.
func (m *Model) rangeOf(z prompt.ZoomArgs) (pane.TimeRange, error) {
	if m.display.derived() {
		return pane.TimeRange{}, errors.New("zoom: server logs have no range. To read only a part, open them with --from and --to")
	}
	if z.IsAll {
		return pane.TimeRange{}, nil
	}

	from, fromErr := m.timeOf(z.From)
	to, toErr := m.timeOf(z.To)
	end := m.scene.End.Now()
	switch {
	case fromErr != nil:
		return pane.TimeRange{}, fromErr
	case toErr != nil:
		return pane.TimeRange{}, toErr
	case to <= from:
		return pane.TimeRange{}, errors.New("zoom: the second time must be later than the first, as in: zoom 41s 43s")
	case m.awaitsEnd(): // the rest of the file may have it
		return pane.TimeRange{From: from, To: to}, nil
	case from >= end:
		return pane.TimeRange{}, fmt.Errorf("zoom: the run ends at %s", human.Instant(end))
	}
	return pane.TimeRange{From: from, To: min(to, pane.RangeAround(0, end).To)}, nil
}

// timeOf returns a time since the start of the run.
func (m *Model) timeOf(p prompt.MomentArgs) (sm.Time, error) {
	run := m.currentBranch().Run()
	if p.Form != prompt.AtDayTime {
		return p.Time, nil
	}
	if !run.Records().Dates {
		return 0, fmt.Errorf("zoom: got %s, but only real servers have times of day. Expected a time like 41.5s", p.Day)
	}

	days := run.Calendar()
	at, ok := days.Find(p.Day, m.scene.View.Now())
	if !ok {
		return 0, fmt.Errorf("zoom: got %s, but the run goes from %s to %s", p.Day, days.Full(0), days.Full(m.scene.End.Now()))
	}
	return at, nil
}

// zoomTo sets the range, and moves to its nearest end if the moment is outside.
func (m *Model) zoomTo(r pane.TimeRange, then restOfLine) {
	to, now := m.display.currentPlace().Within(r), m.scene.View.Now()
	if r.Has(now) {
		m.goTo(to)
		then()
		return
	}

	wasPlaced := m.currentBranch().Moment() == m.placed
	m.travel(m.cursor().ToTime(min(max(now, r.From), r.To)), func() {
		if wasPlaced {
			m.placed = m.currentBranch().Moment()
		}
		m.goTo(to)
		then()
	})
}

func (d *display) setRange(r pane.TimeRange) { d.scene.Range = r }

// openInRange limits a recording to the range of its flags. From there, backspace leads to the outcome of the whole run.
func (m *Model) openInRange(r pane.TimeRange) {
	whole := m.waypoint()
	whole.Place = whole.Outcome()
	whole.Shown.Page = place.Page(pageRecap)
	m.history().Leave(whole)

	m.display.setRange(r)
	m.history().Arrive(m.waypoint())
}

// leaveRange ends the range if the user has jumped out of it. An operation that began in it may end later.
func (m *Model) leaveRange(from place.Waypoint) {
	s := &m.scene
	subject := s.View.Machine(s.Subject)
	opensOwn := s.Subject != from.Shown.Subject && m.subjects().chosen != 0 && subject.Known() && s.Range.Has(subject.Born())
	hasJumped := from.Moment != m.currentBranch().Moment() && from.Range == s.Range
	if hasJumped && !opensOwn && !s.Range.Has(s.View.Now()) {
		m.display.setRange(pane.TimeRange{})
	}
}

// isAtEndOfRange reports whether there is a range, and nothing of it is left to play.
func (m *Model) isAtEndOfRange() bool {
	s := &m.scene
	return s.Range.IsSet() && !m.currentBranch().AtPresent() && s.View.Now() >= min(s.Range.To, s.End.Now())
}

// playRange plays the range from its start, or the run if there is none.
func (m *Model) playRange() {
	start := debugger.SeekTo(debugger.Moment{})
	if from := m.scene.Range.From; from > 0 {
		start = m.cursor().ToTime(from)
	}

	m.travel(start, func() {
		m.updateScene()
		m.runOrStop()
	})
}

// withinRange cuts a move of a run short at the end of the range, and reports whether it ends there.
func (m *Model) withinRange(to debugger.Moment) (_ debugger.Moment, isEnd bool) {
	r := m.scene.Range
	if !r.IsSet() || m.scene.View.Now() >= r.To || to.In(m.dbg.Window().Part()).Now() < r.To {
		return to, false
	}

	if end := m.cursor().ToTime(r.To); end.Moves {
		to = end.To
	}
	return to, true
}
