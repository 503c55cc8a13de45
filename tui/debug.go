package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/source"
	"raftscope/tui/internal/command"
)

// Debugger uses the terminal until the user quits it, or ctx ends.
type Debugger func(ctx context.Context, in io.Reader, out io.Writer) error

// debug opens the debugger at the selected machine's latest move that raft caused.
func (m *Model) debug(c command.Debug, then func() tea.Cmd) tea.Cmd {
	return m.whenIdle(func() tea.Cmd {
		at, machine := m.scene.View, m.scene.Machine()
		switch {
		case m.src.Debug == nil:
			m.message.fail(errors.New("debug: there is no run here"))
			return nil
		case !machine.Known():
			m.message.fail(errors.New("debug: select a machine first, like a row of the tree"))
			return nil
		}
		return m.do(job{cmd: c, task: func(ctx context.Context) finish {
			var debugger Debugger
			move, err := source.LatestMove(ctx, m.src.Target, at, machine)
			if err == nil {
				debugger, err = m.src.Debug(ctx, at.Timeline(), move.Event)
			}
			return followedBy(err, func() tea.Cmd { return m.suspendFor(debugger, then) })
		}})
	})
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
