package runtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftscope/internal/base/fsutil"
	"raftscope/internal/sidejobs/join"
	"raftscope/internal/testing/repo"
	"raftscope/internal/testing/servertest"
	"raftscope/replay"
	"raftscope/replay/load"
)

// Source returns the input of a kind that can only be read, and nil for a simulated one. Real servers never repeat a run, so give
// both sessions of [Compare] the same source.
func (k Kind) Source(t *testing.T) load.Source {
	switch k {
	case Servers:
		return join.Recordings{Paths: servertest.Record(t, servertest.Options{Tell: true}, writeAndRestart)}
	case Trace:
		return load.Trace(fsutil.Absolute(repo.Root + "/testdata/traces/dqlite-cluster.trace"))
	}
	return nil
}

func writeAndRestart(c *servertest.Cluster) {
	write := func() {
		for range 5 {
			c.Write(2, 2)
			c.Sleep(500 * time.Millisecond)
		}
	}

	write()
	follower := c.Followers()[0]
	follower.Kill()
	write()
	follower.Start()
	write()
}

// Moment describes a moment, and the state of each node then.
func Moment(v replay.View) string {
	var text strings.Builder
	fmt.Fprintf(&text, "after event %d, at %v\n", v.Seq(), time.Duration(v.Now()))
	for _, name := range v.Roster() {
		fmt.Fprintf(&text, "%+v\n", v.Node(name))
	}
	return text.String()
}
