package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/theme"
)

// frameEvery is the time between frames while something is running.
const frameEvery = 33 * time.Millisecond

// repaint redraws the whole screen after a change of its size. It first resets the scroll
// region. Otherwise the renderer may leave a region of the old height, and later scrolling
// would go wrong.
var repaint = tea.Sequence(tea.Raw("\x1b[r"), tea.ClearScreen)

// frameMsg is a tick for the next frame.
type frameMsg struct{}

// resumeMsg is the result of work in the background that is no job. It continues on the goroutine of the cockpit.
type resumeMsg func()

// Update implements tea.Model. It passes each message to its handler, and then lets the rest of the cockpit catch up.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if m.typeAhead(msg) {
		return m, nil
	}
	m.beginInput(msg)

	hadFreshFrame := m.display.frame.outdate()
	endsSlice := m.endsSlice(msg) // the handler may start the next job
	if !m.route(msg) {
		if hadFreshFrame {
			m.display.frame.keep()
		}
		return m, nil
	}

	m.catchUp(endsSlice)
	if m.quits {
		m.spawned = nil
		return m, tea.Quit
	}
	if m.drawnWithSlice(msg, endsSlice) && hadFreshFrame {
		m.display.frame.keep()
	}
	m.requestPaneFrames(msg)
	return m, tea.Batch(m.takeSpawned(), m.replayTypeahead())
}

// beginInput notes what was on the screen before a key or the mouse changes it. It ignores other messages.
func (m *Model) beginInput(msg tea.Msg) {
	switch msg.(type) {
	case tea.KeyPressMsg, tea.MouseMsg:
		m.src.Pool.Yield()
		m.work.Input()
		m.keepPresentPage()
	}
	switch msg.(type) {
	case tea.KeyPressMsg, tea.MouseClickMsg:
		m.depart()
	}
}

// endsSlice reports whether a message ends a slice of time in the cluster.
func (m *Model) endsSlice(msg tea.Msg) bool {
	_, endsJob := msg.(taskMsg)
	return endsJob && m.queue.job.pace && m.playback.rate() == 0
}

// route passes a message to its handler. It returns false if there is none.
func (m *Model) route(msg tea.Msg) bool {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		if needsRepaint := m.display.resize(grid.Rect{W: msg.Width, H: msg.Height}); needsRepaint {
			m.spawn(repaint)
		}
	case tea.KeyPressMsg:
		m.stats.key()
		m.playback.noteKey(m.clock.Now())
		m.message.onKey()
		m.message.release()
		m.lastClick.interrupt()
		if !m.stopsWait(msg) {
			m.onKey(msg.String(), msg.Text)
		}
	case tea.PasteMsg:
		m.onPaste(msg.Content)
	case tea.MouseClickMsg:
		m.message.release()
		m.onClick(msg.Mouse())
	case tea.MouseMotionMsg:
		m.onDrag(msg.Mouse())
	case tea.MouseReleaseMsg:
		m.onRelease(msg.Mouse())
	case tea.MouseWheelMsg:
		m.lastClick.interrupt()
		m.onWheel(msg.Mouse())
	case tea.BackgroundColorMsg:
		m.display.onBackground(msg.IsDark())
	case tea.ColorProfileMsg:
		if msg.Profile < colorprofile.ANSI { // NO_COLOR, or a terminal without colors
			m.display.chooseTheme(theme.None)
		}
	case frameMsg:
		m.onFrame()
	case playbackMsg:
		m.onPace(msg)
	case taskMsg:
		m.onTask(msg)
	case resumeMsg:
		msg()
	case panicMsg:
		m.failure, m.quits = msg.err, true
	default:
		return false
	}
	return true
}

// catchUp brings the cockpit in line with what a handler has changed. Each step reads what the earlier ones have left.
func (m *Model) catchUp(endsSlice bool) {
	// This comes first, because all other steps read the scene.
	m.followDebugger()

	// A hit or a load can still change the moment and the subject. So the selection is only settled after them.
	m.continueMove()
	m.settleSelection()

	// The recap can be uncovered here, which belongs to the user's move. So the history only records the move after that.
	recapFillsIn := m.followRecap()
	m.endInput(recapFillsIn)

	// The next page of a lesson is no move of the user, so it only begins once the input has ended.
	m.continueLesson()

	// The screen is final now, so nothing is read for a place that an earlier step has left.
	m.startReadings(endsSlice)
	m.tendBranches()

	// This may end the cockpit, so the investigation must already be kept.
	m.reopenAtPresent()
}

// followDebugger updates the scene, and ends the tasks whose place the user has left. A saved investigation comes first, because it
// can move to another moment.
func (m *Model) followDebugger() {
	m.restore()
	m.updateScene()
	m.work.Follow(m.requestOrigin())
}

// continueMove takes the next step toward where the user is going. The search comes first, because its hit may need a load.
func (m *Model) continueMove() {
	m.followSearch()
	m.loadWindows()
}

