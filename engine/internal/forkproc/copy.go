package forkproc

import (
	"context"
	"errors"
	"os"
	"strconv"
	"time"

	"raftscope/internal/base/awake"
	"raftscope/internal/base/datadir"
)

// Copy is a copy that was ordered, as the main process sees it. However the copy ends, its folder is
// removed and it leaves no zombie. Its methods may be called from any goroutine.
type Copy struct {
	Link *Link // for ordering copies of this one, once Process has returned

	process *os.Process // nil if the copy was never made
	dir     string
	exit    *os.ProcessState
	known   chan struct{} // closed when process and dir are final
	gone    chan struct{}
}

var errNotMade = errors.New("the process was not copied")

// watch follows a copy from its order to its end.
func (c *Copy) watch(name datadir.Name) {
	defer close(c.gone)
	var text [20]byte
	n, _ := c.Link.conn.Read(text[:]) // the link ends if the order is dropped
	if pid, err := strconv.Atoi(string(text[:max(0, n)])); err == nil {
		c.process, _ = os.FindProcess(pid)
		c.dir = name.Of(pid)
	}
	close(c.known)
	if c.process != nil {
		c.exit, _ = c.process.Wait()
	}
	c.Link.Close()
	datadir.Remove(c.dir)
}

// Process waits until the copy exists. Use Wait to wait for its end, not the Wait of the process.
func (c *Copy) Process(ctx context.Context) (*os.Process, error) {
	select {
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	case <-c.known:
	}
	if c.process == nil {
		return nil, errNotMade
	}
	return c.process, nil
}

// Dir returns the folder of the copy, once Process has returned.
func (c *Copy) Dir() string { return c.dir }

// Gone reports whether the copy has ended.
func (c *Copy) Gone() bool {
	select {
	case <-c.gone:
		return true
	default:
		return false
	}
}

// Wait waits until the copy and its folder are gone. It returns nil if the copy was never made.
func (c *Copy) Wait() *os.ProcessState {
	<-c.gone
	return c.exit
}

// End ends the link, so that a copy that waits for orders exits after the last one. It kills a copy
// that is still there after grace. If the order is still open, End waits until it is taken or dropped.
func (c *Copy) End(grace time.Duration) {
	c.Link.conn.CloseWrite()
	if p, err := c.Process(context.Background()); err == nil {
		spare := awake.AfterFunc(grace, func() { p.Kill() })
		defer spare()
	}
	c.Wait()
}
