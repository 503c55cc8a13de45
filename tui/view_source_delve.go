package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"

	tea "charm.land/bubbletea/v2"

	"raftscope/internal/debugger"
	"raftscope/tui/internal/pane"
)

// debugCommand opens Delve at the line that the source view shows, or would show.
func debugCommand(m *Model, then restOfLine) {
	var delve debugger.Delve
	m.runTaskWhenIdle(queuedJob{label: "debug"}, func() (debugger.Task, error) {
		q := m.changed.question(&m.display)
		chosen := m.display.sourcePlace()
		return readOnlyTask(func(ctx context.Context) (err error) {
			delve, err = m.src.debugger(ctx, q, chosen)
			return err
		}), nil
	}, func() { m.suspendFor(delve, then) })
}

// debugger returns the debugger for a place. If that is nil, it takes the first one that the question would show.
func (s *Source) debugger(ctx context.Context, q pane.SourceQuestion, at *pane.SourcePlace) (debugger.Delve, error) {
	if s.Pool == nil {
		return nil, pane.ErrNoTarget
	}
	if at == nil {
		a := pane.Peek(ctx, s.Target, q)
		if a.Err != nil {
			return nil, a.Err
		}
		at = &a.Places[a.Start]
	}
	if at.Event == 0 {
		return nil, errors.New("debug: select an operation first, like a row of the tree. Delve stops at its latest move")
	}
	return s.Pool.Debug(ctx, q.At.Timeline(), at.Event)
}

// suspendFor gives a debugger the terminal, and then returns to the screen.
func (m *Model) suspendFor(d debugger.Delve, then restOfLine) {
	m.spawn(pane.Exec(&foregroundCommand{ctx: m.ctx, delve: d}, func(err error) tea.Msg {
		return resumeMsg(func() {
			switch {
			case errors.Is(err, context.Canceled):
				m.message.say("interrupted")
			case errors.As(err, new(*exec.ExitError)):
				m.message.fail(fmt.Errorf("%w. %s", err, toSeeTheShell()))
			case !m.message.fail(err):
				then()
			}
		})
	}))
}

// foregroundCommand implements tea.ExecCommand. It ignores standard error, which goes to a file while the cockpit is open.
type foregroundCommand struct {
	ctx   context.Context
	delve debugger.Delve
	in    io.Reader
	out   io.Writer
}

func (f *foregroundCommand) Run() error              { return f.delve(f.ctx, f.in, f.out) }
func (f *foregroundCommand) SetStdin(in io.Reader)   { f.in = in }
func (f *foregroundCommand) SetStdout(out io.Writer) { f.out = out }
func (f *foregroundCommand) SetStderr(io.Writer)     {}
