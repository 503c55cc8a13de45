package engine

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"raftscope/engine/internal/forkproc"
	"raftscope/internal/base/self"
)

// A seccomp filter can kill the process that makes a forbidden system call, as systemd's filters do. So a process that we can
// afford to lose attempts each optional call first.

// attemptEnv names the system call that this process attempts before it exits.
const attemptEnv = "RAFTSCOPE_ATTEMPT"

// errnoStatus plus an error number is the exit status of a refused attempt. Lower statuses come from Go's runtime.
const errnoStatus = 100

// A user's test only calls MaybeDebuggee when it reaches its cluster, which is too late for an attempt.
func init() {
	try := map[string]func() error{"ptrace": tryHashKey, "clone": forkproc.TryClone}[os.Getenv(attemptEnv)]
	if try == nil {
		return
	}
	unix.Setrlimit(unix.RLIMIT_CORE, &unix.Rlimit{}) // a kill must not leave a core file

	err := try()
	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		unix.Exit(errnoStatus + int(errno))
	}
	if err != nil {
		unix.Exit(1)
	}
	unix.Exit(0) // os.Exit would wait for the race detector
}

// attemptCall returns why this program cannot use a system call, or nil.
func attemptCall(call string) error {
	cmd, err := self.Command()
	if err != nil {
		return err
	}
	cmd.Dir = appDir()
	cmd.Env = append(os.Environ(), attemptEnv+"="+call)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return err
	}
	err = cmd.Wait()
	reapGroup(cmd.Process.Pid) // a clone is our child too

	status, _ := cmd.ProcessState.Sys().(syscall.WaitStatus)
	switch {
	case status.Signal() == syscall.SIGSYS:
		return errors.New("a seccomp filter forbids it")
	case status.ExitStatus() > errnoStatus:
		return syscall.Errno(status.ExitStatus() - errnoStatus)
	}
	return err
}

// reapGroup waits for our children in a process group.
func reapGroup(group int) {
	for {
		if _, err := unix.Wait4(-group, nil, 0, nil); err != nil && err != unix.EINTR {
			return
		}
	}
}

// cloneErr says why the system does not let a cluster's process copy itself, or returns nil. It needs forkproc.Supported.
var cloneErr = sync.OnceValue(func() error {
	if err := attemptCall("clone"); err != nil {
		return fmt.Errorf("needs clone (%w)", err)
	}
	return nil
})

// filterForbidsClone reports whether a checkpoint could kill the cluster's process. Without a seccomp filter, it can only fail,
// so the start need not wait for an attempt.
func filterForbidsClone() bool {
	mode, _ := unix.PrctlRetInt(unix.PR_GET_SECCOMP, 0, 0, 0, 0)
	return mode == unix.SECCOMP_MODE_FILTER && cloneErr() != nil
}
