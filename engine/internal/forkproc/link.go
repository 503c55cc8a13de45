package forkproc

import (
	"fmt"
	"net"
	"os"

	"raftscope/internal/base/datadir"
)

// Link is the main process's end of the socket on which a process takes orders.
type Link struct{ conn *net.UnixConn }

// NewLink returns a link and its other end. The process must get that end as the first of
// exec.Cmd.ExtraFiles.
func NewLink() (*Link, *os.File, error) {
	near, far, err := socketPair()
	if err != nil {
		return nil, nil, fmt.Errorf("make a link: %w", err)
	}
	defer near.Close()
	conn, err := net.FileConn(near)
	if err != nil {
		far.Close()
		return nil, nil, fmt.Errorf("make a link: %w", err)
	}
	return &Link{conn.(*net.UnixConn)}, far, nil
}

// Order asks the process for a copy, and returns at once. The copy creates the folder dir. stdio is
// its standard input, its rawio.Output and a file for all other output, or nothing.
// The caller still has to close these files.
func (l *Link) Order(dir datadir.Name, note string, stdio ...*os.File) (*Copy, error) {
	link, far, err := NewLink()
	if err != nil {
		return nil, err
	}
	defer far.Close()
	if _, _, err := l.conn.WriteMsgUnix([]byte(string(dir)+"\x00"+note), rights(append([]*os.File{far}, stdio...)), nil); err != nil {
		link.Close()
		return nil, fmt.Errorf("order a copy: %w", err)
	}
	c := &Copy{Link: link, known: make(chan struct{}), gone: make(chan struct{})}
	go c.watch(dir)
	return c, nil
}

// Close closes the link.
func (l *Link) Close() { l.conn.Close() }
