//go:build unix

package rawio

import (
	"time"

	"golang.org/x/sys/unix"
)

// Read blocks until there is something to read. It returns zero bytes at the end.
func (Stdin) Read(b []byte) (int, error) { return blocking(unix.Read, unix.Stdin, unix.POLLIN, b) }

// Readable reports whether a read would return at once.
func (Stdin) Readable() bool { return poll(unix.Stdin, unix.POLLIN, 0) }

// Write writes to the process's Output. It may write only a part of b.
func Write(b []byte) (int, error) { return blocking(unix.Write, OutputFD, unix.POLLOUT, b) }

// blocking repeats a read or a write until it has a result, even if the descriptor is nonblocking.
func blocking(call func(int, []byte) (int, error), fd int, ready int16, b []byte) (int, error) {
	const forever = -1
	for {
		switch n, err := call(fd, b); err {
		case unix.EINTR:
		case unix.EAGAIN:
			poll(fd, ready, forever)
		default:
			return max(n, 0), err
		}
	}
}

func poll(fd int, events int16, timeoutMS int) bool {
	n, _ := unix.Poll([]unix.PollFd{{Fd: int32(fd), Events: events}}, timeoutMS)
	return n > 0
}

// Sleep sleeps in real time.
func Sleep(d time.Duration) {
	timeout := unix.NsecToTimeval(int64(d))
	unix.Select(0, nil, nil, nil, &timeout)
}
