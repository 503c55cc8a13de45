//go:build !unix

package engine

import (
	"os"
	"os/exec"
	"syscall"
)

// cleanSignals are the signals that a debuggee handles.
var cleanSignals = []os.Signal{syscall.SIGTERM, syscall.SIGHUP}

// startChild starts the debuggee. It exits when its standard input ends.
func startChild(cmd *exec.Cmd, _ monitorMode, _ bool, _ <-chan struct{}) error { return cmd.Start() }

// askForStacks kills the process: this system has no signal for stacks.
func askForStacks(p *os.Process) { p.Kill() }

// continueStopped does nothing: this system has no signal that stops a process.
func continueStopped(*os.Process) {}

// allowAttach does nothing: on this system, a process cannot name its debugger.
func allowAttach() {}
