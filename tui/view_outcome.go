package tui

import (
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/replay/grammar"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/recap"
)

// The recap is the outcome of a run, with the list of what happened. It covers view 1 until the user goes to a moment or picks a
// subject. Behind it, the cockpit has a moment and a subject as always, so the other views and the commands need not know of it.
// In a recording, a key that needs a moment first goes to the time of the selected row. So the header shows that time.

// opensOnRecap reports whether nothing says where a recording should open.
func (s *Source) opensOnRecap() bool {
	isPlaced := s.OpenAt != nil || s.OpenOn != nil
	return !isPlaced && !s.Follow && !s.Return && s.Lesson == nil && s.Bug == nil && s.Files == nil && s.Cover == nil
}

// awaitsEnd reports whether the rest of a recording is still to come. The outcome of its first part would mislead.
func (m *Model) awaitsEnd() bool {
	return m.currentBranch().IsRecording() && m.dbg.Reading() && !m.src.Follow
}

// followRecap keeps the recap up to date, and reports whether it is on the screen and still filling in.
func (m *Model) followRecap() (isPending bool) {
	d := &m.display
	if d.page() == pageRecap && d.focus != regionSubject { // a command has put the cursor behind it
		d.subjects.hideRecap()
	}
	if d.page() != pageRecap {
		return false
	}
	if m.awaitsEnd() {
		d.panes.recap.Show(d.scene, nil, narrate.Headline{Text: "Reading the recording."})
		return true
	}

	run, percent, err := d.panes.times.Outcome(d.scene)
	d.panes.recap.Show(d.scene, run, pane.AddingUp(percent, err))
	return run == nil && err == nil
}

func recapKey(m *Model) {
	switch d := &m.display; {
	case d.derived():
		m.back()
	case m.walk().IsLesson():
		m.message.say("these pages need view 1. To see what has happened so far, press 4")
	default:
		d.endZoom()
		m.goTo(d.currentPlace().Outcome())
	}
}

// goToRow leaves the recap for where the story of its selected row ends, and calls then there.
func (m *Model) goToRow(then restOfLine) {
	to := m.display.panes.recap.Choose()
	if to.Note.Place.IsZero() {
		m.leaveRecap(debugger.Cursor.ToPlace, then)
		return
	}

	m.depart() // see leaveRecap
	m.goToNote(to.Note, then)
}

// goToRowTime is goToRow for the time that the row shows.
func (m *Model) goToRowTime(then restOfLine) {
	at, _ := m.display.panes.recap.RowTime()
	m.leaveRecap(func(c debugger.Cursor, p debugger.SummaryPlace) debugger.Seek { return c.ToStart(p, at) }, then)
}

// leaveRecap takes a seek for the place of the selected row. Summaries still cover the whole recording.
func (m *Model) leaveRecap(seek func(debugger.Cursor, debugger.SummaryPlace) debugger.Seek, then restOfLine) {
	m.message.clear()
	to := m.display.panes.recap.Choose()
	m.depart() // a click has only just chosen the row to return to

	m.display.openStop(0)
	m.travel(seek(m.cursor(), to), func() {
		m.placed = m.currentBranch().Moment()
		m.updateScene()
		then()
	})
}

// behindRow is goToRowTime, but the recap stays in view 1.
func (m *Model) behindRow(then restOfLine) {
	m.goToRowTime(func() {
		m.subjects().cover()
		m.updateScene()
		then()
	})
}

// isOnRecordedOutcome reports whether the screen has the recap of a recording. That has no present, so only its rows have a moment.
func (m *Model) isOnRecordedOutcome() bool { return m.display.page() == pageRecap && m.isFinal() }

// rowTime returns the time of the selected row, if that stands in for the clock.
func (m *Model) rowTime() *sm.Time {
	if at, ok := m.display.panes.recap.RowTime(); ok && m.isOnRecordedOutcome() {
		return &at
	}
	return nil
}

// needsMoment reports whether a key leaves the recap for what is at the moment behind it.
func (k *keyBinding) needsMoment() bool {
	return k.has(moves|acts|onRequest) && k != runKey("home") && k != runKey("end") || hasWord("d tab shift+tab", k.keys)
}

// looksAtMoment reports whether a key shows the moment behind the recap, and leaves the recap in view 1.
func (k *keyBinding) looksAtMoment() bool { return hasWord("2 3 4 5 6 : t", k.keys) }

// intentOnRecap returns what a key of the cockpit would do there. One that needs a selection acts on the row. One that needs a moment
// takes the row's time in a recording, and otherwise uncovers the recap.
func (m *Model) intentOnRecap(k *keyBinding) keyIntent {
	isRecorded := m.isOnRecordedOutcome()
	hasChosenRow := m.display.panes.recap.Bookmark() != recap.Bookmark{}
	startsTour := k == runKey(")") && !hasChosenRow // at the first note, wherever the cursor has begun
	note, isOnNote := m.noteOnScreen()
	isNotesPage := isOnNote && note.Place.Page == grammar.PageOutcome
	switch noted := m.currentBranch().Notes(); {
	case m.slides().IsOnStill() && hasWord("space { } ( )", k.keys), isNotesPage && hasWord("( )", k.keys):
	case isRecorded && startsTour && len(noted) > 0:
		return keyIntent{do: func() { m.goToNote(noted[0], nothing) }}
	case k == runKey("space"):
		return keyIntent{do: func() {
			m.display.pick(0)
			m.playRange()
		}}
	case k == runKey("R"):
		return keyIntent{do: m.playRow}
	case k == runKey("s") && m.display.panes.recap.IsOnWrite():
		return keyIntent{do: m.stepRow}
	case k == runKey("p") && isRecorded:
		return keyIntent{do: func() { m.goToRowTime(func() { m.openCrumb(0) }) }}
	case k == runKey("p"): // the path of the subject behind the recap is not on the screen
		return keyIntent{do: func() { m.openCrumb(0) }}
	case isRecorded && k.looksAtMoment():
		return keyIntent{do: func() { m.behindRow(func() { m.intentOf(k).do() }) }}
	case k.has(onSelected):
		return keyIntent{do: func() { m.leaveRecap(debugger.Cursor.ToPlace, func() { m.press(k) }) }}
	case isRecorded && k.needsMoment() && !startsTour:
		return keyIntent{do: func() { m.goToRowTime(func() { m.press(k) }) }}
	case k == runKey("L"): // new load shows the live view by itself
	case k.has(moves | acts | onRequest):
		return keyIntent{do: func() {
			m.subjects().hideRecap()
			m.intentOf(k).do()
		}}
	}
	return m.intentOf(k)
}

// recapKeys returns the candidates for the last place of the row, on the recap.
func (d *display) recapKeys(st *runStatus) (all []keyHint) {
	if d.panes.recap.HasOtherItems() {
		all = append(all, keyHint{"h l", "problems"})
	}
	if st.branch != "" {
		all = append(all, hintFor("|"))
	}
	if st.Part.Joined() {
		all = append(all, hintFor("c"))
	}
	return append(all, recapRow.hintFor("p"), hintFor("q"))
}
