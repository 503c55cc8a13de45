package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/command"
	"raftscope/tui/internal/pane/code"
	"raftscope/tui/internal/peek"
)

// Debugger uses the terminal until the user quits it, or ctx ends.
type Debugger func(ctx context.Context, in io.Reader, out io.Writer) error

// debug opens the debugger at the line that the source view shows, or would show.
func (m *Model) debug(c command.Debug, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		q := m.sourceQuestion()
		var chosen *peek.Place
		if p, ok := m.display.panes.views[m.display.view].(*code.Pane); ok && m.scene.SourceIsCurrent() {
			chosen = p.Chosen(&m.scene)
		}
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			d, err := m.src.debugger(ctx, q, chosen)
			return followedBy(err, func() tea.Cmd { return m.suspendFor(d, then) })
		}})
	})
}

// debugger returns the debugger for a place. If that is nil, it takes the first one that the question would show.
func (s *Source) debugger(ctx context.Context, q peek.Question, at *peek.Place) (Debugger, error) {
	if s.Debug == nil {
		return nil, peek.ErrNoTarget
	}
	if at == nil {
		a := peek.Ask(ctx, s.Target, q)
		if a.Err != nil {
			return nil, a.Err
		}
		at = &a.Places[a.Start]
	}
	if at.Event == 0 {
		return nil, errors.New("debug: select an operation first, like a row of the tree. Delve stops at its latest move")
	}
	return s.Debug(ctx, q.At.Timeline(), at.Event)
}

// suspendFor gives a debugger the terminal, and then returns to the screen.
func (m *Model) suspendFor(d Debugger, then func() tea.Cmd) tea.Cmd {
	return tea.Exec(&foreground{run: func(in io.Reader, out io.Writer) error { return d(m.ctx, in, out) }}, func(err error) tea.Msg {
		return resumeMsg(func() tea.Cmd {
			switch {
			case errors.Is(err, context.Canceled):
				m.message.say("interrupted")
			case errors.As(err, new(*exec.ExitError)):
				m.message.fail(fmt.Errorf("%w. Press ctrl+z to see its message", err))
			case !m.message.fail(err):
				return then()
			}
			return nil
		})
	})
}

// foreground implements tea.ExecCommand. It ignores standard error, which goes to a file while the cockpit is open.
type foreground struct {
	run func(io.Reader, io.Writer) error
	in  io.Reader
	out io.Writer
}

func (f *foreground) Run() error              { return f.run(f.in, f.out) }
func (f *foreground) SetStdin(in io.Reader)   { f.in = in }
func (f *foreground) SetStdout(out io.Writer) { f.out = out }
func (f *foreground) SetStderr(io.Writer)     {}
