//go:build unix && !linux

package engine

import (
	"os"
	"os/exec"
	"syscall"
)

// cleanSignals are the signals that a debuggee handles.
var cleanSignals = []os.Signal{syscall.SIGTERM, syscall.SIGHUP}

// startChild starts the debuggee in its own process group, so that Ctrl-C in the terminal does not
// reach it. It exits when its standard input ends.
func startChild(cmd *exec.Cmd, _ monitorMode, _ bool, _ <-chan struct{}) error {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return cmd.Start()
}

// askForStacks makes a Go program print its stacks and exit. SIGCONT is for a program that was
// stopped.
func askForStacks(p *os.Process) {
	p.Signal(syscall.SIGQUIT)
	continueStopped(p)
}

// continueStopped undoes SIGSTOP. It has no effect on a running program.
func continueStopped(p *os.Process) { p.Signal(syscall.SIGCONT) }

// allowAttach does nothing: on this system, a process cannot name its debugger.
func allowAttach() {}
