//go:build unix

package pane

import (
	"io"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/term"
	"golang.org/x/sys/unix"
)

// Once a Go program has asked for SIGTSTP, that signal never stops it again, even after signal.Reset. So the handler stays until
// the process ends, and stops it with SIGSTOP.
var (
	handlerStarted sync.Once
	shownJob       atomic.Pointer[shellJob] // nil between programs
	stoppedItself  atomic.Bool              // the next SIGCONT ends a stop for which the terminal was restored
)

// shellJob is a program on the terminal of a shell with job control.
type shellJob struct {
	*tea.Program
	terminal int // its descriptor
}

// RunAsJob runs a program that draws on out. SIGTSTP suspends it like ctrl+z. After SIGSTOP, which no program can catch, it sets
// up the terminal again.
func RunAsJob(p *tea.Program, out io.Writer) error {
	if file, ok := out.(term.File); ok && term.IsTerminal(file.Fd()) && hasJobControl() {
		shownJob.Store(&shellJob{p, int(file.Fd())})
		defer shownJob.Store(nil)
		handlerStarted.Do(handleJobControl)
	}

	_, err := p.Run()
	return err
}

func handleJobControl() {
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, unix.SIGTSTP, unix.SIGCONT)
	go func() {
		for s := range signals {
			if s == unix.SIGTSTP {
				onStopRequest()
			} else {
				onContinued()
			}
		}
	}()
}

func onStopRequest() {
	switch j := shownJob.Load(); {
	case !hasJobControl(): // the shell is gone
	case j.ownsTerminal():
		go j.Send(suspend())
	default:
		unix.Kill(os.Getpid(), unix.SIGSTOP)
	}
}

func onContinued() {
	wasPrepared := stoppedItself.Swap(false)
	if j := shownJob.Load(); !wasPrepared && j.ownsTerminal() {
		go j.Send(offScreen(func() {}))
	}
}

// ownsTerminal is false for nil, in the background, during Exec and after a hang-up.
func (j *shellJob) ownsTerminal() bool {
	if j == nil || terminalIsLent.Load() {
		return false
	}
	ours, _ := unix.Getpgid(0) // it only fails for other processes
	foreground, err := unix.IoctlGetInt(j.terminal, unix.TIOCGPGRP)
	return err == nil && foreground == ours
}

// suspend is tea.Suspend, which relies on SIGTSTP, for a program that may handle that signal.
func suspend() tea.Msg {
	if shownJob.Load() == nil {
		return tea.Suspend()
	}

	continued := make(chan os.Signal, 1)
	signal.Notify(continued, unix.SIGCONT)
	return offScreen(func() {
		defer signal.Stop(continued)
		if len(continued) > 0 { // as in the kernel, SIGCONT cancels a pending stop
			return
		}

		stoppedItself.Store(true)
		unix.Kill(0, unix.SIGSTOP) // the whole group, because the shell may be waiting for a script
		<-continued
	})
}

// offScreen returns the message that restores the terminal, calls a function, and sets the terminal up again.
func offScreen(do func()) tea.Msg { return tea.Exec(funcCommand(do), nil)() }

// funcCommand implements tea.ExecCommand.
type funcCommand func()

func (f funcCommand) Run() error {
	f()
	return nil
}

func (funcCommand) SetStdin(io.Reader)  {}
func (funcCommand) SetStdout(io.Writer) {}
func (funcCommand) SetStderr(io.Writer) {}
