//go:build linux && amd64 && !race && !go1.28

package forkproc

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"raftscope/engine/internal/rawio"
	"raftscope/internal/base/awake"
	"raftscope/internal/base/datadir"
)

// Supported reports whether this program can copy processes.
const Supported = true

const (
	// readyAfter is how long an original waits for its copy.
	readyAfter = 2 * time.Second
	// spareRoom is how many times the folder of a copy without input must fit into the free space. Such
	// a copy only waits, so it must leave room for clusters that run. A container often has only 64 MB.
	spareRoom = 8
)

// cloneFlags make a copy a child of the main process.
const cloneFlags = unix.CLONE_PARENT | uintptr(unix.SIGCHLD)

// TryClone makes the system call of Fork, and returns its error. The copy exits at once, and the parent of this process must wait for it.
func TryClone() error {
	pid, _, errno := unix.RawSyscall6(unix.SYS_CLONE, cloneFlags, 0, 0, 0, 0, 0)
	if errno != 0 {
		return errno
	}
	if pid == 0 {
		unix.RawSyscall(unix.SYS_EXIT_GROUP, 0, 0, 0)
	}
	return nil
}

// Fork copies this process and its working directory. It returns in both processes, when they no
// longer share any file. A copy that fails exits, so only the original gets errors. All other
// goroutines must be blocked.
func (o *Order) Fork() (isCopy bool, size Size, err error) {
	defer closeAll(o.files)
	var ready [2]int
	if err := unix.Pipe2(ready[:], unix.O_CLOEXEC); err != nil {
		return false, size, fmt.Errorf("make a pipe from a copy: %w", err)
	}
	pid, _, errno := unix.RawSyscall6(unix.SYS_CLONE, cloneFlags, 0, 0, 0, 0, 0)
	switch {
	case errno != 0:
		closeAll(ready[:])
		return false, size, fmt.Errorf("copy the process: %w", errno)
	case pid == 0:
		o.announce(os.Getpid())
		unix.Close(ready[0])
		defer unix.Close(ready[1])
		if size, err = o.separate(); err == nil {
			// This fails if the original has died or stopped waiting. Then its files may have
			// changed while we copied them.
			_, err = unix.Write(ready[1], fmt.Append(nil, size.Memory, size.Folder))
		}
		if err != nil {
			datadir.Remove(o.Dir())
			fmt.Fprintln(os.Stderr, rawio.ExitMark+"copy the process:", err)
			os.Exit(2)
		}
		return true, size, nil
	default:
		o.announce(int(pid))
		unix.Close(ready[1])
		defer unix.Close(ready[0])
		size, err = awaitCopy(ready[0])
		return false, size, err
	}
}

// announce tells the main process about its new child. Both processes do, because either may be
// killed first. Nobody would wait for a child that is unknown.
func (o *Order) announce(pid int) {
	unix.Send(o.files[0], strconv.AppendInt(nil, int64(pid), 10), unix.MSG_NOSIGNAL)
}

// separate replaces everything that a new copy shares with its original.
func (o *Order) separate() (size Size, err error) {
	stdio, room := o.files[1:], int64(1)
	if len(stdio) == 0 {
		null, err := unix.Open(os.DevNull, unix.O_RDWR, 0)
		if err != nil {
			return size, err
		}
		defer unix.Close(null)
		stdio, room = []int{null, null, null}, spareRoom
	}
	for fd, with := range []int{stdio[0], stdio[2], stdio[2], linkFD: o.files[0], rawio.OutputFD: stdio[1]} {
		if err := unix.Dup3(with, fd, 0); err != nil {
			return size, err
		}
	}
	rawio.HideOutput()
	if size.Folder, err = moveTo(o.Dir(), room); err != nil {
		return size, err
	}
	size.Memory, err = anonymousMemory()
	return size, err
}

// awaitCopy reads the size of a copy from a pipe.
func awaitCopy(pipe int) (size Size, err error) {
	// It counts ticks like package awake, whose timers would be virtual here.
	n := 0
	for waited := time.Duration(0); n != 1 && waited < readyAfter; waited += awake.Tick {
		n, err = unix.Poll([]unix.PollFd{{Fd: int32(pipe), Events: unix.POLLIN}}, int(awake.Tick.Milliseconds()))
	}
	if n != 1 {
		return size, errors.Join(fmt.Errorf("the copy is not ready after %s", readyAfter), err)
	}
	var text [64]byte
	if n, _ = unix.Read(pipe, text[:]); n <= 0 {
		return size, errNotMade
	}
	_, err = fmt.Sscan(string(text[:n]), &size.Memory, &size.Folder)
	return size, err
}

// anonymousMemory returns the resident bytes of this process that are not files.
func anonymousMemory() (int64, error) {
	text, err := os.ReadFile("/proc/self/statm")
	if err != nil {
		return 0, err
	}
	var all, resident, files int64
	_, err = fmt.Sscan(string(text), &all, &resident, &files)
	return (resident - files) * int64(os.Getpagesize()), err
}

// DieAfter makes the kernel kill this process after d more of processor time, unless DieAfter is
// called again. A copy in an endless loop would otherwise never notice that its parent has died.
func DieAfter(d time.Duration) {
	var defaultAction [4]uint64 // Go's own handler ignores the signal
	unix.RawSyscall6(unix.SYS_RT_SIGACTION, uintptr(unix.SIGVTALRM), uintptr(unsafe.Pointer(&defaultAction)), 0, 8, 0, 0)
	unix.Setitimer(unix.ItimerVirtual, unix.MakeItimerval(0, d))
}

// DieWithParent makes the kernel kill this process when its parent dies. Its folder then stays until the next run.
func DieWithParent() { unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0) }
