package tui

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/traffic"
	"raftscope/internal/grammar"
	"raftscope/replay"
	"raftscope/sm"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/live"
)

// figuresEvery is the shortest real time between two changes of the figures while the clock runs.
const figuresEvery = 250 * time.Millisecond

// readableRate is how many steps per second a person can follow in words.
const readableRate = 8

// watch is the state of the live view. That takes the place of the tree while requests keep arriving and nothing is picked.
type watch struct {
	window traffic.Window
	read   time.Time // when the figures were taken
	due    bool      // newer ones are wanted
	busy   bool      // a goroutine takes them
	pane   live.Pane
	tree   pane.View // while the live view has its place

	lists   bool // the user has gone from the live view to the lists of all subjects
	resumes bool // opening a write has stopped the clock
}

// move is that of a pane.Mover.
func (w *watch) move(to *replay.Timeline) {
	w.window.Move(to)
	w.pane.Move(to)
}

// showsLive reports whether the live view is on the screen.
func (d *display) showsLive() bool { return d.view == viewTree && d.scene.Traffic != nil }

// watchLoad decides whether view 1 is the live view, and keeps its figures up to date. If it is, there is no subject.
func (m *Model) watchLoad() bool {
	w, u, s := &m.watch, &m.subjects, &m.scene
	page := m.walk() != nil && (m.walk().IsLesson() || !m.walk().Over()) // its text is about the tree
	s.Loaded = !page && (m.clients.demand(s.View).exists() || m.run.Joined() && traffic.Steady(s.View))
	on := s.Loaded && (u.roots && !w.lists || !u.roots && !s.View.Machine(u.chosen).Known())
	runs := m.pace.on || m.queue.busy || m.moment.end && (m.onWallClock() && m.live() || !m.loading.Done)
	races := m.pace.on && !page && (m.pace.rate() == 0 || m.pace.rate() > readableRate)
	if hurried := on && m.display.view == viewTree || s.Loaded && runs || races; hurried != s.Hurried {
		s.Hurried = hurried
		s.Touch()
	}
	views, was := &m.display.panes.views, s.Traffic
	if !on {
		if was != nil {
			views[viewTree], s.Traffic = w.tree, nil
			s.Touch()
		}
		return false
	}
	if u.roots {
		u.chosen, u.roots = 0, false
	}
	u.awaited = awaited{} // the charts show what a fault does
	if s.Node != "" {
		s.Choose(pane.SelectNode(s.View, s.Node))
	}
	if was == nil || was.View.Timeline() != s.View.Timeline() || was.View != s.View && !runs {
		m.showFigures(w.window.At(s.View))
	}
	w.due = s.Traffic.View != s.View && m.clock.Now().Sub(w.read) >= figuresEvery
	if was == nil {
		w.tree, views[viewTree], s.Subject = views[viewTree], &w.pane, 0
		if m.display.showsLive() && m.display.focus == regionSubject {
			m.display.enter(regionSubject)
		}
	}
	return true
}

func (m *Model) showFigures(f *traffic.Figures) {
	m.scene.Traffic, m.watch.read = f, m.clock.Now()
	m.scene.Touch()
}

// takeFigures works out the next figures of a running clock in the background. With thousands of writes stuck, that takes
// longer than a key may wait.
func (m *Model) takeFigures() tea.Cmd {
	w, v, old := &m.watch, m.scene.View, m.scene.Traffic
	if old == nil || !w.due || w.busy {
		return nil
	}
	w.busy = true
	return guarded(func() tea.Msg {
		f := w.window.At(v)
		return resumeMsg(func() tea.Cmd {
			if w.busy = false; m.scene.Traffic == old { // else the clock has stopped, or the view has gone
				m.showFigures(f)
			}
			return nil
		})
	})
}

// playsLoad reports whether a run would show the live view, now or later in a recording.
func (m *Model) playsLoad() bool {
	return m.scene.Traffic != nil || m.controller == nil && m.subjects.chosen == 0 && !m.subjects.roots && traffic.Steady(m.scene.Last)
}

// watchClient shows the live view after a command that has started a client.
func (m *Model) watchClient(cmd grammar.Command) {
	if _, ok := cmd.(grammar.Client); ok && m.scene.Loaded && m.moment.end {
		m.subjects.trail, m.watch.lists = nil, false
		m.watch.pane.Follow()
		m.pick(0)
		m.follow()
	}
}

// leaveLive prepares for a visit of a write.
func (m *Model) leaveLive(write sm.ID) {
	if m.display.showsLive() {
		m.watch.resumes, m.subjects.chosen = m.pace.on, write // else the live view would follow to the write's moment
	}
}

// resumeLive starts the clock again when the user is back from a visit.
func (m *Model) resumeLive() tea.Cmd {
	if !m.watch.resumes || !m.display.showsLive() {
		return nil
	}
	if m.watch.resumes = false; m.pace.on {
		return nil
	}
	return m.runOrStop()
}

// withLiveKeys adds the keys that lead out of the live view, or back to it.
func (d *display) withLiveKeys(all []keys.Binding, st *status) []keys.Binding {
	switch {
	case d.showsLive():
		all = slices.DeleteFunc(all, func(b keys.Binding) bool { return b.Verb == verbStep || b.Verb == verbWrite || b.Verb == verbFinish })
		return slices.Insert(all, min(1, len(all)), keys.Binding{Keys: []string{"enter"}, Short: "open"})
	case st.toLive && d.view == viewTree:
		back := binding(verbLeave)
		back.Short = "live view"
		return slices.Insert(all, 0, back)
	}
	return all
}

// leadsToLive reports whether backspace shows the live view.
func (m *Model) leadsToLive() bool {
	trail := m.subjects.trail
	if len(trail) == 0 {
		return m.scene.Loaded
	}
	to := trail[len(trail)-1]
	return to.view == viewTree && to.subject == 0 && (!m.watch.lists || to.closesLists) && m.scene.Loaded
}
