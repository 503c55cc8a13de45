//go:build linux && amd64 && !race && !go1.28

package forkproc

import (
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/sys/unix"

	"raftscope/internal/base/datadir"
)

// linkFD is the descriptor on which a process takes orders.
const linkFD = 3

func socketPair() (near, far *os.File, err error) {
	fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, nil, err
	}
	return os.NewFile(uintptr(fds[0]), "link"), os.NewFile(uintptr(fds[1]), "link"), nil
}

// rights returns the control message that passes files to another process.
func rights(files []*os.File) []byte {
	fds := make([]int, len(files))
	for i, f := range files {
		fds[i] = int(f.Fd())
	}
	return unix.UnixRights(fds...)
}

// Next returns the next order. Without wait, it fails if there is none yet. It also fails when the
// link has ended.
func (o *Orders) Next(wait bool) (*Order, error) {
	flags := unix.MSG_CMSG_CLOEXEC
	if !wait {
		flags |= unix.MSG_DONTWAIT
	}
	text, control := o.buf[:len(o.buf)/2], o.buf[len(o.buf)/2:]
	for {
		n, controlLen, _, _, err := unix.Recvmsg(linkFD, text, control, flags)
		switch {
		case err == unix.EINTR:
		case err != nil:
			return nil, err
		case n == 0:
			return nil, io.EOF
		default:
			return parseOrder(text[:n], control[:controlLen])
		}
	}
}

func parseOrder(text, control []byte) (*Order, error) {
	dir, note, _ := strings.Cut(string(text), "\x00")
	o := &Order{Note: note, dir: datadir.Name(dir)}
	if messages, _ := unix.ParseSocketControlMessage(control); len(messages) == 1 {
		o.files, _ = unix.ParseUnixRights(&messages[0])
	}
	if n := len(o.files); n != 1 && n != 4 {
		closeAll(o.files)
		return nil, fmt.Errorf("an order has %d files, expected 1 or 4", n)
	}
	return o, nil
}

func closeAll(fds []int) {
	for _, fd := range fds {
		unix.Close(fd)
	}
}
