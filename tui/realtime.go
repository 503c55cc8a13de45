package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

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
