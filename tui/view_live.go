package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/explain/health"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/live"
)

// figuresEvery is the shortest real time between two changes of the figures while the clock runs.
const figuresEvery = 250 * time.Millisecond

// oldFigures is how far the figures may be behind before the header says so.
const oldFigures = time.Second

// readableRate is how many steps per second a person can follow in words.
const readableRate = 8

// liveView is the state of the live view. That takes the place of the tree while requests keep arriving and nothing is picked.
type liveView struct {
	window health.TrafficWindow
	read   time.Time        // when the figures were taken
	fresh  time.Time        // when their moment was last on the screen
	due    bool             // newer ones are wanted
	busy   bool             // a goroutine takes them
	next   *replay.Timeline // to which the window moves after that; may be nil
	moved  bool             // the pane still has writes of an earlier timeline
	pane   live.Pane
}

// view returns the pane of the live view.
func (w *liveView) view() pane.View { return &w.pane }

// move is that of a pane.TimelineMover. It does not wait for a busy window, and the pane keeps its writes as long as their figures are shown.
func (w *liveView) move(to *replay.Timeline) {
	if w.busy {
		w.next = to
	} else {
		w.window.Move(to)
	}
	w.moved = true
}

func (w *liveView) movePane(to *replay.Timeline) {
	if w.moved {
		w.pane.Move(to)
		w.moved = false
	}
}

// follow decides whether view 1 is the live view, and keeps its figures up to date. If it is, there is no subject. runs means that
// time passes, and races that it passes too fast for words. With staysOnWrite, the words leave out the load.
func (w *liveView) follow(d *display, runs, races, staysOnWrite bool) bool {
	u, s := d.subjects, d.scene
	lacksSubject := !u.wantsOverview() && !u.showsVoters(s.View) && u.shownChoice(s) == 0
	outlastsLoad := u.asked == pageLive && u.since > 0 && s.View.Events() >= u.since
	on := s.Loaded && (u.asked == pageLive || lacksSubject) || outlastsLoad
	showsCharts := on && d.view == viewTree
	isFlooded := s.Loaded && runs && !staysOnWrite
	s.Hurried = showsCharts || isFlooded || races
	s.Runs = s.Hurried && runs
	was := s.Traffic
	s.Lag = 0
	if !on {
		w.movePane(s.View.Timeline())
		s.Traffic = nil
		return false
	}
	if u.asked == pageLive && !outlastsLoad {
		u.watchLoadSince(s.View.Events())
	}
	u.stopAwaiting() // the charts show what a fault does
	if s.Node != "" {
		s.Choose(pane.SelectNode(s.View, s.Node))
	}
	w.update(s, runs)
	if was == nil {
		s.Subject = 0
		d.placePage()
		if d.page() == pageLive && d.focus == regionSubject {
			d.enterRegion(regionSubject)
		}
	}
	return true
}

// update gives a scene the figures of its moment if that is quick. Otherwise it leaves them to takeFigures.
func (w *liveView) update(s *pane.Scene, runs bool) {
	was := s.Traffic
	isStale := was == nil || was.View.Timeline() != s.View.Timeline() || was.View != s.View && !runs
	switch {
	case !isStale:
	case !w.busy && w.window.IsQuick(s.View):
		w.showFigures(s, w.window.At(s.View))
	case was == nil || !standsIn(was.View, s.View, runs):
		w.showFigures(s, &health.Traffic{View: s.View, Unread: true})
	}

	// Each timeline is read at once, or the next one might replace it first, and leave a gap in the charts.
	isUrgent := s.Traffic.Unread || s.Traffic.View.Timeline() != s.View.Timeline()
	hasRested := !runs || s.RealTime().Sub(w.read) >= figuresEvery
	w.due = isUrgent || s.Traffic.View != s.View && hasRested

	if s.Traffic.View == s.View {
		w.fresh = s.RealTime()
	}

	// At a high pace, even figures that are on time are seconds of the run behind.
	if lag := s.View.Now() - s.Traffic.View.Now(); time.Duration(lag) > oldFigures && s.RealTime().Sub(w.fresh) > oldFigures {
		s.Lag = lag
	}
}

