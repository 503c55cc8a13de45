package tui

import (
	"fmt"
	"slices"

	"raftscope/internal/debugger"
	"raftscope/replay/grammar"
	"raftscope/replay/notes"
	"raftscope/tui/internal/place"
	"raftscope/tui/internal/walk"
)

// This file moves through slides. They are the pages of a scenario, and then the notes while the user presents.

// slides returns the walk whose page is on the screen, or nil.
func (m *Model) slides() *walk.Walk {
	if m.talk != nil {
		return m.talk
	}
	return m.walk()
}

// turnSlide goes to the next slide, or to the previous one if dir is -1.
func (m *Model) turnSlide(dir int) {
	w, events := m.slides(), m.scene.View.Events()
	switch {
	case dir > 0 && m.notesComeNext():
		m.goToNote(m.currentBranch().Notes()[0], nothing)
	case dir < 0 && m.scenarioComesBefore():
		m.talk = nil
		m.runWalkActions(m.walk(), m.walk().Return()...)
	default:
		m.runWalkActions(w, w.Turn(events, dir)...)
	}
}

// notesComeNext reports whether the user presents the last slide of a scenario, and has notes too.
func (m *Model) notesComeNext() bool {
	w := m.walk()
	isOnLast := w != nil && w.Over() && w.IsOnLastPage(m.scene.View.Events())
	return isOnLast && m.talk == nil && m.display.presents && len(m.currentBranch().Notes()) > 0
}

// scenarioComesBefore reports whether the slide on the screen is the first note after a scenario's own slides.
func (m *Model) scenarioComesBefore() bool {
	return m.talk != nil && m.walk() != nil && m.talk.IsOnFirstPage(m.scene.View.Events())
}

// spaceTurns reports whether space goes straight to the next slide, instead of playing the time up to it.
func (m *Model) spaceTurns() bool {
	s := m.walkState()
	if s.Running || s.AtHit {
		return false
	}

	isOver := m.talk == nil && s.End && m.isOnLastSlide() // the cluster is the user's
	return m.notesComeNext() || s.Walk.IsOnStill() && !s.Walk.IsLesson() && !isOver
}

// isOnLastSlide reports whether no slide follows, not even one that has yet to run.
func (m *Model) isOnLastSlide() bool {
	w := m.slides()
	return w != nil && w.Over() && w.IsOnLastPage(m.scene.View.Events()) && !m.notesComeNext()
}

// presentNote makes a note of the current branch the slide on the screen. The talk outlasts a switch of branches, so that the
// presenter can act on a slide and then continue.
func (m *Model) presentNote(note notes.Note) {
	if !m.talk.TurnToNote(note) {
		m.talk = walk.OfNotes(m.currentBranch().Notes())
		m.talk.TurnToNote(note)
	}
	m.forgetWayBack()
}

// forgetWayBack keeps esc and backspace from showing the picture of one slide above the text of another.
func (m *Model) forgetWayBack() { m.subjects().forgetWayBack() }

// showNoteOfTalk shows the next slide of a talk. Its branch may have been dropped since the talk began.
func (m *Model) showNoteOfTalk(note notes.Note) {
	if !slices.Contains(m.dbg.Notes(), note) {
		m.talk = nil
		m.message.say("that note was dropped with its branch")
		return
	}
	m.goToNote(note, nothing)
}

// showStill shows the slide of a scenario that has chosen its page.
func (m *Model) showStill(a walk.ShowStill) {
	m.forgetWayBack()
	m.display.openStop(0)
	m.printView(a.Cmd, m.endOfPage(a.End), a.End, nothing)
}

// endOfPage returns the moment for the end of a page. Time can have passed since its last event.
func (m *Model) endOfPage(end walk.PageEnd) debugger.Moment {
	to := m.cursor().MomentAfter(end.Events)
	if !to.End {
		to.Later = end.Clock
	}
	return to
}

// printView shows the page of a print view. Without --at, it shows it at a moment. --at can lead to any earlier one.
func (m *Model) printView(c grammar.Print, at debugger.Moment, limit walk.PageEnd, then restOfLine) {
	show := func() {
		m.updateScene()
		m.showKept(c.Place, then)
	}
	if c.At != nil && c.At.At > limit.Clock {
		m.message.fail(fmt.Errorf("--at %s is in the future: the run is at %s", c.At, grammar.Instant{At: limit.Clock}))
		c.At = nil
	}
	if c.At == nil {
		m.travel(debugger.SeekTo(at), show)
		return
	}

	m.travel(m.cursor().ToInstant(*c.At, limit.Events), show)
}

// rememberSlide keeps the picture of a page that has just come to rest, for the way back.
func (m *Model) rememberSlide() {
	s, d := m.walkState(), &m.display
	if m.windowLoader.waiting() || m.queue.busy || !s.RestsUnseen() {
		return
	}

	seen := m.waypoint()
	if d.page() == pageFigure { // P and the lesson decide about that
		seen.View = 0
	}
	s.See(seen)
}

// revisit returns to the end of a page, and shows it as it was.
func (m *Model) revisit(a walk.RevisitPage) {
	d := &m.display
	m.dbg.Travel(debugger.SeekTo(m.endOfPage(a.End)))
	m.playback.stop()
	m.subjects().revisit(a.Subject)
	m.updateScene()
	if a.Seen == nil {
		return
	}

	to := *a.Seen
	hasOwnView := a.LeftView != 0 && viewNumber(a.LeftView) != d.view // the user compares the slides in another view
	if hasOwnView || to.View == 0 || d.page() == pageFigure {
		to.View = int(d.view)
		to.Cursor.Pane = int(regionSubject)
	}
	to.Range = m.scene.Range
	m.goTo(to.Place)
	m.whenLoaded(func() {
		if followedRun := to.Wish == (place.ViewRequest{}); followedRun && m.scene.Subject != to.Shown.Subject {
			m.goTo(insistingOn(to))
		}
		m.scene.Request = to.Via
	})
}
