package pane_test

import (
	"context"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"raftscope/tui/internal/pane"
)

// model quits after the first message for which last returns true.
type model struct{ last func(tea.Msg) bool }

func (model) Init() tea.Cmd  { return nil }
func (model) View() tea.View { return tea.NewView("") }

func (m model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if m.last(msg) {
		return m, tea.Quit
	}
	return m, nil
}

// If a program misses its end, the bubble reports a deadlock.
func TestEndsBeforeItStarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		p := pane.NewProgram(ctx, model{func(tea.Msg) bool { return false }}, nil, tea.WithInput(nil), tea.WithOutput(io.Discard))
		cancel()
		synctest.Wait()
		if _, err := p.Run(); err != nil {
			t.Error(err)
		}
	})
}

func TestKeyBeforeItStarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		isKey := func(msg tea.Msg) bool { key, ok := msg.(tea.KeyPressMsg); return ok && key.Text == "q" }
		if _, err := pane.NewProgram(t.Context(), model{isKey}, nil, tea.WithInput(strings.NewReader("q")), tea.WithOutput(io.Discard)).Run(); err != nil {
			t.Error(err)
		}
	})
}

func TestNoColor(t *testing.T) {
	for value, colors := range map[string]bool{"": true, "1": false, "yes": false, "0": false, "false": false, " ": false} {
		var got colorprofile.Profile
		m := model{func(msg tea.Msg) bool {
			profile, ok := msg.(tea.ColorProfileMsg)
			got = max(got, profile.Profile)
			return ok
		}}
		env := []string{"TTY_FORCE=1", "TERM=xterm-256color", "CLICOLOR_FORCE=1", "NO_COLOR=" + value}
		if _, err := pane.NewProgram(t.Context(), m, env, tea.WithInput(nil), tea.WithOutput(io.Discard)).Run(); err != nil {
			t.Fatal(err)
		}
		if (got >= colorprofile.ANSI) != colors {
			t.Errorf("NO_COLOR=%q gives %v, want colors: %t", value, got, colors)
		}
	}
}
