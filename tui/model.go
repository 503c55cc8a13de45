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

	clock clock

	dbg      *debugger.Debugger
	branches branches
	shown    *branch // the one that the scene is about. After a switch, it is the old one until the next look

	talk *walk.Walk // through the notes, while one of them is the slide on the screen; else nil

	scene   pane.Scene
	display display
	changed lastChange

	bug      bugPlace
	work     background.Owner[askedFor]
	queue    queue
	pace     pace
	watch    watch
	tail     tail
	peeking  peeking
	timers   timerReader
	paging   paging
	scans    scans
	hits     *hits
	entered  *prompt.History // lines of the prompt
	settings settings
	message  message
	clicked  clicked
	stats    stats
	memory   memoryUse
	loading  load.Progress
	spawned  tea.Cmd // see spawn
	ticking  bool    // a frame tick is pending
	failure  error   // a panic that ends the cockpit
	quits    bool
	opening  bool            // move to the first leader of a recording once it is loaded
	placed   debugger.Moment // the moment of a recording that the cockpit chose, and not the user

	typed     []tea.Msg      // see typeAhead
	checked   debugger.Saved // the result of the last check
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
		ctx: ctx, src: src, opt: opt, hits: &hits{},

		clock:   opt.clock,
		scene:   pane.Scene{RealTime: opt.clock.Now},
		queue:   queue{clock: opt.clock},
		timers:  timerReader{clock: opt.clock},
		pace:    pace{speeds: firstSpeeds()},
		message: message{clock: opt.clock},
		stats:   stats{clock: opt.clock},
	}
	m.scene.Pages = &pane.Pages{UsesBolt: app.UsesBolt}
	context.AfterFunc(ctx, m.scene.Pages.Close)
	if src.Lesson != nil {
		src.Scenario = src.Lesson.File
	}
	m.dbg, m.branches = debugger.New(src.Config), branches{}
	m.src.Timeline, m.src.Resumed, m.src.Saved = nil, nil, debugger.Restoration{} // a long run replaces its timelines
	m.shown = m.branch()
	m.paging = newPaging(opt.clock, m.dbg.Window())
	m.loading.Complete = src.Load == nil
	if src.Load != nil {
		m.dbg.StartReading()
	}
	m.display = newDisplay(&m.scene, m.subjects(), m.watch.view(), opt)
	entered, err := prompt.Open(opt.History)
	m.entered = entered
	if src.Files != nil {
		m.display.showFiles(src.Files, alone)
	}
	m.message.hold(errors.Join(m.settings.read(opt.Settings, &m.display, &m.pace), err))
	if src.Lesson != nil {
		m.branch().beginWalk(walk.New(src.Lesson, src.Name, &m.src.Course, src.Timeline.Events()))
	} else {
		m.resumeWalks()
	}
	if src.Cover != nil {
		m.display.dialogs.open(src.Cover)
	}
	b := m.current()
	if b.IsRecording() {
		m.opening = !src.Follow || src.OpenAt != nil
		if src.opensOnRecap() {
			m.subjects().cover()
		}
	} else {
		m.subjects().openCluster(b.Run().Events())
	}
	m.look()
	m.display.enter(regionSubject)
	if src.OpenTo > 0 && src.OpenAt != nil && !m.display.derived() {
		m.openInRange(pane.Range{From: *src.OpenAt, To: src.OpenTo})
	}
	m.message.say(src.Notice)
	if src.Servers != nil {
		m.message.keepFor(noticeShown)
	}
	if m.message.fail(b.Report().Err); b.Report().Dead != nil {
		m.clusterEnded()
	}
	m.restore()
	m.look()
	m.keep()
	return m
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd {
	m.load()
	m.resumeCluster()
	m.play(m.walk(), m.walk().Start()...)
	m.seekBug()
	m.page()
	m.spawn(tea.RequestBackgroundColor)
	if m.current().OnWallClock() {
		m.frames()
	}
	return m.takeSpawned()
}

// look updates the scene from the debugger, also after a switch of branches. Until the moment is loaded, the scene keeps
// the last one.
func (m *Model) look() {
	m.followBranch()

	s, window := &m.scene, m.dbg.Window()
	before := s.View.Events()
	b := m.current()
	loaded := window.Look()
	m.display.fit(b.Run())
	if loaded && m.opening {
		m.findOpening()
		loaded = window.Look()
	}
	m.followPart()
	views := window.Views()
	s.View, s.Last, s.End, s.Outline = views.At, views.Last, views.End, views.Outline
	m.markLesson()
	s.Refused, s.Notes, s.Fork = b.Refusals(), b.Notes(), b.ForkPoint()
	s.Unread = m.unread().Omissions()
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
	m.follow()
	m.followTruncation()
	m.foldLessonPages()
	m.noteQuestion()
	m.display.placeFigure(m.stage())
	m.display.offerCulprit(m.bugView(), m.src.Diff)
	m.timers.permit(m.display.presents, m.current().OnlyRead())
	m.timers.follow(s, m.showsHeartbeats())
	if m.display.view == viewMessages && m.display.focus == regionSubject && s.View.Events() != before {
		m.display.enter(regionSubject) // its cursor stays on the moment shown
	}
}