// settleSelection selects what the cursor is on. Only then can a slide remember its picture, which includes the selection.
func (m *Model) settleSelection() {
	m.followCursor()
	m.rememberSlide()
}

// endInput records the user's move if it has arrived, and releases the keys that have waited for a small recording.
func (m *Model) endInput(recapFillsIn bool) {
	if !m.isOnItsWay() {
		m.arrive()
	}
	awaitsRecap := recapFillsIn && !m.currentBranch().Whole().Long()
	if !m.dbg.Reading() && !awaitsRecap {
		m.firstRead.End()
	}
}

// continueLesson checks the goal of an open task. A plan may have hidden the task until now.
func (m *Model) continueLesson() {
	if !m.queue.busy {
		m.checkGoal()
	}
}

// startReadings starts the work in the background that the screen needs.
func (m *Model) startReadings(endsSlice bool) {
	m.readFiles()
	m.askSource()
	if midCommand := m.queue.busy && m.currentBranch().Moment().End; !midCommand && m.display.showsTimers() {
		m.spawnUpkeep(m.timers.read(m.ctx, m.src.Target, &m.scene, m.playback.on))
	}
	m.readInBackground(endsSlice)
}

// tendBranches prepares the branch that the user may start, unloads a spare one, and keeps all of them for the autosave.
func (m *Model) tendBranches() {
	m.prepareCluster()
	m.unload()
	m.autosave()
}

// requestPaneFrames asks for a tick if the pane on the screen has work to do, or may find some when it is drawn.
func (m *Model) requestPaneFrames(msg tea.Msg) {
	_, isFrame := msg.(frameMsg)
	mayNeedOldEntries := !isFrame && m.display.view == viewLogs && m.currentBranch().Whole().Long() // that only shows once the logs are drawn
	if m.display.busyPane() != nil || mayNeedOldEntries {
		m.requestFrames()
	}
}

// readInBackground starts the figures and the scan that are due. During a run they wait for the end of a slice, when the cluster
// rests. Otherwise they would compete with both the cluster and the frame of a key.
func (m *Model) readInBackground(endsSlice bool) {
	mayStart := endsSlice || !m.runsInSlices()
	m.scan(mayStart)
	if mayStart {
		m.spawnUpkeep(m.liveView.takeFigures(&m.scene))
	}
	if endsSlice && m.runsInSlices() && m.scans.of == nil {
		m.spawnUpkeep(m.liveView.readAhead(&m.scene))
	}
}

// requestFrames requests ticks until nothing is running any more.
func (m *Model) requestFrames() { m.frameAfter(frameEvery) }

func (m *Model) frameAfter(d time.Duration) {
	if m.ticking {
		return
	}
	m.ticking = true
	m.sendAfter(d, frameMsg{})
}

func (m *Model) onFrame() {
	m.ticking = false
	b := m.currentBranch()
	m.stats.frame(b.Run().Events())
	m.memory.check(m.clock.Now())
	if m.src.Loading != nil {
		m.loading = m.src.Loading()
	}
	if warning := m.src.Pool.TakeWarning(); warning != "" && m.queue.busy {
		m.message.sayWhileBusy(warning)
	}
	m.followWallClock()
	m.checkTail()
	grown := m.display.frame.tick(b.Run().Events())
	if grown {
		// A user who only watches presses no key, so the message ends by itself.
		if m.src.Follow && b.Moment().End {
			m.message.expire()
		}
	}
	m.paneWork()
	switch wall := b.OnWallClock() && b.Live(); {
	case m.running(), wall && grown:
		m.requestFrames()
	case wall && m.display.busyPane() == nil:
		m.frameAfter(idleFrameEvery)
	}
}

// running reports whether the timeline may grow, or a search continue, without a key.
func (m *Model) running() bool {
	return m.queue.busy || m.dbg.Reading() || m.windowLoader.waiting()
}

// sliceTime is the largest duration of a slice of the work of a pane.
const sliceTime = 8 * time.Millisecond

// paneWork lets a visible pane do a slice of its background work.
func (m *Model) paneWork() {
	if w := m.display.busyPane(); w != nil {
		budget := sliceTime
		if m.playback.on { // a key may have to wait for a frame of the run too
			budget /= 2
		}
		m.runAction(w.Work(&m.scene, budget))
	}
}

// spawn has Bubble Tea run a command, once the current message is handled. It may be nil.
func (m *Model) spawn(cmd tea.Cmd) { m.spawned = tea.Batch(m.spawned, cmd) }

// takeSpawned returns the commands since its last call.
func (m *Model) takeSpawned() (all tea.Cmd) {
	all, m.spawned = m.spawned, nil
	return all
}

// sendAfter has Update called with a message after some real time.
func (m *Model) sendAfter(d time.Duration, msg tea.Msg) { m.spawn(m.clock.After(d, msg)) }
