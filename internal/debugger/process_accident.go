package debugger

import (
	"errors"
	"fmt"

	"raftscope/engine"
	"raftscope/internal/base/human"
)

// An engine.AccidentError fails one command, and ends no branch:
//
//	           a kill, or a full disk              the next command
//	running  ─────────────────────────▶  unstarted  ─────────────────▶  running
//
// Only a command of the user starts a process, so nothing loops while the cause lasts.

func isAccident(err error) bool {
	_, ok := errors.AsType[*engine.AccidentError](err)
	return ok
}

// accidentError returns what the user reads after an accident. It returns nil for any other error.
func accidentError(err error) error {
	a, ok := errors.AsType[*engine.AccidentError](err)
	switch {
	case !ok:
		return nil
	case a.Kind == engine.ErrDied:
		return plainError(fmt.Errorf("%w. The next command starts a new one", a))
	}
	return &lineError{"the cluster has stopped, and the next command starts it again: " + human.Clean(a.Reason), a}
}

// afterAccident closes the session of a cluster, and returns its last report. The rules and breakpoints are those from before the
// command, because a process only lists them at the end of one.
func (c *liveCluster) afterAccident(err error) ClusterReport {
	c.session.Close() // that frees the disk. If its folder stays, the next run removes it
	before := c.State()
	at := max(c.session.Now(), c.session.Timeline().View().Now())
	return ClusterReport{Err: accidentError(err), Rules: before.Rules, Breaks: before.Breaks, At: at}
}

// surviveAccident makes a branch unstarted if its cluster has had an accident. reported is how many of its events the last
// list of rules and breakpoints covers.
func (d *Debugger) surviveAccident(b *Branch, reported int) {
	c := clusterIn(b.process)
	if c == nil || b.report.Dead != nil || !isAccident(c.State().Err) {
		return
	}

	next := d.pool.suspend(b)
	next.events = c.session.Stored()
	next.stored.Err = nil
	b.process = next
	b.unreported = b.Events() > reported
}
