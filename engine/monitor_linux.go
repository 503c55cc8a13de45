package engine

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// startsWithin is how long even a busy machine takes to start Go's runtime.
const startsWithin = 10 * time.Second

// stopMonitor stops the monitor thread of a Go process (runtime, sysmon) and returns its
// number. That thread takes the processor from a goroutine that has used it for 10 ms, or
// that is in a system call. On a busy machine, this would change the order of goroutines.
//
// The thread is stopped while it sleeps, so it holds no lock of the runtime. The calling
// thread becomes its tracer: it must stay until the process ends, and call awaitThread.
func stopMonitor(pid int) (tid int, err error) {
	const tries, pause = 2000, 50 * time.Microsecond
	for deadline := time.Now().Add(startsWithin); ; time.Sleep(pause) {
		if tid, err = secondThread(pid); err != nil {
			return 0, err
		}
		if tid != 0 {
			break
		}
		if exited(pid) || time.Now().After(deadline) {
			return 0, errors.New("the process has no second thread")
		}
	}
	if err := unix.PtraceSeize(tid); err != nil {
		return 0, fmt.Errorf("ptrace: %w", err)
	}
	for range tries {
		if err := unix.PtraceInterrupt(tid); err != nil {
			return tid, fmt.Errorf("stop the monitor thread: %w", err)
		}
		var status unix.WaitStatus
		if _, err := unix.Wait4(tid, &status, unix.WALL, nil); err != nil || !status.Stopped() {
			return tid, fmt.Errorf("wait for the monitor thread: %w", err)
		}
		if sleeps(pid, tid) {
			return tid, nil
		}
		unix.PtraceCont(tid, 0)
		time.Sleep(pause)
	}
	return tid, errors.New("the monitor thread never slept")
}

// exited reports whether a child has ended. It leaves the child's status to its owner.
func exited(pid int) bool {
	var info unix.Siginfo
	err := unix.Waitid(unix.P_PID, pid, &info, unix.WEXITED|unix.WNOHANG|unix.WNOWAIT, nil)
	return err != nil || info.Signo != 0
}

// secondThread returns the first thread that a Go process starts (runtime, main), or zero if it has
// not started yet.
func secondThread(pid int) (tid int, err error) {
	dir, err := os.Open(fmt.Sprintf("/proc/%d/task", pid))
	if err != nil {
		return 0, err
	}
	defer dir.Close()
	names, _ := dir.Readdirnames(2) // in the order in which the threads were started
	if len(names) == 2 {
		fmt.Sscan(names[1], &tid)
	}
	return tid, nil
}

// sleeps reports whether a stopped thread is in nanosleep.
func sleeps(pid, tid int) bool {
	call, _ := os.ReadFile(fmt.Sprintf("/proc/%d/task/%d/syscall", pid, tid))
	return strings.HasPrefix(string(call), fmt.Sprint(unix.SYS_NANOSLEEP, " "))
}

// awaitThread waits for the end of a traced thread. The kernel does not report the end of the
// process before that.
func awaitThread(tid int) {
	for {
		var status unix.WaitStatus
		_, err := unix.Wait4(tid, &status, unix.WALL, nil)
		if err != nil && !errors.Is(err, syscall.EINTR) || status.Exited() || status.Signaled() {
			return
		}
	}
}
