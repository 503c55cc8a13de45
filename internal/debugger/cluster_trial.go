package debugger

import (
	"cmp"
	"context"
	"errors"

	"raftscope/engine"
	"raftscope/internal/base/progress"
	"raftscope/replay"
	"raftscope/replay/grammar"
	"raftscope/sm"
)

// trialRunner is the runner for a trial. Its reports only have what a wait needs, and the cockpit never sees them.
type trialRunner struct {
	session *engine.Session
	trial   *engine.Trial
	err     error // of the last call
}

func (t *trialRunner) Do(ctx context.Context, cmd grammar.Command) ClusterReport {
	t.err = t.session.DoContext(ctx, cmd)
	refused, _ := errors.AsType[*engine.CommandError](t.err)
	return ClusterReport{
		Err: t.err, TimedOut: refused != nil && refused.TimedOut(), Interrupted: errors.Is(t.err, engine.ErrInterrupted),
		Stop: t.session.Stop(), Breaks: t.session.Breaks(), At: t.trial.Now(),
	}
}

func (t *trialRunner) end(sm.Time) (replay.View, error) {
	v, err := t.trial.View()
	t.err = cmp.Or(err, t.err)
	return v, err
}

// try is KeyWait.after for a cluster in virtual time, which stands at a moment. If the wait misses or the user interrupts it, the
// cluster returns there.
func (c *liveCluster) try(ctx context.Context, w KeyWait, from replay.View, commands []grammar.Command) waitResult {
	c.using(c)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ended {
		return waitResult{ClusterReport: c.afterEnd(ctx)}
	}

	t := &trialRunner{session: c.session, trial: c.session.Try()}
	hide := progress.Show(ctx, "looking ahead", func() float64 {
		return min(1, float64(t.trial.Now()-from.Now())/float64(cmp.Or(w.limit, fateMax)))
	})
	end := w.after(ctx, t, from, c.session.Breaks(), commands)
	hide()

	if (end.miss != nil || end.Interrupted) && c.goBack(ctx, t.trial) {
		r := c.report(nil)
		r.Stop, r.Interrupted = nil, end.Interrupted
		return waitResult{r, r.Breaks, end.miss}
	}

	err := cmp.Or(t.trial.Keep(), t.err)
	c.record.start(context.WithoutCancel(ctx), c.session)
	end.ClusterReport = c.report(err)
	return end
}

// goBack discards a trial. It returns false if the run does not repeat, as with an app that is not deterministic. Then the time of
// the trial must pass, or the branch would lose its cluster.
func (c *liveCluster) goBack(ctx context.Context, t *engine.Trial) bool {
	// The user may have interrupted the wait, so only the end of the cluster stops this.
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(c.ending, cancel)()

	next, err := t.Discard(ctx)
	if err != nil {
		return ctx.Err() != nil
	}

	c.state.Lock()
	defer c.state.Unlock()
	c.session = next
	return true
}
