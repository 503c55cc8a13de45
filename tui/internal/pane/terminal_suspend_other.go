//go:build !unix

package pane

import (
	"io"

	tea "charm.land/bubbletea/v2"
)

// hasJobControl is false, because only Unix has SIGTSTP.
func hasJobControl() bool { return false }

// RunAsJob runs a program.
func RunAsJob(p *tea.Program, _ io.Writer) error {
	_, err := p.Run()
	return err
}

func suspend() tea.Msg { return nil }
