//go:build unix && !linux

package engine

import (
	"os"
	"os/exec"
	"syscall"
)

// startChild starts a debuggee that ends with this process. It has its own process group, so that Ctrl-C in the terminal
// does not reach it. Call untie after it has exited.
func startChild(cmd *exec.Cmd, hasApp, _ bool) (untie func(), err error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil || !hasApp {
		return func() {}, err
	}
	// An app that hangs keeps its debuggee from noticing the end of its input. So a watchdog joins its group, and kills
	// the group when our end of a pipe closes. The next debuggee removes the folder.
	dog := exec.Command("/bin/sh", "-c", "read line; kill -s KILL 0")
	dog.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: cmd.Process.Pid}
	pipe, err := dog.StdinPipe()
	if err != nil || dog.Start() != nil {
		return func() {}, nil // most likely the debuggee has died, which its session reports
	}
	return func() {
		pipe.Close()
		dog.Wait()
	}, nil
}

// askForStacks makes a Go program print its stacks and exit. SIGCONT is for a program that was
// stopped.
func askForStacks(p *os.Process) {
	p.Signal(syscall.SIGQUIT)
	continueStopped(p)
}

// continueStopped undoes SIGSTOP. It has no effect on a running program.
func continueStopped(p *os.Process) { p.Signal(syscall.SIGCONT) }
