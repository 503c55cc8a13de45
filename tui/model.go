package tui

import (
	"context"
	"math"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/replay"
	"raftscope/tui/internal/dialog"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/pane/cluster"
	"raftscope/tui/internal/pane/events"
	"raftscope/tui/internal/pane/explain"
	"raftscope/tui/internal/pane/logs"
	"raftscope/tui/internal/pane/messages"
	"raftscope/tui/internal/pane/timeline"
	"raftscope/tui/internal/pane/times"
	"raftscope/tui/internal/pane/tree"
	"raftscope/tui/internal/pane/words"
	"raftscope/tui/internal/prompt"
	"raftscope/tui/internal/theme"
	"raftscope/tui/internal/walk"
)

// Model is the cockpit as a Bubble Tea model. Only the goroutine of Bubble Tea uses it.
type Model struct {
	ctx context.Context
	src Source
	opt Options

	after func(time.Duration, tea.Msg) tea.Cmd // sends a message later; tests skip the wait

	*branch  // the one on the screen
	branches branches

	scene   pane.Scene
	looked  looked
	changed lastChange

	size    grid.Rect
	view    view
	focus   region
	zoom    bool
	explain bool // on a narrow screen: show the explanation instead of the view
	panes   panes
	logged  derivedPanes
	dialogs []dialog.Dialog
	layout  layout
	frame   frame

	bug      bugPlace
	files    openFiles
	queue    queue
	pace     pace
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
	opening  bool // move to the first leader of a recording once it is loaded

	background string // the theme that fits the terminal: dark until it reports its background
}

// New returns the cockpit for a source. When ctx ends, its background work stops.
func New(ctx context.Context, src Source, opt Options) *Model {
	opt.withDefaults()
	alone := src.Timeline == nil
	if alone {
		src.Timeline = replay.NewTimeline()
	}
	m := &Model{ctx: ctx, src: src, opt: opt, after: after, view: viewTree, focus: regionSubject, hits: &hits{}}
	m.branch = &branch{number: 1, run: src.Timeline, controller: src.Controller, moment: moment{end: true}}
	m.branches = branches{all: []*branch{m.branch}, brancher: src.Brancher, saves: src.Save != nil}
	if src.Resumed != nil {
		m.run, m.controller, m.savedAt = src.Resumed, nil, src.Resumed.Events()
		m.branch = m.branches.add(m.sprout(2, src.Timeline, src.Controller))
	}
	if opt.ASCII {
		m.frame.screen.ASCII = theme.ASCII
	}
	m.background = theme.Dark
	m.chooseTheme(opt.Theme)
	m.scene.Mode = pane.Live
	m.entered = prompt.Open(opt.History)
	m.panes = newPanes()
	if src.Files != nil {
		m.files.alone = alone
		m.showFiles(src.Files)
	}
	m.pace.step = paceDefault
	m.readSettings()
	if src.Lesson != nil {
		m.walks = append(m.walks, walk.New(src.Lesson, src.Name, &m.src.Course, src.Timeline.Events()))
	}
	if src.Cover != nil {
		m.open(src.Cover)
	}
	if src.Controller != nil {
		m.last = src.Controller.State()
		m.opened = m.run.Events()
		m.unseen.to = m.opened
	} else {
		m.unseen.to = math.MaxInt
		m.scene.Mode = pane.Replay
		m.moment = moment{end: src.Follow}
		m.opening = !src.Follow
	}
	m.look()
	m.enter(regionSubject)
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
	return m
}

// panes are the parts of the screen.
type panes struct {
	timeline timeline.Timeline
	regions  [regionsEnd]pane.Pane // without the subject, which depends on the view
	views    [viewsEnd]pane.View
	explain  pane.Pane
}

func newPanes() panes {
	return panes{
		regions: [regionsEnd]pane.Pane{regionCluster: cluster.New(), regionWords: &words.Pane{}},
		views:   [viewsEnd]pane.View{viewTree: tree.New(), viewLogs: logs.New(), viewMessages: &messages.Pane{}, viewTime: &times.Pane{}, viewEvents: events.New()},
		explain: explain.New(),
	}
}

// of returns the pane in a region.
func (p *panes) of(r region, v view) pane.Pane {
	if r == regionSubject {
		return p.views[v]
	}
	return p.regions[r]
}

// withoutRoles replaces the views that need to know which node leads and what is in the logs. It returns false if that has been
// done before.
func (p *panes) withoutRoles() bool {
	if _, done := p.views[viewLogs].(pane.Missing); done {
		return false
	}
	p.views[viewLogs] = pane.Missing("This recording does not say where the entries are in the logs. Press 5 to see all events.")
	p.views[viewMessages] = pane.Missing("This recording does not contain the messages between the nodes. Press 5 to see all events.")
	return true
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd {
	cmd := tea.Batch(m.load(), m.play(m.walk(), m.walk().Start()...), m.seekBug(), tea.RequestBackgroundColor)
	if m.onWallClock() {
		return tea.Batch(cmd, m.frames())
	}
	return cmd
}

// look updates the scene from the timeline and the current moment.
func (m *Model) look() {
	t, s := m.run, &m.scene
	before, when, mode := s.View.Events(), s.View.Now(), s.Mode
	if w := m.walk(); w.IsPlan() && w.Over() && m.moment.end {
		m.leaveWalk(w)
	}
	switch {
	case m.derived():
	case t.Derived():
		m.showDerived()
	case !t.HasRoles() && m.panes.withoutRoles():
		s.Version++
	}
	m.findOpening()
	s.Last = t.View()
	s.View = m.moment.view(t)
	s.Refused, s.Fork = m.refusals, replay.View{}
	if m.parent != nil {
		s.Fork = t.At(m.shared).Later(m.began)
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
		s.Version++
	}
	if s.Mode != pane.Replay {
		now := max(m.last.At, m.controller.Now()) // the clock also advances without events
		s.Last = s.Last.Later(now)
		if s.Mode == pane.Live {
			s.View = s.View.Later(now)
		}
		if now != m.frame.now {
			m.frame.now = now
			s.Version++
		}
	}
	if nodes := s.Last.Roster(); s.Alias == nil || len(nodes) != m.frame.nodes {
		s.Alias = pane.NewAliases(nodes)
		m.frame.nodes = len(nodes)
		if short, _ := s.Alias.Legend(); len(short) > 0 {
			m.message.say("the screen shortens the long names of the nodes. Press ? to see them in full")
		}
		s.Version++
	}
	if m.derived() {
		m.followStory()
	}
	m.follow()
	if m.view == viewMessages && m.focus == regionSubject && s.View.Events() != before {
		m.enter(regionSubject) // its cursor stays on the moment shown
	}
}

// touch marks the scene as changed.
func (m *Model) touch() { m.scene.Version++ }
