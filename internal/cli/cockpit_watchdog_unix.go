//go:build unix

package cli

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/charmbracelet/x/term"
	"golang.org/x/sys/unix"

	"raftscope/internal/base/self"
)

// No code of a Go program runs after "fatal error: out of memory", a panic in an unguarded goroutine, or SIGKILL.
// So a second process cleans up: the watchdog. It waits on a socket, which gets Go's crash report.

// watchdogEnv has the orders of a watchdog, as JSON.
const watchdogEnv = "RAFTSCOPE_WATCHDOG"

type watchdogOrders struct {
	Before *term.State
	Files  crashFiles
}

// maybeWatchdog must be called early in main. In a watchdog, it does not return.
func maybeWatchdog() {
	var orders watchdogOrders
	if json.Unmarshal([]byte(os.Getenv(watchdogEnv)), &orders) != nil {
		return
	}
	self.RestoreName()
	signal.Ignore(syscall.SIGQUIT, syscall.SIGABRT) // they are meant for the cluster's process, and Go would print stacks over the screen
	report := bufio.NewReaderSize(os.NewFile(3, "crash report"), 16)
	report.ReadString('\n')
	(&terminal{in: os.Stdin, out: os.Stdout, before: orders.Before}).rescue()
	fmt.Fprintln(os.Stderr, "raftscope:", orders.Files.report(orders.Files.recoverRun()))
	io.Copy(io.Discard, report)
	orders.Files.redact()
	os.Exit(0)
}

// startWatchdog starts a watchdog, and sends this process's standard error to details until dismiss is called.
// If that fails, the screen also works without.
func startWatchdog(t *terminal, files crashFiles, details *os.File) (dismiss func()) {
	dismiss = func() {}
	dog, err := self.Command()
	if err != nil {
		return dismiss
	}
	near, far, err := narrowSocket()
	if err != nil {
		return dismiss
	}
	defer near.Close()
	defer far.Close()
	stderr, err := unix.FcntlInt(uintptr(unix.Stderr), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return dismiss
	}
	orders, _ := json.Marshal(watchdogOrders{t.before, files}) // only numbers and strings
	dog.Env = append(os.Environ(), watchdogEnv+"="+string(orders))
	dog.Stdin, dog.Stdout, dog.Stderr, dog.ExtraFiles = t.in, t.out, os.Stderr, []*os.File{far}
	dog.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // out of reach of Ctrl-C and job control
	if dog.Start() != nil {
		unix.Close(stderr)
		return dismiss
	}
	if debug.SetCrashOutput(near, debug.CrashOptions{}) == nil {
		debug.SetTraceback("all")
		unix.Dup2(int(details.Fd()), unix.Stderr)
	} else {
		dog.Process.Kill()
	}
	return func() {
		dog.Process.Kill()
		dog.Wait()
		debug.SetCrashOutput(nil, debug.CrashOptions{})
		unix.Dup2(stderr, unix.Stderr)
		unix.Close(stderr)
	}
}

// narrowSocket returns a connection that has no room for a whole crash report. So the crashing process waits until the
// watchdog is done. Otherwise the shell could take over the terminal while it is still raw.
func narrowSocket() (near, far *os.File, err error) {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	ends, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM, 0)
	if err != nil {
		return nil, nil, err
	}
	for _, fd := range ends {
		unix.CloseOnExec(fd)
		unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_SNDBUF, 512)
		unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUF, 512)
	}
	return os.NewFile(uintptr(ends[0]), "watchdog"), os.NewFile(uintptr(ends[1]), "watchdog"), nil
}
