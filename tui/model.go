package tui

import (
	"context"
	"math"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/replay/load"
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

	*branch  // the one on the screen
	branches branches

	scene   pane.Scene
	display display
	changed lastChange

	bug      bugPlace
	queue    queue
	pace     pace
	watch    watch
	peeking  peeking
	timers   timerReader
	paging   paging
	scans    scans
	search   search
	hits     *hits
	entered  *prompt.History // lines of the prompt
	settings settings
	message  message
	clicked  clicked
	stats    stats
	memory   memoryUse
	loading  Loading
	ticking  bool  // a frame tick is pending
	failure  error // a panic that ends the cockpit
	quits    bool
	opening  bool   // move to the first leader of a recording once it is loaded
	placed   moment // the moment of a recording that the cockpit chose, and not the user

	overshoot bool // the user has only pressed space since the last page of a plan
	restoring bool // a part of src.Saved waits for the events of the recording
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
		paging:  paging{clock: opt.clock},
		message: message{clock: opt.clock},
		stats:   stats{clock: opt.clock},
	}
	m.branch = &branch{number: 1, run: src.Timeline, controller: src.Controller, moment: moment{end: true}}
	m.branches = branches{all: []*branch{m.branch}, brancher: src.Brancher, saves: src.Save != nil}
	if src.Resumed != nil {
		m.run, m.controller, m.savedAt = src.Resumed, nil, src.Resumed.Events()
		m.branch = m.branches.add(m.sprout(2, src.Timeline, src.Controller))
	}
	m.display = newDisplay(&m.scene, opt)
	m.scene.Mode = pane.Live
	m.entered = prompt.Open(opt.History)
	if src.Load == nil {
		m.loading = Loading{Progress: load.Progress{Complete: true}, Done: true}
	}
	if src.Files != nil {
		m.display.showFiles(src.Files, alone)
	}
	m.pace.speed = firstSpeed
	m.readSettings()
	if src.Lesson != nil {
		m.walks = append(m.walks, walk.New(src.Lesson, src.Name, &m.src.Course, src.Timeline.Events()))
	}
	if src.Cover != nil {
		m.display.dialogs.open(src.Cover)
	}
	if src.Controller != nil {
		m.last = src.Controller.State()
		m.subjects.opened = m.run.Events()
		m.unseen.to = m.subjects.opened
	} else {
		m.unseen.to = math.MaxInt
		m.scene.Mode = pane.Replay
		m.moment = moment{end: src.Follow}
		m.opening = !src.Follow || src.OpenAt != nil
	}
	m.look()
	m.display.enter(regionSubject)
	if m.live() {
		m.local.sync(m.last.Breaks, m.scene.View)
		m.showBreaks()
	}
	m.message.say(src.Notice)
	switch {
	case m.last.Dead != nil:
		m.clusterEnded()
	case m.last.Err != nil:
		m.message.fail(m.last.Err)
		fallthrough
	default:
		m.savedAt = m.run.Events() // the user has done nothing yet that needs saving
	}
	investigation{m}.restoreBranches()
	m.look()
	investigation{m}.keep()
	return m
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd {
	cmd := tea.Batch(m.load(), m.play(m.walk(), m.walk().Start()...), m.seekBug(), pager{m}.load(), tea.RequestBackgroundColor)
	if m.onWallClock() {
		return tea.Batch(cmd, m.frames())
	}
	return cmd
}

// look updates the scene from the timeline and the current moment. Until that is loaded, the scene keeps the last one.
func (m *Model) look() {
	s := &m.scene
	loaded := pager{m}.place()
	before, when, mode := s.View.Events(), s.View.Now(), s.Mode
	if w := m.walk(); w.IsPlan() && w.Over() && m.moment.end {
		m.leaveWalk(w)
	}
	m.display.fit(m.run)
	if loaded {
		m.findOpening()
		loaded = pager{m}.place()
	}
	switch s.End = m.run.View(); {
	case loaded:
		s.Last, s.View = m.paging.part.View(), m.moment.view(m.paging.part)
		m.paging.shown = m.moment
	case s.View.Timeline() == nil: // nothing is drawn of it
		s.Last, s.View = s.End, s.End
	}
	s.Refused, s.Notes, s.Fork = m.refusals, m.notes, replay.View{}
	if m.parent != nil {
		s.Fork = m.run.At(m.shared).Later(m.began)
	}
	switch {
	case m.controller == nil:
		s.Mode = pane.Replay
	case m.moment.end:
		s.Mode = pane.Live
	default:
		s.Mode = pane.History
	}
	if s.Mode != mode || s.Mode != pane.Live && s.View.Events() == before && s.View.Now() != when { // the same events can be several moments
		s.Touch()
	}
	s.Unmoved = s.Mode == pane.Replay && m.moment == m.placed
	if s.Mode != pane.Replay {
		now := max(m.last.At, m.controller.Now()) // the clock also advances without events
		if s.End = s.End.Later(now); s.Last.Events() >= s.End.Events() {
			s.Last = s.Last.Later(now)
		}
		if s.Mode == pane.Live {
			s.View = s.View.Later(now)
		}
		if now != m.display.frame.now {
			m.display.frame.now = now
			s.Touch()
		}
	}
	s.Outline = m.outlineUpTo(s.End)
	if nodes := s.End.Roster(); s.Alias == nil || len(nodes) != m.display.frame.nodes {
		s.Alias = pane.NewAliases(nodes)
		m.display.frame.nodes = len(nodes)
		if short, _ := s.Alias.Legend(); len(short) > 0 {
			m.message.say("the screen shortens the long names of the nodes. Press ? to see them in full")
		}
		s.Touch()
	}
	if !loaded {
		return
	}
	if m.display.derived() {
		m.display.followStory()
	}
	m.follow()
	m.offerCulprit()
	m.timers.follow(s, m.display.presents, m.pace.slowMotion())
	if m.display.view == viewMessages && m.display.focus == regionSubject && s.View.Events() != before {
		m.display.enter(regionSubject) // its cursor stays on the moment shown
	}
}
