package rawio

import (
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Stdin is the process's standard input.
type Stdin struct{}

// OpenStdin returns standard input.
func OpenStdin() *Stdin { return &Stdin{} }

// Read blocks until there is something to read. It returns zero bytes at the end.
func (*Stdin) Read(b []byte) (int, error) {
	for {
		n, _, errno := unix.RawSyscall(unix.SYS_READ, uintptr(unix.Stdin), uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)))
		switch errno {
		case 0:
			return int(n), nil
		case unix.EINTR:
		case unix.EAGAIN:
			poll(unix.Stdin, unix.POLLIN, nil)
		default:
			return 0, errno
		}
	}
}

// Readable reports whether a read would return at once.
func (*Stdin) Readable() bool { return poll(unix.Stdin, unix.POLLIN, &unix.Timespec{}) > 0 }

// Write writes to the process's Output. It may write only a part of b.
func Write(b []byte) (int, error) {
	for {
		n, _, errno := unix.RawSyscall(unix.SYS_WRITE, OutputFD, uintptr(unsafe.Pointer(&b[0])), uintptr(len(b)))
		switch errno {
		case 0:
			return int(n), nil
		case unix.EINTR:
		case unix.EAGAIN:
			poll(OutputFD, unix.POLLOUT, nil)
		default:
			return 0, errno
		}
	}
}

func poll(fd int, events int16, timeout *unix.Timespec) int {
	p := unix.PollFd{Fd: int32(fd), Events: events}
	n, _, errno := unix.RawSyscall6(unix.SYS_PPOLL, uintptr(unsafe.Pointer(&p)), 1, uintptr(unsafe.Pointer(timeout)), 0, 0, 0)
	if errno != 0 {
		return 0
	}
	return int(n)
}

// Sleep sleeps in real time.
func Sleep(d time.Duration) {
	t := unix.NsecToTimespec(int64(d))
	unix.RawSyscall(unix.SYS_NANOSLEEP, uintptr(unsafe.Pointer(&t)), 0, 0)
}
