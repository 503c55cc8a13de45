package walk

import (
	"slices"

	"raftscope/internal/scenario/lesson"
	"raftscope/replay"
	"raftscope/replay/cond"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/tui/internal/place"
)

// A still is a page that has its own place: a note, or a page with print view. It is shown and not played. Several of them can
// be at one moment, so time cannot say which one is on the screen. It stays until the user turns the page.

// OfNotes returns a walk with a still for each note. All of them count as run.
func OfNotes(all notes.List) *Walk {
	w := &Walk{name: "notes", at: len(all), open: len(all), source: &lesson.Lesson{}, course: &Course{}, isOfNotes: true}
	for _, note := range all {
		w.pages = append(w.pages, scenarioPage{Text: []string{note.Text}, note: &note})
	}
	return w
}

// IsOfNotes reports whether the walk is from OfNotes. w may be nil.
func (w *Walk) IsOfNotes() bool { return w != nil && w.isOfNotes }

// TurnToNote makes the page of a note the one on the screen. It returns false if there is none. w may be nil.
func (w *Walk) TurnToNote(note notes.Note) bool {
	if w == nil {
		return false
	}

	number := slices.IndexFunc(w.pages, func(p scenarioPage) bool { return p.note != nil && *p.note == note })
	if number >= 0 {
		w.held = number + 1
		w.read = 0
	}
	return number >= 0
}

// IsOnStill reports whether the page on the screen is a still. w may be nil.
func (w *Walk) IsOnStill() bool { return w != nil && w.held > 0 }

// PlaceOfStill returns the place of the page on the screen. ok is false if that is no still. w may be nil.
func (w *Walk) PlaceOfStill() (_ grammar.Place, ok bool) {
	if !w.IsOnStill() {
		return grammar.Place{}, false
	}

	p := &w.pages[w.held-1]
	if p.note != nil {
		return p.note.Place, true
	}
	return p.view.Place, true
}

// IsTalk reports whether each page of a scenario is a still, as in one that was saved from notes. w may be nil.
func (w *Walk) IsTalk() bool {
	isPlayed := func(p scenarioPage) bool { return !p.choosesView() }
	return w != nil && !w.lesson && len(w.pages) > 0 && !slices.ContainsFunc(w.pages, isPlayed)
}

// still returns the action that shows a still that has run, or nil for another page.
func (p *scenarioPage) still() Action {
	switch {
	case p.note != nil:
		return ShowNote{*p.note}
	case p.view != nil:
		return ShowStill{*p.view, p.endOfText()}
	}
	return nil
}

// endOfText returns the moment that the page's text is about.
func (p *scenarioPage) endOfText() PageEnd {
	if p.goal > 0 {
		return PageEnd{Events: p.goal}
	}
	return PageEnd{p.end, p.clock}
}

// choosesView reports whether a page has a print view. It need not have run.
func (p *scenarioPage) choosesView() bool {
	_, ok := p.View()
	return ok
}

// pinNames replaces names like exec@last, which can mean another operation when the page has ended. With --at, they are about that moment.
func pinNames(c grammar.Print, now replay.View) *grammar.Print {
	for _, name := range []*cond.Ref{&c.Place.Subject, &c.Place.Via, &c.Place.Row} {
		if m := now.Find(*name); m.Known() && c.At == nil {
			*name = m.Ref()
		}
	}
	return &c
}

// RestsUnseen reports whether the screen has arrived at the end of a page for the first time. The cockpit then calls See.
func (s ScreenState) RestsUnseen() bool {
	w := s.Walk
	if w == nil || w.at == 0 || w.busy || w.ahead > 0 || s.Running || w.IsOnStill() {
		return false
	}

	number := w.shown(s.View.Events())
	p := &w.pages[number]
	return number < w.at && p.seen == nil && p.moment() == s.View.Events()
}

// See remembers the picture of the page on the screen.
func (s ScreenState) See(at place.Waypoint) { s.Walk.pages[s.Walk.shown(s.View.Events())].seen = &at }
