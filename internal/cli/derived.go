package cli

import (
	"context"
	"errors"
	"fmt"
	"time"

	"raftscope/internal/debugger"
	"raftscope/replay"
	"raftscope/replay/window"
	"raftscope/tui"
)

// The version entry that says what a recording is made from, unless that is a simulated cluster.
const (
	sourceKey     = "source"
	sourceLogs    = "serverlog"
	sourceServers = "servers"
)

// showLogs shows a run that is derived from server logs, until the user quits. The user can save it as a recording.
func (p *cockpit) showLogs(ctx context.Context, src tui.Source) error {
	src.Saver = &debugger.Saver{Header: madeHeader(sourceLogs, time.Now().UTC())}
	return p.show(ctx, src)
}

// errDerived: server logs cannot answer a question.
var errDerived = errors.New("this recording is derived from server logs, which do not show entries, messages and responses to clients")

// noRoles returns the error for a question that a recording without roles cannot answer.
func (r *loadedRun) noRoles() error {
	if r.timeline.Derived() {
		return r.in.unsupportedError(errDerived)
	}
	return r.in.unsupportedError(errNoRoles)
}

// viewAtDayTime returns the state of a run with a calendar at a time of day. t has its end. An error names the flag.
func viewAtDayTime(ctx context.Context, t *replay.Timeline, flag string, d replay.DayTime) (replay.View, error) {
	c := t.Calendar()
	at, ok := c.Find(d, 0)
	if !ok {
		return replay.View{}, fmt.Errorf("--%s: there is nothing at %s, the run goes from %s to %s", flag, d, c.Full(0), c.Full(t.Now()))
	}
	v, err := window.RunOf(t).AtTime(ctx, at)
	return v.Later(at), err
}
