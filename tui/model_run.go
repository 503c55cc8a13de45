package tui

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"time"

	tea "charm.land/bubbletea/v2"

	"raftscope/tui/internal/pane"
)

// ErrPanic: the cockpit has crashed. The terminal is restored.
var ErrPanic = errors.New("the cockpit failed")

// flushesPerSecond is how often a changed frame can go to the terminal. With 60, a key could wait 16 ms for that alone.
const flushesPerSecond = 120

// Run shows the cockpit until the user quits or ctx ends, and then restores the terminal.
// It fails with ErrPanic, or if the terminal cannot be used. It does not close anything in
// src.
func Run(ctx context.Context, src Source, opt Options) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	m := New(ctx, src, opt)
	opt = m.opt // with defaults
	if opt.Stats != nil {
		m.stats.start()
	}
	p := pane.NewProgram(ctx, m, os.Environ(), tea.WithInput(opt.In), tea.WithOutput(opt.Out), tea.WithFilter(throttleMouse(m.clock)), tea.WithFPS(flushesPerSecond))
	if src.Saver != nil {
		src.Saver.OnAutosaveChange(func() { p.Send(resumeMsg(nothing)) }) // a paused cockpit draws no frames
	}
	err = pane.RunAsJob(p, opt.Out)
	if errors.Is(err, tea.ErrProgramPanic) {
		m.autosave() // Update may have added notes or branches before it panicked
	}
	if !src.hidesValues() { // any line can have one, even a mistyped one
		m.entered.Save() // an error is not worth a message
	}
	unsaved := m.settings.save()
	if opt.Stats != nil {
		m.stats.write(opt.Stats, m)
	}
	switch {
	case m.failure != nil:
		return m.failure
	case errors.Is(err, tea.ErrProgramPanic):
		return fmt.Errorf("%w: %w", ErrPanic, err)
	case errors.Is(err, tea.ErrProgramKilled) && ctx.Err() != nil:
		return nil
	case err != nil:
		return fmt.Errorf("show the cockpit: %w", err)
	case unsaved != nil:
		return fmt.Errorf("your settings cannot be saved: %w", unsaved)
	}
	return nil
}

// catchPanic turns a panic in a background goroutine into a message, so that the cockpit can
// restore the terminal before it ends.
func catchPanic(do func() tea.Msg) tea.Cmd {
	return func() (msg tea.Msg) {
		defer func() {
			if r := recover(); r != nil {
				msg = panicMsg{fmt.Errorf("%w\npanic: %v\n%s", ErrPanic, r, debug.Stack())}
			}
		}()
		return do()
	}
}

// offload does work in the background. It then calls the result on the goroutine of the cockpit.
func offload(work func() (done func())) tea.Cmd {
	return catchPanic(func() tea.Msg { return resumeMsg(work()) })
}

// panicMsg reports a panic of a background goroutine.
type panicMsg struct{ err error }

// inBackground does work while the user goes on. It calls then if that succeeds, and else shows the error.
func (m *Model) inBackground(work func(context.Context) error, then restOfLine) {
	m.spawnUpkeep(offload(func() func() {
		err := work(m.ctx)
		return func() {
			if !m.message.fail(err) {
				then()
			}
		}
	}))
}

// realClock is the cockpit's only source of real time, so that tests can replace it. A run has its own time: see sm.Time.
type realClock interface {
	// Now may be called from any goroutine.
	Now() time.Time
	// After returns a command that sends msg once d has passed.
	After(d time.Duration, msg tea.Msg) tea.Cmd
}

// systemClock is the clock of the computer.
type systemClock struct{}

func (systemClock) Now() time.Time { return time.Now() }

func (systemClock) After(d time.Duration, msg tea.Msg) tea.Cmd {
	return tea.Tick(d, func(time.Time) tea.Msg { return msg })
}
