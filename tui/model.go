package tui

import (
	"context"
	"errors"

	tea "charm.land/bubbletea/v2"

	"raftscope/engine/app"
	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/load"
	"raftscope/tui/internal/background"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/walk"
)

// Model is the cockpit as a Bubble Tea model. It passes input to its parts, and carries out what they return. No part
// refers to it. Only the goroutine of Bubble Tea uses it.
type Model struct {
	ctx context.Context
	src Source
	opt Options

	clock realClock

	dbg      *debugger.Debugger
	branches branchStates
	shown    *branchState // the one that the scene is about. After a switch, it is the old one until the next updateScene

	talk *walk.Walk // through the notes, while one of them is the slide on the screen; else nil

	scene   pane.Scene
	display display
	changed lastChange

	bug          bugPlace
	work         background.Owner[requestOrigin]
	queue        jobQueue
	playback     playback
	liveView     liveView
	followState  followState
	sourceQuery  sourceQuery
	timers       timerReader
	windowLoader windowLoader
	scans        backgroundScans
	searchCursor *searchCursor
	entered      *prompt.History // lines of the prompt
	settings     userSettings
	message      userMessage
	lastClick    lastClick
	stats        frameStats
	memory       memoryUse
	loading      load.Progress
	spawned      tea.Cmd // see spawn
	ticking      bool    // a frame tick is pending
	failure      error   // a panic that ends the cockpit
	quits        bool
	opening      bool            // move to the first leader of a recording once it is loaded
	placed       debugger.Moment // the moment of a recording that the cockpit chose, and not the user

	typed     []tea.Msg           // see typeAhead
	checked   debugger.SaveStatus // the result of the last check
	unloading *background.Task
	firstRead *background.Task // runs while keys wait for a small recording
}

// New returns the cockpit for a source. When ctx ends, its background work stops.
func New(ctx context.Context, src Source, opt Options) *Model {
	opt.withDefaults()
	alone := src.Timeline == nil
	if alone {
		src.Timeline = replay.NewTimeline()
	}
	m := &Model{
		ctx: ctx, src: src, opt: opt, searchCursor: &searchCursor{},

		clock:    opt.clock,
		scene:    pane.Scene{RealTime: opt.clock.Now},
		queue:    jobQueue{clock: opt.clock},
		timers:   timerReader{clock: opt.clock},
		playback: playback{speedSettings: firstSpeeds()},
		message:  userMessage{clock: opt.clock},
		stats:    frameStats{clock: opt.clock},
	}
	m.scene.Pages = &pane.TransactionFinder{UsesBolt: app.UsesBolt}
	context.AfterFunc(ctx, m.scene.Pages.Close)
	if src.Lesson != nil {
		src.Scenario = src.Lesson.File
	}
	m.dbg, m.branches = debugger.New(src.Config), branchStates{}
	m.src.Timeline, m.src.Resumed, m.src.Saved = nil, nil, debugger.Restoration{} // a long run replaces its timelines
	m.shown = m.branch()
	m.windowLoader = newPaging(opt.clock, m.dbg.Window())
	m.loading.Complete = src.Load == nil
	if src.Load != nil {
		m.dbg.StartReading()
	}
	m.display = newDisplay(&m.scene, m.subjects(), m.liveView.view(), opt)
	entered, err := prompt.Open(opt.History)
	m.entered = entered
	if src.Files != nil {
		m.display.showFiles(src.Files, alone)
	}
	m.message.hold(errors.Join(m.settings.read(opt.Settings, &m.display, &m.playback), err))
	if src.Lesson != nil {
		m.branch().beginWalk(walk.New(src.Lesson, src.Name, &m.src.Course, src.Timeline.Events()))
	} else {
		m.resumeWalks()
	}
	if src.Cover != nil {
		m.display.dialogs.open(src.Cover)
	}
	b := m.currentBranch()
	if b.IsRecording() {
		m.opening = !src.Follow || src.OpenAt != nil
		if src.opensOnRecap() {
			m.subjects().cover()
		}
	} else {
		m.subjects().openCluster(b.Run().Events())
	}
	m.updateScene()
	m.display.enterRegion(regionSubject)
	if src.OpenTo > 0 && src.OpenAt != nil && !m.display.derived() {
		m.openInRange(pane.TimeRange{From: *src.OpenAt, To: src.OpenTo})
	}
	m.message.say(src.Notice)
	if src.Servers != nil {
		m.message.keepFor(noticeShown)
	}
	if m.message.fail(b.Report().Err); b.Report().Dead != nil {
		m.clusterEnded()
	}
	m.restore()
	m.updateScene()
	m.autosave()
	return m
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd {
	m.load()
	m.resumeCluster()
	m.runWalkActions(m.walk(), m.walk().Start()...)
	m.seekBug()
	m.loadWindows()
	m.spawn(tea.RequestBackgroundColor)
	if m.currentBranch().OnWallClock() {
		m.requestFrames()
	}
	return m.takeSpawned()
}

// updateScene updates the scene from the debugger, also after a switch of branches. Until the moment is loaded, the scene keeps
// the last one.
func (m *Model) updateScene() {
	m.followBranch()

	s, window := &m.scene, m.dbg.Window()
	before := s.View.Events()
	b := m.currentBranch()
	loaded := window.Look()
	m.display.adaptPanes(b.Run())
	if loaded && m.opening {
		m.findOpening()
		loaded = window.Look()
	}
	m.followPart()
	views := window.Views()
	s.View, s.Last, s.End, s.Outline = views.At, views.Last, views.End, views.Outline
	m.markLesson()
	s.Refused, s.Notes, s.Fork = b.Refusals(), b.Notes(), b.ForkPoint()
	s.Unread = m.inputFlaws().Omissions()
	s.Reading, s.Follows = m.dbg.Reading(), m.src.Follow
	s.Scanned = m.scans.delivered
	switch {
	case b.IsRecording():
		s.Mode = pane.Replay
	case b.Moment().End:
		s.Mode = pane.Live
		m.branch().reachPresent()
	default:
		s.Mode = pane.History
	}
	s.Unmoved = s.Mode == pane.Replay && (b.Moment() == m.placed || m.subjects().isCovered)
	if nodes := s.End.Roster(); s.Alias == nil || len(nodes) != m.display.frame.nodes {
		s.Alias = pane.NewAliases(nodes)
		m.display.frame.makeRoomFor(len(nodes))
		if short, _ := s.Alias.Legend(); len(short) > 0 {
			m.message.say("the screen shortens the long names of the nodes. Press ? to see them in full")
		}
	}
	if !loaded {
		return
	}
	if m.display.derived() {
		m.display.followStory()
	}
	m.coverLists()
	m.followSubject()
	m.followTruncation()
	m.foldLessonPages()
	m.noteQuestion()
	m.display.placeFigure(m.walkState())
	m.display.offerCulprit(m.bugView(), m.src.Diff)
	m.timers.permit(m.display.presents, m.currentBranch().OnlyRead())
	m.timers.follow(s, m.showsHeartbeats())
	if m.display.view == viewMessages && m.display.focus == regionSubject && s.View.Events() != before {
		m.display.enterRegion(regionSubject) // its cursor stays on the moment shown
	}
}