// standsIn reports whether the figures of one moment may stay until those of another are ready. Otherwise each step would flicker.
func standsIn(old, now replay.View, runs bool) bool {
	passed := time.Duration(now.Now() - old.Now())
	return window.SameRun(old.Timeline(), now.Timeline()) && (passed.Abs() <= figuresEvery || runs && passed > 0)
}

func (w *liveView) showFigures(s *pane.Scene, f *health.Traffic) {
	w.movePane(f.View.Timeline())
	s.Traffic, w.read = f, s.RealTime()
}

// takeFigures works out the next figures in the background. After a jump, or with thousands of writes stuck, that takes
// longer than a key may wait.
func (w *liveView) takeFigures(s *pane.Scene) tea.Cmd {
	v, old := s.View, s.Traffic
	if old == nil || !w.due || w.busy {
		return nil
	}
	w.busy = true
	began := s.RealTime()
	return offload(func() func() {
		f := w.window.At(v)
		return func() {
			w.release()
			if s.Traffic == old { // else the user has moved on, or the view has gone
				w.showFigures(s, f)
				w.fresh = began
				w.moved = w.moved || v.Timeline() != s.View.Timeline()
			}
		}
	})
}

// readAhead reads the events of a slice while the cluster rests. If they piled up until the next figures, that work would overlap
// with a slice, and leave no core for a key.
func (w *liveView) readAhead(s *pane.Scene) tea.Cmd {
	if s.Traffic == nil || w.busy {
		return nil
	}

	v := s.View
	w.busy = true
	return offload(func() func() {
		w.window.ReadAhead(v)
		v.LogViews() // the timeline remembers how far the logs agree, so view 2 only compares the rest
		return w.release
	})
}

// release takes the window back from a goroutine.
func (w *liveView) release() {
	w.busy = false
	if w.next != nil {
		w.window.Move(w.next)
		w.next = nil
	}
}

// showLive gives view 1 the live view. That is home, so there is no way back from it.
func (m *Model) showLive() {
	m.subjects().forgetWayBack()
	m.liveView.pane.Follow()
	m.display.pickOn(pageLive, 0)
	m.followSubject()
}

// leaveEndedPage shows the live view if the cluster runs under load, and nothing more will happen on the open page.
func (m *Model) leaveEndedPage() {
	d, s := &m.display, &m.scene
	isOpen := d.page() == pageTree || d.page() == pageVoters
	if isOpen && s.Loaded && m.currentBranch().AtPresent() && !m.playbackSituation(false).goesOn && !d.awaitsWinner() {
		m.showLive()
	}
}

// treeKey shows view 1. From there, it leads to the live view under load.
func treeKey(m *Model) {
	if d := &m.display; m.scene.Loaded && d.view == viewTree && d.page() != pageLive && !m.isOnRecordedOutcome() {
		m.showLive()
	}
	m.showView(viewTree)
}

// showsFrozenListsElsewhere reports whether the live view is on the screen with frozen lists, while the cursor is in another region.
func (m *Model) showsFrozenListsElsewhere() bool {
	d := &m.display
	isShown := d.page() == pageLive && d.layout.region(regionSubject).H > 0
	return isShown && m.liveView.pane.IsFrozen() && d.focus != regionSubject
}

// liveKeys returns the keys that lead out of the live view, or back to it.
func (d *display) liveKeys(st *runStatus) []keyHint {
	switch {
	case d.page() == pageLive && d.scene.Selected == 0: // the user only watches
		return []keyHint{hintFor("space"), openHint}
	case d.page() == pageLive:
		return []keyHint{openHint}
	case st.toLive && d.view == viewTree:
		return []keyHint{{"backspace", "live view"}, {"backspace", "live"}, hintFor("backspace")}
	case d.scene.Loaded && st.Present && d.view == viewTree:
		return []keyHint{{"1", "live view"}}
	}
	return nil
}
