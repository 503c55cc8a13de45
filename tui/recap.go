package tui

import (
	"raftscope/internal/debugger"
	"raftscope/internal/explain/narrate"
	"raftscope/tui/internal/pane"
)

// The recap is the outcome of a run, with the list of what happened. It covers view 1 until the user goes to a moment or picks a
// subject. Behind it, the cockpit has a moment and a subject as always, so the other views and the commands need not know of it.

// opensOnRecap reports whether nothing says where a recording should open.
func (s *Source) opensOnRecap() bool {
	isPlaced := s.OpenAt != nil || s.OpenOn != nil
	return !isPlaced && !s.Follow && !s.Return && s.Lesson == nil && s.Bug == nil && s.Files == nil && s.Cover == nil
}

// closeRecap uncovers view 1, and remembers the way back.
func (u *subjects) closeRecap(s *pane.Scene) {
	if u.asked == pageRecap {
		u.leaveAt(s, stop{wish: wish{asked: pageRecap}, view: viewTree})
	}
}

// awaitsEnd reports whether the rest of a recording is still to come. The outcome of its first part would mislead.
func (m *Model) awaitsEnd() bool {
	return m.current().IsRecording() && m.dbg.Reading() && !m.src.Follow
}

// followRecap keeps the recap up to date, and reports whether it is on the screen and still filling in.
func (m *Model) followRecap() (isPending bool) {
	d := &m.display
	if d.page() == pageRecap && d.focus != regionSubject { // a command has put the cursor behind it
		d.subjects.closeRecap(d.scene)
	}
	if d.page() != pageRecap {
		return false
	}
	if m.awaitsEnd() {
		d.panes.recap.Show(d.scene, nil, narrate.Headline{Text: "Reading the recording."})
		return true
	}

	run, percent, err := d.panes.times.Whole(d.scene.End)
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
		if d.subjects.asked != pageRecap {
			d.leave()
		}
		m.openRecap()
		d.show(viewTree)
	}
}

// openRecap covers view 1, and stops what would change it behind the user's back.
func (m *Model) openRecap() {
	m.pace.on = false
	m.watch.resumes = false
	m.subjects().awaited = awaited{}
	m.subjects().ask(&m.scene, pageRecap)
}

// goToRow leaves the recap for the moment of its selected row, and calls then there. Summaries still cover the whole recording.
func (m *Model) goToRow(then sequel) {
	u := m.subjects()
	m.message.clear()
	m.display.leave()
	u.trail.top().from = new(m.current().Moment())

	m.display.pick(0)
	m.travel(m.cursor().ToPlace(m.display.panes.recap.Choose()), func() {
		m.placed = m.current().Moment()
		m.look()
		then()
	})
}

// pressOnRecap carries out a key of the cockpit. One that needs a selection acts on the row. One that needs a moment uncovers it.
func (m *Model) pressOnRecap(k *key) {
	switch {
	case k == runKey("space"):
		m.display.pick(0)
		m.travel(debugger.TripTo(debugger.Moment{}), func() {
			m.look()
			m.runOrStop()
		})
	case k == runKey("R"):
		m.playRow()
	case k.has(onSelected):
		m.goToRow(func() { m.press(k) })
	case k.has(moves | acts | onRequest):
		m.subjects().closeRecap(&m.scene)
		m.intentOf(k).do()
	default:
		m.intentOf(k).do()
	}
}

// recapKeys returns the candidates for the last place of the row, on the recap.
func (d *display) recapKeys(st *status) (all []hint) {
	if d.panes.recap.HasOtherItems() {
		all = append(all, hint{"h l", "problems"})
	}
	if st.branch != "" {
		all = append(all, hintFor("|"))
	}
	if st.Part.Joined() {
		all = append(all, hintFor("c"))
	}
	return append(all, hintFor("q"))
}
