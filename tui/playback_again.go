package tui

import (
	"cmp"

	"raftscope/internal/debugger"
	"raftscope/internal/explain/facts"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/sm/catalog"
	"raftscope/tui/internal/pane"
)

// playTarget returns what R plays: the selected write, or else the write behind the subject, or else the subject. It can be the zero view.
func playTarget(s *pane.Scene) replay.MachineView {
	v := s.View
	w := v.Machine(cmp.Or(s.Subject, s.Selected))
	switch selected := s.Machine(); {
	case pane.IsWrite(selected):
		w = selected
	case !w.Known(), facts.IsKind(w, catalog.Node), facts.IsKind(w, catalog.Replication): // these last for most of a run
		return replay.MachineView{}
	case facts.IsKind(w, catalog.Truncate): // it is only the last millisecond of the story
		w = cmp.Or(firstVictim(v, w), w)
	default:
		w = cmp.Or(v.Writer(w.Machine), w)
	}
	return w
}

// firstVictim returns the oldest write whose entry a truncation has removed, or the zero view.
func firstVictim(v replay.View, truncate replay.MachineView) (first replay.MachineView) {
	for _, entry := range v.RemovedEntries(truncate.Machine) {
		if w := v.Writer(entry.Machine); w.Known() && (!first.Known() || w.ID() < first.ID()) {
			first = w
		}
	}
	return first
}

// playAgainKey plays the selected write again.
func playAgainKey(m *Model) keyIntent {
	w := playTarget(&m.scene)
	if !w.Known() {
		return m.declineIntent("no write is selected. To play from here, press space")
	}
	return keyIntent{do: func() { m.playAgain(w) }}
}

// goToRequest goes back to the start of a machine, or of the first attempt of a write. It calls then with that.
func (m *Model) goToRequest(w replay.MachineView, then func(first sm.ID)) {
	first := facts.FirstAttempt(m.scene.View, w.Machine)
	start := debugger.SummaryPlace{Events: first.BornEvent() + 1, Operation: first.ID()}
	m.travel(m.cursor().ToPlace(start), func() {
		m.updateScene()
		then(start.Operation)
	})
}

// playAgain goes back to the start of a machine, and plays until its end.
func (m *Model) playAgain(w replay.MachineView) {
	m.goToRequest(w, m.runOrStopFor)
}

// stepRow begins to step the write of the recap's selected row.
func (m *Model) stepRow() {
	m.goToRow(func() {
		if w := playTarget(&m.scene); w.Known() {
			m.goToRequest(w, func(sm.ID) {})
		}
	})
}

// playRow plays the selected row of the recap. A fault or a note has only a moment, so the run plays on from there.
func (m *Model) playRow() {
	m.goToRow(func() {
		if w := playTarget(&m.scene); m.subjects().chosen != 0 && w.Known() {
			m.playAgain(w)
			return
		}
		m.display.pick(0)
		m.updateScene()
		m.runOrStop()
	})
}

// isOver reports whether a machine has ended. A write also needs its final fate.
func isOver(v replay.View, w replay.MachineView) bool {
	if facts.IsKind(w, catalog.Exec) {
		return facts.IsSettled(v, w.Machine)
	}
	return w.Known() && !w.Open()
}
