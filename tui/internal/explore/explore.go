// Package explore shows the progress of a search for bugs: its time, its coverage, and what it has found.
//
// The screen only reads. It asks for a searchstate.Progress a few times per second, so it costs the search almost nothing.
package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"raftscope/internal/sidejobs/explore/searchstate"
	"raftscope/tui/internal/grid"
	"raftscope/tui/internal/keys"
	"raftscope/tui/internal/pane"
	"raftscope/tui/internal/theme"
)

// Options configure the screen.
type Options struct {
	Theme string    // a name of package theme; empty means auto
	ASCII bool      // only ASCII characters
	In    io.Reader // required: the terminal
	Out   io.Writer // required
}

// pollEvery is the time between two looks at the search.
const pollEvery = 250 * time.Millisecond

// Run shows a search until the user quits, done is closed or ctx ends. Then it restores the terminal.
// It fails if the terminal cannot be used.
func Run(ctx context.Context, progress func() searchstate.Progress, done <-chan struct{}, opt Options) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-ctx.Done():
		case <-done:
			cancel()
		}
	}()
	p := pane.NewProgram(ctx, newModel(progress, opt), os.Environ(), tea.WithInput(opt.In), tea.WithOutput(opt.Out), tea.WithFPS(20))
	if err := pane.RunAsJob(p, opt.Out); err != nil && !(errors.Is(err, tea.ErrProgramKilled) && ctx.Err() != nil) {
		return fmt.Errorf("show the search: %w", err)
	}
	return nil
}

const (
	verbCoverage keys.Verb = "coverage"
	verbFollow   keys.Verb = "follow"
	verbQuit     keys.Verb = "quit"
	verbSuspend  keys.Verb = "suspend"
)

// keyMap has the keys of the screen. Those of pane.Motion work too.
var keyMap = keys.Map{Name: "raftscope explore", Bindings: []keys.Binding{
	{Verb: verbQuit, Keys: []string{"q", "ctrl+c"}, Short: "stop"},
	{Verb: pane.Down, Keys: []string{"up down"}, Short: "choose"},
	{Verb: pane.PageDown, Keys: []string{"space"}, Short: "more"},
	{Verb: verbFollow, Keys: []string{"esc"}, Short: "follow shrinking"},
	{Verb: verbCoverage, Keys: []string{"c"}, Short: "coverage"},
	{Verb: verbSuspend, Keys: []string{"ctrl+z"}},
}}

// searchModel is the screen as a Bubble Tea model.
type searchModel struct {
	progress func() searchstate.Progress
	now      searchstate.Progress

	selected string // the name of a bug, which stays while others are added above it
	chosen   bool   // by the user; otherwise the selection follows the shrinking
	list     pane.ListCursor
	listRows int
	part     int  // of a scenario that needs several screens, from 0
	parts    int  // how many it needed when it was last drawn
	coverage bool // on a small screen, the coverage replaces the bugs

	refusal error // why the last key did nothing; it replaces the list of keys

	theme  *theme.Theme
	auto   bool // the terminal's background decides the theme
	screen grid.Grid
}

type pollMsg struct{}

func newModel(progress func() searchstate.Progress, opt Options) *searchModel {
	name := cmp.Or(opt.Theme, theme.Auto)
	m := &searchModel{progress: progress, theme: theme.New(name), auto: name == theme.Auto}
	if opt.ASCII {
		m.screen.ASCII = ascii()
	}
	return m
}

// Init implements tea.Model.
func (m *searchModel) Init() tea.Cmd { return tea.Batch(m.poll(), tea.RequestBackgroundColor) }

// Update implements tea.Model.
func (m *searchModel) Update(msg tea.Msg) (_ tea.Model, cmd tea.Cmd) {
	switch msg := msg.(type) {
	case pollMsg:
		cmd = m.poll()
	case tea.KeyPressMsg:
		cmd = m.onKey(msg.String())
	case tea.WindowSizeMsg:
		if w, _ := m.screen.Size(); w > 0 { // the renderer may keep a scroll region of the old height
			cmd = tea.Sequence(tea.Raw("\x1b[r"), tea.ClearScreen)
		}
		m.screen.Resize(msg.Width, msg.Height)
	case tea.BackgroundColorMsg:
		if m.auto && !msg.IsDark() {
			m.theme = theme.New(theme.Light)
		}
	case tea.ColorProfileMsg:
		if msg.Profile < colorprofile.ANSI { // NO_COLOR, or a terminal without colors
			m.theme, m.auto = theme.New(theme.None), false
		}
	}
	return m, cmd
}

// View implements tea.Model.
func (m *searchModel) View() tea.View {
	m.screen.Clear()
	m.draw(m.screen.All())
	v := tea.NewView(m.screen.String(&m.theme.Palette))
	v.AltScreen, v.WindowTitle = true, "raftscope explore"
	return v
}

func (m *searchModel) poll() tea.Cmd {
	m.now = m.progress()
	m.follow()
	return tea.Tick(pollEvery, func(time.Time) tea.Msg { return pollMsg{} })
}

func (m *searchModel) onKey(key string) tea.Cmd {
	m.refusal = nil

	switch keyMap.Verb(key) {
	case verbQuit:
		return tea.Quit
	case verbSuspend:
		suspend, err := pane.Suspend()
		m.refusal = err
		return suspend
	case pane.PageDown:
		m.part = (m.part + 1) % max(1, m.parts)
	case verbCoverage:
		m.coverage = !m.coverage
	case verbFollow:
		m.chosen, m.coverage = false, false
		m.follow()
	default:
		if len(m.now.Found) > 0 && m.list.Do(pane.Motion.Verb(key), len(m.now.Found), m.listRows) {
			m.chosen, m.coverage = true, false
			m.selectAt(m.list.At)
		}
	}
	return nil
}

// follow keeps the cursor on its bug. Unless the user has chosen one, that is a scenario while it
// shrinks, and otherwise a new bug.
func (m *searchModel) follow() {
	found := m.now.Found
	if len(found) == 0 {
		return
	}
	at := max(0, slices.IndexFunc(found, func(f searchstate.Found) bool { return f.Name == m.selected }))
	shrinking := slices.IndexFunc(found, func(f searchstate.Found) bool { return f.Stage == searchstate.Running })
	switch {
	case m.chosen || found[at].Stage == searchstate.Running:
	case shrinking >= 0:
		at = shrinking
	case found[0].New && !found[at].New:
		at = 0
	}
	m.selectAt(at)
}

func (m *searchModel) selectAt(at int) {
	if name := m.now.Found[at].Name; name != m.selected {
		m.selected, m.part = name, 0
	}
	m.list.At = at
}
