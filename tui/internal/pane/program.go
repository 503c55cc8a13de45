package pane

import (
	"context"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"
)

// NewProgram returns a program that quits when ctx ends, even if that is before its start. The caller handles
// signals, and must end ctx after the program has run. env is the environment, like os.Environ.
func NewProgram(ctx context.Context, m tea.Model, env []string, opts ...tea.ProgramOption) *tea.Program {
	p := tea.NewProgram(m, append(opts, tea.WithEnvironment(withNoColor(env)), tea.WithoutSignalHandler())...)
	// Program.Quit does nothing before the program has started. Send waits for that.
	context.AfterFunc(ctx, func() { p.Send(tea.Quit()) })
	return p
}

// withNoColor makes any value of NO_COLOR count, as no-color.org asks. Bubble Tea only accepts a boolean.
func withNoColor(env []string) []string {
	env = slices.Clone(env)
	for i, variable := range env {
		if name, value, _ := strings.Cut(variable, "="); name == "NO_COLOR" && value != "" {
			env[i] = "NO_COLOR=1"
		}
	}
	return env
}
