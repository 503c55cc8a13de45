package tui

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/base/human"
	"raftscope/internal/debugger"
	"raftscope/internal/explain/health"
	"raftscope/replay/load"
	"raftscope/sm"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/walk"
)

// runStatus is what a frame says about the run, besides the scene. It is a copy, from which the header and the last row
// are worked out.
type runStatus struct {
	debugger.Cursor
	scene *pane.Scene
	width int // of the screen
	name  string
	seed  uint64

	rowTime *sm.Time // see Model.rowTime

	ask func(key string) keyIntent // see Model.intentOfKey. The answer can depend on what the frame has drawn so far

	last       debugger.ClusterReport
	busy       bool   // a job is running
	doing      string // what the user waits for, or empty
	resuming   string // how far the cluster of a resumed run is, or empty
	waits      bool   // for a moment to be loaded
	toLive     bool   // backspace shows the live view
	truncates  bool   // a truncation is in progress
	pace       playback
	load       health.ClientDemand // of the clients in the background
	loading    load.Progress
	awaitsStop bool   // at the end of a followed recording
	outdated   bool   // see RunningServers.Outdated
	memory     string // a warning, or empty
	warning    string // see Source
	unkept     bool   // the automatic copy fails

	branch  string // empty if there is only one
	unsaved bool   // in a lesson: the learner has work that is in no file
	stage   walk.ScreenState
	bug     bugView
	message userMessage
}

// status takes the copy.
func (m *Model) status() *runStatus {
	b := m.currentBranch()
	st := &runStatus{
		scene: &m.scene, Cursor: m.cursor(), width: m.display.size.W, name: m.src.Name, seed: b.Seed(m.src.Seed),
		ask: m.intentOfKey, last: b.Report(),
		busy: m.queue.busy, doing: m.queue.headerText(),
		pace: m.playback, load: m.branch().clients.Demand(m.scene.View), loading: m.loading, memory: m.memory.warning(b.Report()),
		branch: branchName(m.dbg, m.display.size.W), stage: m.walkState(), bug: m.bugView(), message: m.message.withHeld(),
		toLive: m.returnsToLive(), truncates: m.display.truncation.InProgress(), awaitsStop: m.dbg.AwaitsStop(), outdated: m.followState.outdated,
	}
	if st.waits = m.windowLoader.waiting(); st.waits {
		st.doing = cmp.Or(m.windowLoader.headerText(), st.doing)
	}
	if st.message.text == "" {
		st.message.fillIn(human.Clip(m.notesMessage(), m.display.size.W*m.display.size.H/4)) // the run must stay visible
	}
	st.rowTime = m.rowTime()
	st.resuming = m.resumingText()
	st.warning = m.src.Warning
	st.unkept = m.dbg.AutosaveFails()
	st.unsaved = m.walk().IsLesson() && m.hasUnsavedTask()
	return st
}

// View implements tea.Model.
func (m *Model) View() tea.View {
	if m.display.frame.stale || m.display.frame.text == "" {
		end := m.stats.view()
		m.display.draw(m.status())
		end()
	}
	v := tea.NewView(m.display.frame.text)
	v.AltScreen = true
	v.MouseMode = tea.MouseModeCellMotion
	v.WindowTitle = m.src.title()
	v.Cursor = m.display.frame.cursor
	return v
}
