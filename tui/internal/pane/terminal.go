package pane

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"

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

var errNoJobControl = errors.New("cannot suspend: raftscope was not started by a shell with job control")

// Suspend returns the command for ctrl+z. It fails if nothing could continue the program.
// Bubble Tea would then leave the screen and wait forever.
func Suspend() (tea.Cmd, error) {
	if !hasJobControl() {
		return nil, errNoJobControl
	}
	return suspend, nil
}

// terminalIsLent is set while a command of Exec runs. It is global, like the signals that depend on it.
var terminalIsLent atomic.Bool

// Exec is tea.Exec for a program that may handle job control. Such a program gets no messages while the command runs.
func Exec(c tea.ExecCommand, done tea.ExecCallback) tea.Cmd {
	return tea.Exec(terminalCommand{c}, done)
}

type terminalCommand struct{ tea.ExecCommand }

func (b terminalCommand) Run() error {
	terminalIsLent.Store(true)
	defer terminalIsLent.Store(false)
	return b.ExecCommand.Run()
}
